package dev.holdpoint.review.text;

import dev.holdpoint.api.InventoryResource;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.StateValues;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.redaction.SecretParts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists a state's resources with the address, id and name that a review would show of each. */
public final class RedactedInventory {
    /** Well below the size of one object in etcd. */
    private static final int MOST_BYTES = 900_000;

    /** The field names and punctuation of one entry. */
    private static final int FRAME = 64;

    /** By type, an attribute that its provider marks as sensitive, and whose name does not say so. */
    private static final Map<String, String> MARKED_BY_PROVIDER = Map.of(
            "random_password",
            "result",
            "aws_ssm_parameter",
            "value",
            "azurerm_key_vault_secret",
            "value",
            "kubernetes_secret",
            "data",
            "kubernetes_secret_v1",
            "data",
            "vault_generic_secret",
            "data",
            "vault_kv_secret_v2",
            "data");

    private final StateValues state;
    private final EffectivePolicy terms;
    private final boolean withValues;
    private final Set<String> secrets;
    private final Redactor redactor;

    /** @param given the secrets that a run would get; if they are not known, ids, names and instance keys are left out */
    public RedactedInventory(StateValues state, EffectivePolicy terms, Optional<Set<String>> given) {
        this.state = state;
        this.terms = terms;
        this.withValues = given.isPresent();
        this.secrets = new HashSet<>(SecretParts.ofGiven(given.orElse(Set.of())));
        secrets.addAll(state.secrets());
        Redactor byName = Redactor.of(terms.catalog(), Plan.nothing(), Set.of(), Set.of());
        state.instances().forEach(instance -> secrets.addAll(unmarkedSecrets(instance, byName)));
        this.redactor = Redactor.of(
                terms.catalog(),
                Plan.nothing(),
                secrets,
                state.instances().stream()
                        .filter(any -> withValues)
                        .map(PlannedAction::address)
                        .collect(Collectors.toSet()));
    }

    /** An imported state may have no marks, and there is no plan that would add them. */
    private static Set<String> unmarkedSecrets(PlannedAction instance, Redactor byName) {
        if (!(instance.before() instanceof Value.Fields(var all))) {
            return Set.of();
        }
        Map<String, Value> fields = new TreeMap<>(all);
        // That of an EFS file system is usually the application's name.
        fields.remove("creation_token");
        // A plain SSM parameter often repeats the id of another resource.
        if (MARKED_BY_PROVIDER.containsKey(instance.type()) && !new Value.Text("String").equals(fields.get("type"))) {
            fields.computeIfPresent(MARKED_BY_PROVIDER.get(instance.type()), (name, value) -> new Value.Secret(value));
        }
        return Marks.secrets(byName.masked(Value.Fields.of(fields)));
    }

    /** The resources, their number and the outputs. */
    public InventorySpec spec() {
        List<PlannedAction> managed = state.instances().stream()
                .filter(PlannedAction::managed)
                .sorted(Comparator.comparing(PlannedAction::address))
                .toList();
        InventorySpec spec = new InventorySpec();
        spec.total = managed.size();
        spec.outputs = state.outputs().stream()
                .sorted()
                .limit(InventorySpec.MAX_OUTPUTS)
                .map(name ->
                        Excerpt.marked(MarkdownText.line(redactor.ownSentence(name)), InventorySpec.LONGEST_OUTPUT))
                .toList();
        spec.resources = new ArrayList<>();
        int bytes = 0;
        while (spec.resources.size() < Math.min(managed.size(), InventorySpec.MAX_RESOURCES) && bytes < MOST_BYTES) {
            InventoryResource next = resource(managed.get(spec.resources.size()));
            spec.resources.add(next);
            bytes += FRAME + (next.address + next.type + next.id + next.name).getBytes(StandardCharsets.UTF_8).length;
        }
        return spec;
    }

    private InventoryResource resource(PlannedAction instance) {
        ClassifiedChange one = new ClassifiedChange(instance, terms.catalog().facts(instance, instance.address()));
        InventoryResource resource = new InventoryResource();
        resource.address = line(redactor.address(instance.address()));
        resource.type = line(instance.type());
        resource.id = shown(CloudName.id(one, redactor));
        resource.name = shown(CloudName.name(one)
                .filter(name -> !CloudName.hasSecretId(one)
                        || !instance.before().at("id").contains(name)));
        resource.guarded = terms.guards().stream().anyMatch(guard -> guard.covers(instance.address(), one.facts()));
        return resource;
    }

    /** The redactor does not search for short secrets, so a whole value is compared with them too. */
    private String shown(Optional<Value> value) {
        return value.flatMap(Value::plain)
                .filter(text -> withValues
                        && !secrets.contains(text)
                        && redactor.string(text).equals(text))
                .map(RedactedInventory::line)
                .orElse(null);
    }

    private static String line(String text) {
        return Excerpt.marked(MarkdownText.line(text), InventoryResource.LONGEST);
    }
}
