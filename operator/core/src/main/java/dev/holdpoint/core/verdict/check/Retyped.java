package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds moves to an address of another type. If no block exists at the new address, Terraform 1.11 changes a resource's
 * type without asking its provider, and a second move brings it to a block. The state has then lost, say, a bucket, and
 * no plan shows it.
 */
final class Retyped {
    /** Old type → the one that its makers put in its place. */
    private static final Map<String, String> SUCCESSORS =
            Map.of("null_resource", "terraform_data", "aws_s3_bucket_object", "aws_s3_object");

    /** As from {@code kubernetes_secret} to {@code kubernetes_secret_v1}. */
    private static final Pattern VERSION = Pattern.compile("_v\\d+$");

    private Retyped() {}

    /** One for each thing, also for one that the refresh did not find under its new type. */
    static List<Finding> in(CheckInput seen) {
        Map<String, Finding> found = new LinkedHashMap<>();
        Stream.concat(seen.plan().actions().stream(), seen.plan().drift().stream())
                .filter(action ->
                        action.managed() && action.moves() && !oldType(action).equals(action.type()))
                .forEach(action -> {
                    TypeFacts was = seen.terms()
                            .catalog()
                            .facts(action, action.previousAddress().orElseThrow());
                    TypeFacts is = seen.terms().catalog().facts(action, action.address());
                    if (!isSucceeded(action) || was.holds() != is.holds()) {
                        found.putIfAbsent(action.address(), finding(action, was, is));
                    }
                });
        return List.copyOf(found.values());
    }

    /** Whether it moves to the type that took the place of its own. */
    static boolean isSucceeded(PlannedAction action) {
        String old = oldType(action);
        return action.type().equals(SUCCESSORS.get(old))
                || (!old.equals(action.type()) && withoutVersion(old).equals(withoutVersion(action.type())));
    }

    private static String oldType(PlannedAction action) {
        return action.previousAddress().map(Address::type).orElse(action.type());
    }

    private static String withoutVersion(String type) {
        return VERSION.matcher(type).replaceFirst("");
    }

    private static Finding finding(PlannedAction action, TypeFacts was, TypeFacts is) {
        String saw = "it is " + action.previousAddress().orElseThrow() + ", moved to an address of another type";
        if (!was.known() || was.holds().stateful() || is.holds().stateful()) {
            return StatefulDestroy.RULE
                    .refuse(Tier.CRITICAL)
                    .at(action)
                    .saw(saw + ". The state would lose the original resource without any check.")
                    .requester("Remove the `moved` block. Destroy or forget the resource under its own address.");
        }
        return StatefulDestroy.RULE
                .ask(Tier.HIGH)
                .at(action)
                .saw(saw + ".")
                .because("The state loses the original type, and the provider treats the resource as another kind.")
                .approvers("Check in the provider's documentation that a move between these types is supported.");
    }
}
