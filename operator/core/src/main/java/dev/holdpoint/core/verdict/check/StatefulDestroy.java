package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Refuses the loss of resources that store data, keys or secrets. */
final class StatefulDestroy implements Check {
    static final Rule RULE = new Rule(
            "stateful-destroy",
            Rule.Group.ATTENTION,
            "a resource that stores data, keys or secrets is destroyed, replaced or removed from the state, or its"
                    + " deposed object is destroyed; or a resource is moved to an address of another type",
            "refuse. Ask, critical, if the guard was lifted for exactly this address before the change was opened,"
                    + " with a signed record of a restore-tested backup from the last three days that the plan does not"
                    + " touch. With `spec.recoveryPoints`, a recovery point that Holdpoint checks replaces that record for"
                    + " RDS, DynamoDB and S3. With `maintenance`, a lift for removing it from the state needs no backup, and"
                    + " signers can state instead that the data is not needed; in production and for imported types that counts after 24 hours, except for queues and logs."
                    + " Ask, high, for a revoked credential, a regenerated password or key, a move between other"
                    + " types than a type and its successor if neither stores data, and more new versions at once than"
                    + " `mass-destroy` allows. Ask, normal, while a non-production stack is marked `spec.disposable`, unless it has imported resources of that type",
            "Applying again creates an empty resource. The data is lost, often with its automatic backups.");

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
    public List<Finding> judge(CheckInput seen) {

        RecoveryFindings recovery = new RecoveryFindings(seen);
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.lost()) {
            if (one.facts().holds().stateful()) {
                found.add(seen.disposable(one)
                        .map(until -> givenUp(one, until))
                        .or(() -> recovery.of(one))
                        .orElseGet(() -> judged(seen, one)));
            }
        }
        found.addAll(writtenOver(seen));
        found.addAll(Retyped.in(seen));
        return found;
    }

    private static Finding judged(CheckInput seen, ClassifiedChange one) {
        if (isCredential(one)) {
            return revoked(one);
        }
        if (isDrawnAnew(one)) {
            return drawnAnew(one);
        }
        return KeptCopy.of(seen, one)
                .map(copy -> outlived(one, copy))
                .or(() -> WithoutBackup.finding(seen, one))
                .orElseGet(() -> finding(seen, one));
    }

    private static Finding outlived(ClassifiedChange one, TestedBackup copy) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(effect(one) + " " + KeptCopy.sentence(copy))
                .approvers(
                        "Ask what was written since that backup: it will be lost.",
                        "Check that the backup outlives the resource: automatic backups are deleted with their database.");
    }

    static String effect(ClassifiedChange one) {
        return FindingPhrases.fate(one.action()) + " It stores "
                + one.facts().holds().word() + ".";
    }

    /** Whether the loss of this resource is refused without a lift, even if no guard covers it. */
    static boolean needsLift(CheckInput seen, ClassifiedChange one) {
        return one.lost()
                && one.facts().holds().stateful()
                && seen.disposable(one).isEmpty()
                && !isCredential(one)
                && !isDrawnAnew(one);
    }

    /** A password is rotated by drawing another one; nobody knows whether something was encrypted with the old one. */
    private static boolean isDrawnAnew(ClassifiedChange one) {
        return one.action().effect().isReplace() && DRAWN.contains(one.action().type());
    }

    private static Finding drawnAnew(ClassifiedChange one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(
                        "its value is replaced: clients that use the old one are locked out, and data encrypted with it becomes unreadable.")
                .approvers(
                        "Ask whether it is a password that is updated everywhere, or an encryption key.",
                        "Ask who gets the new one, and when.");
    }

    /** One release under a new name is an everyday change; many files at once may be all that there is. */
    private static List<Finding> writtenOver(CheckInput seen) {
        List<ClassifiedChange> many = seen.classified().stream()
                .filter(one ->
                        one.renewed() && (one.renamed() || !one.facts().holds().stateful()))
                .filter(one -> one.facts().holds() != Holds.NOTHING)
                .toList();
        return many.size() <= seen.terms().massDestroy().count()
                ? oldNames(many)
                : List.of(RULE.ask(Tier.HIGH)
                        .at(many.getFirst().action())
                        .saw(many.size()
                                + " resources are replaced at once, and their old contents and rules are lost.")
                        .approvers(
                                "Check that the new ones contain, and allow, what the old ones did.",
                                "Ask who still uses the old names."));
    }

    /** A provider that leaves a name behind deletes what stood there, older versions included; it may not have made them. */
    private static List<Finding> oldNames(List<ClassifiedChange> renewed) {
        List<String> left = renewed.stream()
                .filter(one -> one.renamed() && one.facts().holds().stateful())
                .map(one -> one.action().address())
                .toList();
        return left.isEmpty()
                ? List.of()
                : List.of(RULE.note(Tier.NONE)
                        .saw("the objects under the old names are deleted, with all their versions: "
                                + FindingPhrases.list(left) + ".")
                        .approvers("Check whether anyone still needs them."));
    }

    private static Finding givenUp(ClassifiedChange one, LocalDate until) {
        return RULE.ask(Tier.NORMAL)
                .at(one.action())
                .saw(effect(one) + " The platform marked this stack as disposable until " + until + ".")
                .approvers(
                        "Check that no other stack uses it, and that it stores nothing that must outlive this stack.");
    }

    /** A key that leaked must go at once, and another one is made in a minute. What no state knows any more is not taken back. */
    private static boolean isCredential(ClassifiedChange one) {
        return one.facts().traits().credential()
                && one.facts().holds() != Holds.DATA
                && one.action().effect() != Effect.FORGET;
    }

    private static Finding revoked(ClassifiedChange one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(FindingPhrases.fate(one.action())
                        + " It is a credential: anyone who still uses it is locked out at once.")
                .approvers(
                        "Ask who uses it, and whether they have another one already.",
                        "If it leaked, approve first, and ask what was done with it afterwards.");
    }

    private static String wayBack(String restore) {
        if (restore.startsWith(NOTHING)) {
            return " Recovery: none" + restore.substring(NOTHING.length()) + ".";
        }
        return restore.isEmpty() ? "" : " Recovery: " + restore + ".";
    }

    private static Finding finding(CheckInput seen, ClassifiedChange one) {
        return refusal(
                seen,
                one,
                "Leave the resource in place. This plan cannot be approved, because no recent restore-tested backup is on record.");
    }

    /** @param last the last of the requester's steps, which says why the plan cannot be approved */
    static Finding refusal(CheckInput seen, ClassifiedChange one, String last) {
        String first = switch (one.action().effect()) {
            case REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST ->
                "Revert the edit that forces the replacement"
                        + (one.action().replacePaths().isEmpty()
                                ? "."
                                : " (" + FindingPhrases.quotedList(one.action().replacePaths()) + ").");
            case DELETE, DEPOSED_DELETE ->
                "Put its block back into the configuration. If it was only renamed, write a `moved` block from the old"
                        + " address to the new one.";
            case FORGET -> "Revert the edit that removes it from the state, such as a `removed` block.";
            case CREATE, UPDATE, IMPORT, MOVE, READ, OPEN, NOOP, RUN, UNKNOWN -> "Revert the edit.";
        };
        boolean forgotten = one.action().effect() == Effect.FORGET;
        return RULE.refuse(Tier.CRITICAL)
                .at(one.action())
                .saw(effect(one)
                        + (forgotten ? "" : wayBack(one.facts().restore()))
                        + (seen.disposable().isPresent()
                                ? " The stack may have imported it, so `spec.disposable` does not cover it."
                                : ""))
                .because(forgotten ? "Later plans and guards no longer cover it." : RULE.why())
                .requester(
                        one.member().isPresent() ? TemplateFindings.revert(one.action()) : first,
                        "To migrate the data, create the new resource in one change, copy and verify the data, and remove the old one in a later change.",
                        seen.terms().maintenance() ? LiftRequests.advice(seen) : last);
    }
}
