package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.FailedCheck;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code terraform show -json} and {@code tofu show -json}, format 1.x, as a {@link Plan}: a pure function that never
 * throws. Fields it does not know are skipped; values it does know must have their type. 25 MB are read as a stream, and
 * what does not change leaves no values behind. The {@code generated_config} of an import is a text of its values, which are
 * judged themselves.
 *
 * <p>Source of the format: the engines' documents "JSON Output Format" and measured plans of both.
 */
public final class PlanJson {
    /** {@code show -json} without a plan file prints the state, in a format that would pass for a plan without changes. */
    public static final String STATE = "it is a state, not a plan";

    private String format = "";
    private String version = "";
    private String made = "";
    private Plan.Said errored = Plan.Said.NOTHING;
    private Plan.Said applyable = Plan.Said.NOTHING;
    private Plan.Said complete = Plan.Said.NOTHING;
    private boolean deferred;
    private final List<PlannedAction> actions = new ArrayList<>();
    private final List<PlannedAction> drift = new ArrayList<>();
    private final List<OutputChange> outputs = new ArrayList<>();
    private final List<FailedCheck> failed = new ArrayList<>();
    private final Set<String> secrets = new HashSet<>();
    private final PriorStateJson prior = new PriorStateJson(secrets);
    private final ConfigurationJson configuration = new ConfigurationJson(secrets);
    private final VariablesJson variables = new VariablesJson();

    private PlanJson() {}

    /** Reads a plan; bad input is a value with place and reason. */
    public static PlanReading read(byte[] bytes) {
        return read(new ByteArrayInputStream(bytes));
    }

    /** Reads a plan as it comes, and keeps nothing of it but the plan; the caller closes the stream. */
    public static PlanReading read(InputStream in) {
        PlanJson reader = new PlanJson();
        Optional<JsonSource.Trouble> trouble = JsonSource.read(in, reader::document);
        if (trouble.isPresent()) {
            return new PlanReading.Unreadable(
                    trouble.get().place(), trouble.get().reason());
        }
        if (reader.format.isEmpty() || reader.version.isEmpty()) {
            return new PlanReading.Unreadable(
                    "the top level",
                    "format_version or terraform_version is missing; is this the output of show -json?");
        }
        return new PlanReading.Sound(reader.plan());
    }

    private Plan plan() {
        variables.taint(configuration.sensitiveVariables(), secrets);
        configuration.given(variables.values());
        if (MarkOnlyUpdates.remove(actions, outputs, configuration.sensitiveOutputs()) && applyable == Plan.Said.YES) {
            applyable = Plan.Said.NOTHING; // The marks may be all that there is to apply.
        }
        return new Plan(
                new Plan.Engine(format, version, made),
                new Plan.Health(errored, applyable, complete, deferred),
                actions,
                drift,
                outputs,
                prior.managed(),
                configuration.programs(),
                failed,
                configuration.configured(),
                variables.values(),
                new Plan.Words(secrets, configuration.literals()),
                new Plan.Surroundings(
                        prior.priorValues(),
                        configuration.providers(),
                        configuration.expressions(variables.values()),
                        configuration.providerKeys(),
                        Map.of()));
    }

    private void document(JsonParser json) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "format_version" -> format = JsonSource.text(json);
                case "terraform_version" -> version = JsonSource.text(json);
                case "timestamp" -> made = JsonSource.text(json);
                case "errored" -> errored = said(json);
                case "applyable" -> applyable = said(json);
                case "complete" -> complete = said(json);
                case "variables" -> variables.read(json);
                case "resource_changes" -> changes(json, actions);
                case "resource_drift" -> changes(json, drift);
                case "action_invocations", "deferred_action_invocations" -> invocations(json);
                case "deferred_changes" ->
                    JsonSource.items(json, item -> {
                        deferred = true;
                        item.skipChildren();
                    });
                case "output_changes" -> JsonSource.fields(json, output -> output(json, output));
                case "planned_values" -> JsonSource.fields(json, any -> json.skipChildren());
                case "values" -> throw new JsonSource.Unexpected(STATE);
                case "prior_state" -> prior.read(json);
                case "checks" -> failed.addAll(ChecksJson.read(json));
                case "configuration" -> configuration.read(json);
                default -> json.skipChildren();
            }
        });
    }

    private static Plan.Said said(JsonParser json) throws IOException {
        return JsonSource.flag(json) ? Plan.Said.YES : Plan.Said.NO;
    }

    /** Engines leave an empty list out; a list that is null was something else once. */
    private void changes(JsonParser json, List<PlannedAction> into) throws IOException {
        JsonSource.items(json, item -> into.addAll(new ChangeJson(secrets).read(item)));
    }

    /** Actions that the plan would invoke (Terraform 1.14): programs of a provider. Their arguments count as values after. */
    private void invocations(JsonParser json) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        JsonSource.items(json, item -> {
            String[] found = {"", ""};
            ChangeJson.Body arguments = new ChangeJson.Body();
            invocation(item, found, arguments);
            arguments.tell(secrets);
            JsonSource.demand(!found[0].isEmpty(), "an action has no address");
            actions.add(new PlannedAction(
                    found[0],
                    Optional.empty(),
                    PlannedAction.Mode.OTHER,
                    found[1],
                    "",
                    Effect.RUN,
                    false,
                    "",
                    Value.nothing(),
                    arguments.now(),
                    List.of()));
        });
    }

    private static void invocation(JsonParser json, String[] found, ChangeJson.Body arguments) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "address" -> found[0] = JsonSource.text(json);
                case "type" -> found[1] = JsonSource.text(json);
                // A deferred one stands below the reason for that.
                case "action_invocation" -> invocation(json, found, arguments);
                case "config_values" -> arguments.read(json, "after");
                case "config_unknown" -> arguments.read(json, "after_unknown");
                case "config_sensitive" -> arguments.read(json, "after_sensitive");
                default -> json.skipChildren();
            }
        });
    }

    private void output(JsonParser json, String name) throws IOException {
        ChangeJson.Body body = new ChangeJson.Body();
        JsonSource.fields(json, field -> body.read(json, field));
        body.tell(secrets);
        Effect effect = body.verbs().effect(PlannedAction.Mode.MANAGED, false);
        if (effect != Effect.NOOP) {
            outputs.add(new OutputChange(name, effect, body.old(), body.now()));
        }
    }
}
