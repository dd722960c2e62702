package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.TemplateFormat;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the text of a stack's template: in its own attributes, or in an S3 object that the same configuration uploads. */
public final class TemplateSources {
    static final String BODY = "template_body";
    static final String URL = "template_url";

    private static final Set<String> OBJECTS = Set.of("aws_s3_object", "aws_s3_bucket_object", "aws_s3_object_copy");
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern S3_URL = Pattern.compile(
            "https://(?:([a-z0-9.-]{3,63})\\.)?s3(?:[.-][a-z]{2,4}(?:-[a-z]+){1,2}-\\d)?\\.amazonaws\\.com(?:\\.cn)?/([\\w./-]{1,1100})");

    private final Plan plan;
    private final Supplier<Stream<String>> applied;
    private final Map<Value, Value> originals = new HashMap<>();
    private final TemplateFormat format;
    private final List<PlannedAction> objects;
    private final Map<String, Optional<Value>> parsed = new HashMap<>();

    /** @param applied the files of the configuration that was last applied */
    public TemplateSources(Plan plan, TemplateFormat format, Supplier<Stream<String>> applied) {
        this.applied = applied;
        this.plan = plan;
        this.format = format;
        objects = plan.actions().stream()
                .filter(it -> it.managed() && isObject(it.type()))
                .toList();
    }

    public static boolean isObject(String type) {
        return OBJECTS.contains(type);
    }

    /** Whether the verdict may need the values of this object even if it does not change. */
    public static boolean hasDigestKey(Value object) {
        return DIGEST.matcher(Nodes.text(object.bare(), "key")).find();
    }

    /** The provider reads the deployed template back into the body, also if it came from a URL. */
    Value deployed(Value stack) {
        Value body = stack.at(BODY).getFirst();
        return body.isEmpty()
                ? uploaded(stack, PlannedAction::before)
                : originals.computeIfAbsent(body, any -> original(stack, body));
    }

    /** CloudFormation returns a question mark for each character outside ASCII. The template that was applied has the real ones. */
    private Value original(Value stack, Value body) {
        Optional<Value> returned =
                body.plain().filter(text -> text.contains("?")).flatMap(any -> parse(body));
        if (returned.isEmpty()) {
            return body;
        }
        Stream<String> recorded = Stream.concat(
                        Stream.of(uploaded(stack, it -> it.effect() == Effect.NOOP ? it.after() : it.before())),
                        plan.drift().stream().map(it -> Nodes.get(it.before(), BODY)))
                .flatMap(it -> it.plain().stream());
        Map<Value, String> candidates = new HashMap<>();
        Stream.concat(recorded, applied.get())
                .filter(text -> text.contains("Resources"))
                .sorted()
                .forEach(text -> format.parse(text)
                        .filter(it -> !it.equals(returned.get()) && inAscii(it).equals(inAscii(returned.get())))
                        .ifPresent(it -> candidates.putIfAbsent(it, text)));
        return candidates.size() == 1 && body.equals(inAscii(body))
                ? new Value.Text(candidates.values().iterator().next())
                : body;
    }

    private static Value inAscii(Value node) {
        return node instanceof Value.Text(var text)
                ? new Value.Text(text.replaceAll("\\P{ASCII}", "?"))
                : Nodes.map(node, TemplateSources::inAscii);
    }

    /** The new template; empty if its URL may serve another text when CloudFormation reads it. */
    Value planned(PlannedAction stack) {
        return Nodes.get(stack.after().bare(), URL).isEmpty()
                        || objects.stream()
                                .filter(object -> isTemplateOf(stack.after(), object.after()))
                                .anyMatch(object -> isReadyFor(stack, object))
                ? configured(stack.after())
                : Value.nothing();
    }

    private boolean isReadyFor(PlannedAction stack, PlannedAction object) {
        return (isTemplateOf(stack.after(), object.before()) || waitsFor(stack, object))
                && objects.stream()
                        .noneMatch(other -> mayOverwrite(
                                other.before().bare(), object.after().bare()));
    }

    /** A reference makes the engine upload the object before it updates the stack. */
    private boolean waitsFor(PlannedAction stack, PlannedAction object) {
        return Address.moduleInstance(stack.address()).equals(Address.moduleInstance(object.address()))
                && !plan.attributesOf(Address.configured(object.address()), stack, URL)
                        .isEmpty();
    }

    /** The provider prefers the URL, and the plan then repeats the old body. */
    private Value configured(Value stack) {
        return Nodes.get(stack.bare(), URL).isEmpty()
                ? stack.at(BODY).getFirst()
                : uploaded(stack, PlannedAction::after);
    }

    Optional<Value> parse(Value text) {
        return text.bare().plain().flatMap(it -> parsed.computeIfAbsent(it, format::parse));
    }

    /** The deployed and the planned template, as far as they can be parsed. */
    List<Value> documents(PlannedAction stack) {
        return Stream.of(deployed(stack.before()), configured(stack.after()))
                .flatMap(text -> parse(text).stream())
                .toList();
    }

    private Value uploaded(Value stack, Function<PlannedAction, Value> side) {
        return objects.stream()
                .map(side)
                .filter(object -> isTemplateOf(stack, object))
                .findFirst()
                .filter(object ->
                        objects.stream().map(side).noneMatch(other -> mayOverwrite(other.bare(), object.bare())))
                .map(object -> object.at("content").getFirst())
                .orElse(Value.nothing());
    }

    private static boolean isTemplateOf(Value stack, Value marked) {
        Value object = marked.bare();
        Matcher url = S3_URL.matcher(Nodes.text(stack.bare(), URL));
        String key = Nodes.text(object, "key");
        return url.matches()
                && (url.group(1) == null ? url.group(2) : url.group(1) + "/" + url.group(2))
                        .equals(Nodes.text(object, "bucket") + "/" + key)
                // The provider cleans such keys, and would upload to another place than the URL names.
                && !("/" + key).contains("//")
                && !key.contains("./")
                && Stream.of("source", "content_base64")
                        .allMatch(name -> Nodes.get(object, name).isEmpty())
                && key.contains(digest(object));
    }

    private static String digest(Value object) {
        return Sha256.of(Nodes.text(object, "content").getBytes(StandardCharsets.UTF_8))
                .hex();
    }

    /** Buckets are not compared, because an access point gives one a second name. */
    private static boolean mayOverwrite(Value other, Value object) {
        return !Nodes.get(other, "content").equals(Nodes.get(object, "content"))
                && (Nodes.get(other, "key") instanceof Value.Unknown
                        || (hasDigestKey(other) && Nodes.text(other, "key").contains(digest(object))));
    }

    /** Whether an action only uploads this stack's new template, deletes its old one, or both. */
    public static boolean uploadsFor(PlannedAction stack, PlannedAction object) {
        return isObject(object.type())
                && object.managed()
                && !object.importing()
                && !(object.before().isEmpty() && object.after().isEmpty())
                && (object.before().isEmpty()
                        || isTemplateOf(stack.before(), object.before())
                        // After an import or a failed apply, the stack has never used the old object.
                        || (!object.after().isEmpty()
                                && Nodes.text(object.before(), "key").contains(digest(object.before()))))
                && (object.after().isEmpty() || isTemplateOf(stack.after(), object.after()));
    }

    /** The upload without the text, which the review shows resource by resource. */
    public static PlannedAction withoutText(PlannedAction object) {
        return object.of(Nodes.without(object.before(), "content"), Nodes.without(object.after(), "content"));
    }
}
