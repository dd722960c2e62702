package dev.holdpoint.review.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.redaction.Redactor;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code tfplan.json}: the resources that change, in the format of {@code show -json}, for a team's own plan checks. The file is
 * built field by field from redacted values, so a field that a newer engine adds cannot reach it.
 */
public final class PublishedPlan {
    public static final String FILE = "tfplan.json";

    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final int DEEPEST_MODULE = 100;

    private final Redactor redactor;
    private final ObjectNode document = JSON.createObjectNode();
    private final ObjectNode rootModule;
    private final ArrayNode changes;
    private final Map<String, ObjectNode> modules = new HashMap<>();

    private PublishedPlan(Plan plan, Redactor redactor) {
        this.redactor = redactor;
        document.put("format_version", "1.2")
                .put("terraform_version", redactor.string(plan.engine().version()));
        rootModule = document.putObject("planned_values").putObject("root_module");
        changes = document.putArray("resource_changes");
    }

    /** The file, or why there is none. A file with only a part of the plan would pass checks that the plan fails. */
    public static Parsed<byte[]> of(CheckInput seen, Redactor redactor) {
        Plan plan = seen.plan();
        if (plan.engine().format().isEmpty()
                || plan.health().errored() == Plan.Said.YES
                || plan.actions().stream().anyMatch(action -> action.effect() == Effect.UNKNOWN)) {
            return new Parsed.Bad<>("the plan has errors, or cannot be read in full");
        }
        PublishedPlan published = new PublishedPlan(plan, redactor);
        Catalog catalog = seen.terms().catalog();
        // The classified action of a stack has its NoEcho parameters marked.
        Map<String, PlannedAction> stacks = new HashMap<>();
        seen.classified().stream()
                .filter(one -> one.stack().isPresent())
                .forEach(one -> stacks.put(one.action().effect() + one.action().address(), one.whole()));
        plan.effective().stream()
                .map(action -> stacks.getOrDefault(action.effect() + action.address(), action))
                .filter(PlannedAction::managed)
                .map(action -> Manifests.read(catalog, action))
                .forEach(
                        action -> published.add(new ClassifiedChange(action, catalog.facts(action, action.address()))));
        try {
            byte[] bytes = (JSON.writeValueAsString(published.document) + "\n").getBytes(StandardCharsets.UTF_8);
            return bytes.length <= Tree.MAX_FILE
                    ? new Parsed.Ok<>(bytes)
                    : new Parsed.Bad<>("it would be larger than " + (Tree.MAX_FILE >> 20) + " MiB; split the change");
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }

    private void add(ClassifiedChange one) {
        PlannedAction action = one.action();
        List<String> steps = Address.steps(redactor.address(action.address()));
        List<String> module = steps.subList(0, Math.max(0, steps.size() - 2));
        PublishedValues values = new PublishedValues(one, redactor);
        ObjectNode resource = resource(action, steps);
        ObjectNode change = change(action, values);
        if (!change.get("after").isNull()) {
            ObjectNode planned = resource.deepCopy();
            planned.set("values", change.get("after"));
            planned.set("sensitive_values", change.get("after_sensitive"));
            module(module).withArrayProperty("resources").add(planned);
        }
        if (!module.isEmpty()) {
            resource.put("module_address", String.join(".", module));
        }
        action.previousAddress().ifPresent(old -> resource.put("previous_address", redactor.address(old)));
        if (!action.reason().isEmpty() && !action.reason().equals(PlannedAction.MARKS_ONLY)) {
            resource.put("action_reason", redactor.ownSentence(action.reason()));
        }
        resource.set("change", change);
        changes.add(resource);
    }

    /** @param steps of the redacted address */
    private ObjectNode resource(PlannedAction action, List<String> steps) {
        String last = steps.getLast();
        String name = Address.configured(last);
        ObjectNode resource = JSON.createObjectNode()
                .put("address", String.join(".", steps))
                .put("mode", "managed")
                .put("type", redactor.name(action.type()))
                .put("name", name);
        // An instance key in its brackets is a JSON list.
        NestedJson.parse(last.substring(name.length()))
                .ifPresent(key -> resource.set("index", ValueJson.values(key).get(0)));
        return resource.put("provider_name", redactor.ownSentence(action.provider()));
    }

    private ObjectNode change(PlannedAction action, PublishedValues values) {
        Value before = values.before();
        Value after = values.after();
        ObjectNode change = JSON.createObjectNode();
        verbs(action.effect()).forEach(change.putArray("actions")::add);
        change.set("before", ValueJson.values(before));
        change.set("after", ValueJson.values(after));
        change.set(
                "after_unknown",
                after.isEmpty() ? JSON.createObjectNode() : ValueJson.marks(after, Value.Unknown.class));
        change.set("before_sensitive", ValueJson.marks(before, Value.Secret.class));
        change.set("after_sensitive", ValueJson.marks(after, Value.Secret.class));
        if (action.importing()) {
            change.putObject("importing")
                    .set(
                            action.importId() instanceof Value.Fields ? "identity" : "id",
                            ValueJson.values(values.importId()));
        }
        return change;
    }

    private static List<String> verbs(Effect effect) {
        return switch (effect) {
            case REPLACE_DESTROY_FIRST -> List.of("delete", "create");
            case REPLACE_CREATE_FIRST -> List.of("create", "delete");
            case DEPOSED_DELETE -> List.of("delete");
            case IMPORT, MOVE, NOOP -> List.of("no-op");
            case CREATE, UPDATE, DELETE, FORGET, READ, OPEN, RUN, UNKNOWN -> List.of(effect.word());
        };
    }

    /** The entry of {@code planned_values} for a module, which is added with its parents if it is missing. */
    private ObjectNode module(List<String> steps) {
        ObjectNode module = rootModule;
        for (int end = 2; end <= Math.min(steps.size(), 2 * DEEPEST_MODULE); end += 2) {
            ObjectNode parent = module;
            module = modules.computeIfAbsent(
                    String.join(".", steps.subList(0, end)),
                    address -> parent.withArrayProperty("child_modules")
                            .addObject()
                            .put("address", address));
        }
        return module;
    }
}
