package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.GuardedTools.deny;
import static dev.holdpoint.cli.hook.ProgramArguments.at;

import dev.holdpoint.cli.hook.HookDenial.Kind;
import dev.holdpoint.core.change.RefNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises commands by which an agent would act as its person: in Holdpoint, on the forge, or with their key. */
final class PersonalActions {
    private static final Set<String> PEOPLE_ONLY = Set.of(
            "approve",
            "reject",
            "withdraw",
            "allow",
            "skip-staging",
            "stop",
            "pause",
            "resume",
            "guard",
            "init",
            "install",
            "recover",
            "cutover",
            "stack sign-in",
            "settings sign",
            "settings edit",
            "settings approve",
            "settings move",
            "state grant",
            "state import",
            "state restore",
            "state pull",
            "state open",
            "agent kubeconfig",
            "notifications on",
            "notifications off");

    /** Without a signature these only draft a pull request. */
    private static final Set<String> MAY_SIGN =
            Set.of("roster add", "roster remove", "stack add", "stack move", "stack retire");

    /** Only a comment's first line is a command. In the hint of a {@code $(cat <<EOF …)}, each sign is an underscore. */
    private static final Pattern PERMISSION = Pattern.compile(
            "(?i)(?:^(?:-[bm])?|(?:body|message)\\W{1,5})\\s*/holdpoint\\s+(?:allow|plan\\s(?:[^\\n]{0,999}\\s)?(?:[0-9a-f]{40}|\uE000))"
                    + "|\uE000_+(?:cat_+[a-z]+|echo|printf)_+holdpoint_(?:allow|plan_[0-9a-f]{40})");

    private static final Pattern STOP = Pattern.compile(
            "(?i)(?:^(?:-[bm])?|(?:body|message)\\W{1,5})\\s*/holdpoint\\s+stop|\uE000_+(?:cat_+[a-z]+|echo|printf)_+holdpoint_stop");

    private static final Pattern APPROVAL_PATH = Pattern.compile("merge_requests/[^/]+/approve\\b");
    private static final Pattern REVIEW_PATH = Pattern.compile("pulls/[^/]+/reviews|(?:add|submit)PullRequestReview");
    private static final Pattern APPROVAL_EVENT = Pattern.compile("event\\W{1,5}APPROVED?\\b");
    private static final Pattern MERGE_PATH =
            Pattern.compile("(?:pulls|merge_requests)/[^/]+/merge\\b|mergePullRequest\\s*\\(");
    private static final Pattern REPOSITORY_PATH = Pattern.compile(
            "(?:^/?|api\\.github\\.com/|/api/v[13]/)repos/(?:[^/]+/[^/]+|\uE000\\w*)/?$|(?:^/?|/api/v4/)projects/[^/]+/?$");
    private static final Pattern PROTECTION_PATH =
            Pattern.compile("/branches/.{1,255}/protection|/rulesets|/branch_protections|/protected_branches"
                    + "|(?:create|update|delete)(?:BranchProtectionRule|RepositoryRuleset)\\s*\\(");
    private static final Set<String> FORGE_VALUES = Set.of("-R", "--repo", "--hostname", "-l", "--login");

    private PersonalActions() {}

    static Optional<HookDenial> holdpoint(ProgramArguments arguments) {
        String verb = at(arguments.words(), 0);
        String both = verb + " " + at(arguments.words(), 1);
        if (verb.equals("install") && arguments.has("--dry-run")) {
            return Optional.empty();
        }
        if (verb.equals("logs") && !arguments.has("--redacted", "--help", "-h")) {
            return deny(Kind.FULL_LOG, "holdpoint", verb);
        }
        List<String> personal = MAY_SIGN.contains(both)
                ? List.of("--key", "--sign")
                : both.equals("agent setup") ? List.of("--kubeconfig", "--command", "--allow-tools") : List.of();
        for (String option : personal) {
            if (arguments.value(option).isPresent()) {
                return deny(Kind.PERSON, "holdpoint", both, option);
            }
        }
        boolean unlocks = both.equals("state unlock")
                && (arguments.value("--fence").isPresent() || arguments.has("--force", "--cancel"));
        if (unlocks || PEOPLE_ONLY.contains(both)) {
            return deny(Kind.PERSON, "holdpoint", both);
        }
        return PEOPLE_ONLY.contains(verb) ? deny(Kind.PERSON, "holdpoint", verb) : Optional.empty();
    }

    /** For {@code gh}, {@code glab} and {@code tea}. */
    static Optional<HookDenial> forge(String program, ProgramArguments arguments, List<String> input) {
        List<String> operands = arguments.operands(FORGE_VALUES::contains);
        String group = at(operands, 0);
        String verb = at(operands, 1);
        if (group.equals("api")) {
            return request(program + " api", arguments, input);
        }
        if (group.matches("repos?") && verb.equals("delete")) {
            return deny(Kind.PERSON, program, group, verb);
        }
        if (Set.of("pr", "mr", "pull", "pulls").contains(group)) {
            if (verb.equals("approve") || verb.equals("lgtm")) {
                return deny(Kind.PERSON, program, group, verb);
            }
            if (verb.equals("review") && arguments.has("--approve", "-a", "-ab", "-aF")) {
                return deny(Kind.PERSON, program, group, "review --approve");
            }
            if (verb.equals("merge") && arguments.has("--admin")) {
                return deny(Kind.PERSON, program, group, "merge --admin");
            }
        }
        boolean comments =
                group.equals("comment") || Set.of("comment", "note", "review").contains(verb);
        return comments ? comment(arguments, input) : Optional.empty();
    }

    private static Optional<HookDenial> comment(ProgramArguments arguments, List<String> input) {
        if (mentions(STOP, arguments, input)) {
            return deny(Kind.PERSON, "/holdpoint stop");
        }
        return mentions(PERMISSION, arguments, input) ? deny(Kind.PERSON, "/holdpoint allow") : Optional.empty();
    }

    /** For a call of the forge's API, as by {@code gh api} or {@code curl}. */
    static Optional<HookDenial> request(String program, ProgramArguments arguments, List<String> input) {
        Optional<HookDenial> comment = comment(arguments, input);
        if (comment.isPresent()
                && arguments.words().stream().anyMatch(word -> word.matches("(?s).*(/comments|/notes|graphql).*"))) {
            return comment;
        }
        if (mentions(APPROVAL_PATH, arguments, List.of())
                || (mentions(REVIEW_PATH, arguments, input) && mentions(APPROVAL_EVENT, arguments, input))) {
            return deny(Kind.PERSON, program, "... approve");
        }
        Optional<String> method = method(arguments);
        if (method.orElse("").equalsIgnoreCase("DELETE") && mentions(REPOSITORY_PATH, arguments, List.of())) {
            return deny(Kind.PERSON, program, "... repo delete");
        }
        boolean writes = method.map(name -> !name.equalsIgnoreCase("GET"))
                .orElseGet(() -> arguments
                                .value("-d", "--data", "--data-raw", "--data-binary", "--json", "--input")
                                .isPresent()
                        || (program.endsWith(" api")
                                && arguments
                                        .value("-f", "-F", "--field", "--raw-field")
                                        .isPresent()));
        // The API merges with an administrator's rights without being asked to.
        if (writes && mentions(MERGE_PATH, arguments, List.of())) {
            return deny(Kind.PERSON, program, "... merge");
        }
        return writes && mentions(PROTECTION_PATH, arguments, List.of())
                ? deny(Kind.PERSON, program, "... branch protection")
                : Optional.empty();
    }

    /** The option may end a cluster, as in {@code curl -sX PUT}. */
    private static Optional<String> method(ProgramArguments arguments) {
        return new ProgramArguments(arguments.words().stream()
                        .map(word -> word.matches("-[a-zA-Z]+X") ? "-X" : word)
                        .toList())
                .value("-X", "--method", "--request");
    }

    /** Votes are signed tags, and the hook's exceptions come from a remote-tracking branch. */
    static Optional<HookDenial> git(List<String> operands, ProgramArguments arguments) {
        String verb = at(operands, 0);
        if (verb.equals("tag")
                && (arguments.hasLetter('s') || arguments.has("--sign", "-u"))
                && operands.stream().anyMatch(word -> RefNames.isOwn(word))) {
            return deny(Kind.PERSON, "git tag -s holdpoint/...");
        }
        boolean moves = (verb.equals("update-ref") || (verb.equals("symbolic-ref") && operands.size() > 2))
                ? at(operands, 1).startsWith("refs/remotes/origin/")
                : verb.equals("remote") && at(operands, 1).equals("set-head") && operands.size() > 3;
        return moves ? deny(Kind.PERSON, "git", verb, "... origin") : Optional.empty();
    }

    static Optional<HookDenial> sshKeygen(ProgramArguments arguments) {
        return arguments.value("-Y").equals(Optional.of("sign"))
                        && arguments
                                .value("-n")
                                .filter(name -> name.startsWith("holdpoint"))
                                .isPresent()
                ? deny(Kind.PERSON, "ssh-keygen -Y sign")
                : Optional.empty();
    }

    private static boolean mentions(Pattern pattern, ProgramArguments arguments, List<String> input) {
        return Stream.concat(arguments.words().stream(), input.stream())
                .anyMatch(text -> pattern.matcher(text).find());
    }
}
