package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.verdict.dataloss.CloudResource;
import dev.holdpoint.core.verdict.dataloss.CloudTarget;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Lift;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A plan's harms to one resource that another stack guards.
 *
 * @param stack the guarding one
 */
record GuardConflict(String stack, String guard, CloudResource resource, List<OutwardHarm> harms) {

    /** Other ids that look like paths, such as those of Kubernetes objects, repeat in every cluster. */
    private static final Pattern IN_A_CLOUD = Pattern.compile("(arn:|/subscriptions/|projects/|https://).*");

    /** False if only the names are known to be equal. */
    boolean isSure() {
        return (resource.isInTemplate() || resource.globalNames().stream().anyMatch(IN_A_CLOUD.asMatchPredicate()))
                && harms.stream().anyMatch(it -> it.target().match(resource) == CloudTarget.Match.YES);
    }

    Objection objection(ChangeContext context) {
        OutwardHarm first = harms.getFirst();
        // Instance keys may be secret.
        String saw = "it " + (isSure() ? "reaches " : "may reach ") + Address.configured(resource.address())
                + " of the stack " + stack + ", which the guard '" + guard + "' covers. The plan would "
                + first.harms().getFirst().words() + ".";
        String lift = "a settings signer " + howToLift(flags(context.stack())) + ". Then "
                + ChangeOrigin.of(context.change()).requested().planAgain() + ".";
        if (!isSure()) {
            return new Objection(
                    "guarded",
                    first.cause(),
                    saw,
                    "The plan does not show whether name, account and region are all the same. An approver of " + stack
                            + " must compare them, and approve this plan too. If nobody may approve for both stacks, "
                            + lift);
        }
        String instead = switch (first.target()) {
            case CloudTarget.Same same
            when same.resource().isInTemplate() ->
                "To drop this template's duplicate, first apply `DeletionPolicy: Retain` to it.";
            case CloudTarget.Same same ->
                "To drop this stack's duplicate, use a `removed` block with `destroy = false`.";
            case CloudTarget.InGroup group ->
                "Set `deployment_mode` to `Incremental`, or deploy into a resource group of its own.";
            case CloudTarget.Linked linked -> "Make this edit in " + stack + ".";
            case CloudTarget.Namesake namesake -> "Give the new resource another name.";
        };
        return new Objection("guarded", first.cause(), saw, instead + " If it is intended here, " + lift);
    }

    private String howToLift(String flags) {
        return CommandText.lift(guard, Address.withKeys(resource.address(), key -> "put the key here"))
                .map(command -> "runs `" + command + flags + "`")
                .orElse("lifts the guard for that address with `" + flags.strip() + "`");
    }

    private String flags(String from) {
        return " --from-stack " + from
                + Stream.of(LiftEffectName.values())
                        .filter(name -> harms.stream()
                                .anyMatch(it -> it.scope().effects().contains(Lift.kind(name))))
                        .map(name -> " --effect " + name)
                        .collect(Collectors.joining())
                + harms.stream()
                        .flatMap(it -> it.scope().attributes().stream())
                        .distinct()
                        .sorted()
                        .map(it -> " --attribute '" + it + "'")
                        .collect(Collectors.joining());
    }
}
