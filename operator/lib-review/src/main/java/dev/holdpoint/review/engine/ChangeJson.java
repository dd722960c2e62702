package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.PlannedAction.Mode;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.template.TemplateSources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One entry of {@code resource_changes} or {@code resource_drift}. */
final class ChangeJson {
    private static final int MOST_SECRETS = 100_000;

    private final Set<String> secrets;
    private String address = "";
    private String previous = "";
    private String mode = "";
    private String type = "";
    private String provider = "";
    private String reason = "";
    private boolean deposed;
    private final Body body = new Body();

    /** @param secrets where sensitive strings are noted */
    ChangeJson(Set<String> secrets) {
        this.secrets = secrets;
    }

    List<PlannedAction> read(JsonParser json) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "address" -> address = JsonSource.text(json);
                case "previous_address" -> previous = JsonSource.text(json);
                case "mode" -> mode = JsonSource.text(json);
                case "type" -> type = JsonSource.text(json);
                case "provider_name" -> provider = JsonSource.text(json);
                case "action_reason" -> reason = JsonSource.text(json);
                case "deposed" -> deposed = !JsonSource.text(json).isEmpty();
                case "change" -> JsonSource.fields(json, field -> field(json, field));
                default -> json.skipChildren();
            }
        });
        JsonSource.demand(!address.isEmpty(), "a change has no address");
        JsonSource.demand(!type.isEmpty(), "a change has no type");
        JsonSource.demand(!body.actions.isEmpty(), "a change has no actions");
        // Rules know a thing by its type, and people by its address.
        JsonSource.demand(
                !mode.equals("managed")
                        || (Address.type(address).equals(type)
                                && Address.stack(address).isEmpty()),
                "a change has another type than its address says");
        body.tell(secrets);
        JsonSource.demand(
                secrets.size() <= MOST_SECRETS,
                "with this change the plan holds more than " + MOST_SECRETS + " sensitive texts, and each is looked for"
                        + " everywhere; split the stack");
        List<PlannedAction> actions = new ArrayList<>();
        for (Verbs verbs : body.verbs().split()) {
            actions.add(action(verbs));
        }
        return actions;
    }

    /** An output may be anything; a thing has attributes, and marks are for some of them or for all. */
    private void field(JsonParser json, String name) throws IOException {
        JsonToken token = json.currentToken();
        boolean object = token == JsonToken.START_OBJECT || token == JsonToken.VALUE_NULL;
        switch (name) {
            case "before", "after", "importing" -> JsonSource.demand(object, "an object is expected here");
            case "after_unknown", "before_sensitive", "after_sensitive" ->
                JsonSource.demand(object || token.isBoolean(), "an object, true or false is expected here");
            default -> {}
        }
        body.read(json, name);
    }

    private PlannedAction action(Verbs verbs) throws IOException {
        Mode kind = switch (mode) {
            case "managed" -> Mode.MANAGED;
            case "data" -> Mode.DATA;
            case "ephemeral" -> Mode.EPHEMERAL;
            default -> Mode.OTHER;
        };
        boolean moved = !previous.isEmpty() && !previous.equals(address);
        Effect effect = verbs.effect(kind, moved, deposed);
        boolean split = !verbs.equals(body.verbs());
        boolean successor = split && effect == Effect.CREATE;
        boolean idle = effect == Effect.NOOP;
        return new PlannedAction(
                address,
                moved && !successor ? Optional.of(previous) : Optional.empty(),
                kind,
                type,
                provider,
                effect,
                !body.importing.isEmpty() && !successor,
                reason,
                idle || successor ? Value.nothing() : body.old(),
                (idle && !isNeededUnchanged()) || (split && !successor) ? Value.nothing() : body.now(),
                body.causes(),
                successor ? Value.nothing() : body.importId());
    }

    private boolean isNeededUnchanged() throws IOException {
        return type.equals(PlannedAction.ROUTE)
                || (TemplateSources.isObject(type) && TemplateSources.hasDigestKey(body.now()));
    }

    /** The {@code change} object, which outputs have too. */
    static final class Body {
        private final List<String> actions = new ArrayList<>();
        private final List<List<String>> replacePaths = new ArrayList<>();
        private Value importing = Value.nothing();
        private Lazy before = Lazy.nothing();
        private Lazy after = Lazy.nothing();
        private Lazy afterUnknown = Lazy.nothing();
        private Lazy beforeSensitive = Lazy.nothing();
        private Lazy afterSensitive = Lazy.nothing();

        void read(JsonParser json, String field) throws IOException {
            switch (field) {
                case "actions" -> JsonSource.items(json, item -> actions.add(JsonSource.text(item)));
                case "before" -> before = Lazy.read(json);
                case "after" -> after = Lazy.read(json);
                case "after_unknown" -> afterUnknown = Lazy.read(json);
                case "before_sensitive" -> beforeSensitive = Lazy.read(json);
                case "after_sensitive" -> afterSensitive = Lazy.read(json);
                case "importing" -> importing = JsonSource.value(json);
                case "replace_paths" -> JsonSource.items(json, item -> replacePaths.add(path(JsonSource.value(item))));
                default -> json.skipChildren();
            }
        }

        private static List<String> path(Value steps) throws IOException {
            JsonSource.demand(steps instanceof Value.Many, "a path is a list");
            List<String> names = new ArrayList<>();
            for (Value step : ((Value.Many) steps).items()) {
                names.add(step.plain().orElse("?"));
            }
            return names;
        }

        /** What forces a replacement, as dotted paths; keys of a map that is hidden are hidden, too. */
        private List<String> causes() throws IOException {
            if (replacePaths.isEmpty()) {
                return List.of();
            }
            Value old = old();
            Value now = now();
            return replacePaths.stream()
                    .map(names -> shown(names, old, now))
                    .distinct()
                    .toList();
        }

        private static String shown(List<String> names, Value old, Value now) {
            String path = "";
            for (String name : names) {
                if (!path.isEmpty() && (isHidden(old, path) || isHidden(now, path))) {
                    return path;
                }
                path = path.isEmpty() ? name : path + "." + name;
            }
            return path;
        }

        private static boolean isHidden(Value value, String path) {
            return value.at(path).getFirst() instanceof Value.Secret;
        }

        private Value importId() {
            Value id = importing.at("id").getFirst();
            return id.isEmpty() ? importing.at("identity").getFirst() : id;
        }

        /** Notes the sensitive strings. */
        void tell(Set<String> secrets) throws IOException {
            before.tell(beforeSensitive, secrets);
            if (!after.same(before) || !afterSensitive.same(beforeSensitive)) {
                after.tell(afterSensitive, secrets);
            }
        }

        /** The value before, with what is sensitive marked. */
        Value old() throws IOException {
            return Marks.lay(before.value(), Value.nothing(), beforeSensitive.value());
        }

        /** The value after, with what is unknown and sensitive marked. */
        Value now() throws IOException {
            return Marks.lay(after.value(), afterUnknown.value(), afterSensitive.value());
        }

        Verbs verbs() {
            return new Verbs(String.join("+", actions), !importing.isEmpty());
        }
    }
}
