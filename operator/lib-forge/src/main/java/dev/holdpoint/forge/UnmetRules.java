package dev.holdpoint.forge;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.Forge.UnmetRule.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wording of the unmet rules that all forges share. */
public final class UnmetRules {
    public static final UnmetRule DRAFT = new UnmetRule(Kind.DRAFT, "the pull request is a draft");

    public static final UnmetRule THREADS = new UnmetRule(Kind.MERGE_REFUSED, "a review thread is not resolved");

    public static final UnmetRule UNREADABLE_REVIEWS = new UnmetRule(
            Kind.UNKNOWN,
            "the required reviews cannot be read; give the attestor the permissions Pull requests: read and Contents: read");
    public static final UnmetRule UNSIGNED_REBASE = new UnmetRule(
            Kind.SETTINGS,
            "the base branch requires signed commits, and the forge does not sign a rebase: let the repository merge or squash instead");

    public static final String SIGNING = "docs/install/forges.md#signed-commits";
    public static final String KEY_ON_ACCOUNT =
            "add spec.operatorKey as a signing key to the account of spec.commits.operatorEmail";

    private static final int SHORT_ID = 8;
    private static final int MAX_NAME = 100;

    private UnmetRules() {}

    public static UnmetRule failed(String check) {
        return new UnmetRule(Kind.CHECK_FAILED, check(check) + " failed");
    }

    public static UnmetRule cancelled(String check) {
        return new UnmetRule(Kind.CHECK_FAILED, check(check) + " was cancelled");
    }

    public static UnmetRule skipped(String check) {
        return new UnmetRule(Kind.CHECK_FAILED, check(check) + " was skipped after a failure");
    }

    public static UnmetRule pending(String check) {
        return new UnmetRule(Kind.CHECK_PENDING, check(check) + " has not finished");
    }

    public static UnmetRule missing(String check) {
        return new UnmetRule(Kind.CHECK_MISSING, check(check) + " has not started");
    }

    /** @param remedy the permission to add */
    public static UnmetRule unreadable(String check, String remedy) {
        return new UnmetRule(Kind.UNKNOWN, check(check) + " cannot be read; " + remedy);
    }

    public static UnmetRule reviews(long required, long given) {
        return new UnmetRule(
                Kind.REVIEWS,
                "the base branch requires " + required + " approving review" + (required == 1 ? "" : "s") + " and has "
                        + given);
    }

    /** @param end what ends the request besides an approval; follows "until" */
    public static UnmetRule changesRequested(String login, Optional<UnmetRule.Reviewer> reviewer, String end) {
        return new UnmetRule(
                Kind.CHANGES_REQUESTED,
                name(login) + " requested changes, which stands until they approve or " + end,
                reviewer);
    }

    /** @param keyRemedy how the forge learns the operator's key */
    public static List<UnmetRule> unverified(List<String> commits, Predicate<String> byOperator, String keyRemedy) {
        String rule = "the base branch requires signed commits, and the forge does not verify ";
        return Stream.of(
                        commits.stream()
                                .filter(byOperator)
                                .findFirst()
                                .map(commit -> new UnmetRule(
                                        Kind.SETTINGS,
                                        rule + "Holdpoint's commit " + shortId(commit) + ": " + keyRemedy + " ("
                                                + SIGNING + ")")),
                        commits.stream()
                                .filter(byOperator.negate())
                                .findFirst()
                                .map(
                                        commit -> new UnmetRule(
                                                Kind.MERGE_REFUSED,
                                                rule + "the commit " + shortId(commit)
                                                        + ": sign the branch's commits with a key of your account, and push them again")))
                .flatMap(Optional::stream)
                .toList();
    }

    public static String shortId(String commit) {
        return commit.substring(0, SHORT_ID);
    }

    public static String join(List<UnmetRule> rules) {
        return rules.stream().map(UnmetRule::text).collect(Collectors.joining("; "));
    }

    public static String name(String text) {
        return Excerpt.marked(text.replaceAll("\\p{Cntrl}+", " "), MAX_NAME);
    }

    private static String check(String name) {
        return "the required check \"" + name(name) + "\"";
    }
}
