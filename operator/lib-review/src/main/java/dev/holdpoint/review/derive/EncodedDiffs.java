package dev.holdpoint.review.derive;

import dev.holdpoint.api.EncodedValues;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.PublicValues;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.redaction.EncodedDocument;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the public parts of attributes that are sensitive only because {@code jsonencode} or {@code yamlencode} got a secret. */
public final class EncodedDiffs {
    /**
     * By resource type, a document that its provider does not mark as sensitive. A plan does not say whether a mark comes
     * from the provider or from an expression, so all other attributes stay masked.
     */
    public static final Map<String, String> DOCUMENTS = Map.ofEntries(
            Map.entry("aws_batch_job_definition", "container_properties"),
            Map.entry("aws_cloudwatch_event_target", "input"),
            Map.entry("aws_ecs_task_definition", "container_definitions"),
            Map.entry("aws_eks_addon", "configuration_values"),
            Map.entry("aws_iam_policy", "policy"),
            Map.entry("aws_iam_role", "assume_role_policy"),
            Map.entry("aws_iam_role_policy", "policy"),
            Map.entry("aws_s3_bucket_policy", "policy"),
            Map.entry("aws_sfn_state_machine", "definition"),
            Map.entry("helm_release", "values"),
            Map.entry("kubernetes_config_map", "data"),
            Map.entry("kubernetes_config_map_v1", "data"),
            Map.entry("terraform_data", "input"));

    /** The attributes of other resources that are followed. Any other one may repeat a secret without a mark. */
    private static final Pattern IDENTIFIER = Pattern.compile(
            "(.*_)?(id|arn|name|identifier|address|endpoint|fqdn|port|region|bucket)|repository_url|image_(uri|digest)");

    private EncodedDiffs() {}

    /** @return by action, the attribute that may be shown in part; nothing unless the stack opts in */
    static Map<PlannedAction, Map<String, EncodedDocument.Sides>> of(Evidence evidence, Plan plan, Catalog catalog) {
        StackSpec stack = evidence.settings().stack().getSpec();
        List<PlannedAction> candidates = plan.effective().stream()
                .filter(EncodedDiffs::changesMaskedDocument)
                .toList();
        if (stack.encodedValues != EncodedValues.Diff || candidates.isEmpty()) {
            return Map.of();
        }
        // An identifier does not become a secret by being written into a sensitive document.
        Set<String> secrets = plan.words().secrets().stream()
                .filter(secret -> NestedJson.parse(secret).isEmpty())
                .collect(Collectors.toSet());
        Redactor redactor = Redactor.of(catalog, Plan.nothing(), secrets, Set.of());
        Map<String, Value> prior = new HashMap<>(plan.surroundings().priorValues());
        Map<String, Value> planned = new HashMap<>(prior);
        for (PlannedAction action : plan.actions()) {
            if (!action.after().isEmpty()) {
                planned.put(action.address(), action.after());
            }
            action.previousAddress().ifPresent(old -> prior.put(old, action.before()));
        }
        Optional<PublicValues> before = evidence.baseTree()
                .flatMap(tree -> ConfigurationParser.publicValues(tree, stack, new Identifiers(prior, redactor)));
        Optional<PublicValues> after =
                ConfigurationParser.publicValues(evidence.tree(), stack, new Identifiers(planned, redactor));
        Map<PlannedAction, Map<String, EncodedDocument.Sides>> found = new HashMap<>();
        for (PlannedAction action : candidates) {
            String name = DOCUMENTS.get(action.type());
            UnitValue old = before.map(
                            it -> it.argument(action.previousAddress().orElse(action.address()), name))
                    .orElse(UnitValue.Special.UNKNOWN);
            after.map(it -> it.argument(action.address(), name))
                    .filter(EncodedDocument::hasSecretPart)
                    .map(now -> new EncodedDocument.Sides(
                            open(action, action.before(), old), open(action, action.after(), now)))
                    .filter(sides ->
                            !Difference.between(sides.before(), sides.after()).isEmpty())
                    .ifPresent(sides -> found.put(action, Map.of(name, sides)));
        }
        return found;
    }

    private static boolean changesMaskedDocument(PlannedAction action) {
        String name = DOCUMENTS.get(action.type());
        return name != null
                && Marks.hides(member(action.after(), name))
                && !member(action.before(), name)
                        .bare()
                        .equals(member(action.after(), name).bare());
    }

    private static Value open(PlannedAction action, Value side, UnitValue written) {
        Value actual = member(side, DOCUMENTS.get(action.type())).bare();
        return actual instanceof Value.Null ? actual : new EncodedDocument(action.type()).open(actual, written);
    }

    private static Value member(Value resource, String name) {
        return resource instanceof Value.Fields(var fields)
                ? fields.getOrDefault(name, Value.nothing())
                : Value.nothing();
    }

    /** The identifiers that a review would show in any other attribute. The ID of a {@code random_string} is its value. */
    private record Identifiers(Map<String, Value> resources, Redactor redactor) implements PublicValues.Outside {
        @Override
        public Optional<String> attribute(String address, String name) {
            String type = Address.type(address);
            boolean identifier =
                    IDENTIFIER.matcher(name).matches() || (type.equals("aws_sqs_queue") && name.equals("url"));
            return identifier && !type.startsWith("random_")
                    ? member(resources.getOrDefault(address, Value.nothing()), name)
                            .plain()
                            .filter(text -> redactor.string(text).equals(text))
                    : Optional.empty();
        }

        @Override
        public boolean isCredential(String name) {
            return Redactor.isCredentialName(name);
        }
    }
}
