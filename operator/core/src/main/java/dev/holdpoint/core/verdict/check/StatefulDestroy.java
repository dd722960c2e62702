package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.TestedBackup;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What cannot be made again by applying again. */
final class StatefulDestroy implements Check {
    static final Rule RULE = new Rule(
            "stateful-destroy",
            "something that holds data, keys or secrets is deleted, replaced or forgotten, or a deposed copy of it is"
                    + " deleted; or it is moved to an address of another type",
            "refuse; ask, critical, when people lifted the guard for exactly this address before the change was opened, and signed"
                    + " for a copy of the last three days that was brought back and that the plan leaves alone; ask,"
                    + " high, for any other move to another type than its successor, for a credential that somebody"
                    + " was given, since taking one back must never wait, for a"
                    + " password or a key of the state that is drawn anew, and where more things than `mass-destroy` allows are"
                    + " replaced that are usually"
                    + " edited so; ask, normal, in a stack that is not"
                    + " production and that the platform marked as disposable (`spec.disposable`), until that day",
            "Applying again brings the thing back empty; what it held is gone, and often its automatic backups with it.");

    /** Their whole content is a value that they draw, or are given. */
    private static final Set<String> DRAWN =
            Set.of("random_password", "random_bytes", "tls_private_key", "kubernetes_secret", "kubernetes_secret_v1");

    /** So begins what the catalog says of a thing that has no way back. */
    private static final String NOTHING = "nothing";

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        Optional<LocalDate> disposable = seen.disposable();
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.lost()) {
            if (one.facts().holds().stateful()) {
                found.add(disposable.map(until -> givenUp(one, until)).orElseGet(() -> judged(seen, one)));
            }
        }
        found.addAll(writtenOver(seen));
        found.addAll(Retyped.in(seen));
        return found;
    }

    private static Finding judged(Case seen, Weighed one) {
        if (isCredential(one)) {
            return revoked(one);
        }
        if (isDrawnAnew(one)) {
            return drawnAnew(one);
        }
        return KeptCopy.of(seen, one).map(copy -> outlived(one, copy)).orElseGet(() -> finding(one));
    }

    private static Finding outlived(Weighed one, TestedBackup copy) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(effect(one) + " A copy of it was made at " + copy.taken() + " (`" + copy.copy()
                        + "`); people signed that they brought it back, and what came was whole.")
                .approvers(
                        "Ask what was written since that copy was made: it is gone for good.",
                        "Ask whether the copy stays when the thing goes: automatic backups end with their database.");
    }

    private static String effect(Weighed one) {
        return "it holds " + one.facts().holds().word() + ", and the plan's effect on it is "
                + one.action().effect().word() + ".";
    }

    /** A password is rotated by drawing another one; nobody knows whether something was encrypted with the old one. */
    private static boolean isDrawnAnew(Weighed one) {
        return one.action().effect().isReplace() && DRAWN.contains(one.action().type());
    }

    private static Finding drawnAnew(Weighed one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(
                        "its value is replaced by another one, and the old one is gone: whoever still uses it is locked out, and what"
                                + " was encrypted with it cannot be read any more.")
                .approvers(
                        "Ask what it is used for: a password that is set anew everywhere, or a key to something.",
                        "Ask who gets the new one, and when.");
    }

    /** One release under a new name is an everyday change; many files at once may be all that there is. */
    private static List<Finding> writtenOver(Case seen) {
        List<Weighed> many = seen.weighed().stream()
                .filter(one ->
                        one.renewed() && (one.renamed() || !one.facts().holds().stateful()))
                .filter(one -> one.facts().holds() != Holds.NOTHING)
                .toList();
        return many.size() <= seen.terms().massDestroy().count()
                ? oldNames(many)
                : List.of(RULE.ask(Tier.HIGH)
                        .at(many.getFirst().action())
                        .saw(many.size()
                                + " things are replaced at once, and what the old ones held or let through is gone.")
                        .approvers(
                                "Look whether the new ones hold, and let through, what the old ones did.",
                                "Ask who still uses the old names."));
    }

    /** A provider that leaves a name behind deletes what stood there, older versions included; it may not have made them. */
    private static List<Finding> oldNames(List<Weighed> renewed) {
        List<String> left = renewed.stream()
                .filter(one -> one.renamed() && one.facts().holds().stateful())
                .map(one -> one.action().address())
                .toList();
        return left.isEmpty()
                ? List.of()
                : List.of(RULE.note(Tier.NONE)
                        .saw("what stands under the old names is deleted, with all of its older versions: "
                                + Sentences.list(left) + ".")
                        .approvers("Look whether anybody still needs what has the old name."));
    }

    private static Finding givenUp(Weighed one, LocalDate until) {
        return RULE.ask(Tier.NORMAL)
                .at(one.action())
                .saw(effect(one) + " The platform marked this stack as disposable until " + until + ".")
                .approvers("Check that no other stack uses it, and that nobody put anything into it that must outlive"
                        + " this stack.");
    }

    /** A key that leaked must go at once, and another one is made in a minute. What no state knows any more is not taken back. */
    private static boolean isCredential(Weighed one) {
        return one.facts().traits().credential()
                && one.facts().holds() != Holds.DATA
                && one.action().effect() != Effect.FORGET;
    }

    private static Finding revoked(Weighed one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("it is a credential, and the plan's effect on it is "
                        + one.action().effect().word() + ": whoever still uses it is locked out at once.")
                .approvers(
                        "Ask who uses it, and whether they have another one already.",
                        "If it leaked, approve first, and ask what was done with it afterwards.");
    }

    private static String wayBack(String restore) {
        if (restore.startsWith(NOTHING)) {
            return " Nothing brings it back" + restore.substring(NOTHING.length()) + ".";
        }
        return restore.isEmpty() ? "" : " It could come back only by: " + restore + ".";
    }

    private static Finding finding(Weighed one) {
        String because = one.action().effect().isReplace()
                        && !one.action().replacePaths().isEmpty()
                ? " The cause is " + Sentences.list(one.action().replacePaths()) + ", which cannot be changed in place."
                : "";
        String first = switch (one.action().effect()) {
            case REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST ->
                "Take back the edit that forces the replacement"
                        + (one.action().replacePaths().isEmpty()
                                ? "."
                                : " (" + Sentences.list(one.action().replacePaths()) + ").");
            case DELETE, DEPOSED_DELETE ->
                "Put its block back into the configuration. If it was only renamed, write a `moved` block from the old"
                        + " address to the new one.";
            case FORGET -> "Take the `removed` block back: what no state knows, nobody protects or backs up.";
            case CREATE, UPDATE, IMPORT, MOVE, READ, OPEN, NOOP, RUN, UNKNOWN -> "Take the edit back.";
        };
        return RULE.refuse(Tier.CRITICAL)
                .at(one.action())
                .saw(effect(one) + because + wayBack(one.facts().restore()))
                .requester(
                        first,
                        "If the contents must live elsewhere: create the new thing beside it in one change, copy, check,"
                                + " and only then speak of removing the old one.",
                        "Nobody can approve this plan: no copy of the last days is on record that was brought back and looked"
                                + " at. Leave the thing where it is.");
    }
}
