package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.CrdSchema;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why a document cannot follow the settings in force, regardless of its signatures. */
final class EditValidation {
    private EditValidation() {}

    /** Checks the document alone. */
    static Optional<String> problem(SettingsSet inForce, HasMetadata object) {
        if (object instanceof ChangeRepository) {
            return Optional.of("only `holdpoint install` changes a repository and its keys; leave it out");
        }
        if (!object.getMetadata().getName().matches("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?")) {
            return Optional.of("its name must have at most 63 lower-case letters, digits, hyphens and dots");
        }
        CrdSchema schema = CrdSchema.of(object.getKind());
        JsonNode spec = CanonicalSettings.fields(object)
                .set(
                        "signatures",
                        JsonNodeFactory.instance
                                .arrayNode()
                                .addAll(new CanonicalSettings()
                                        .document(object).signatures().stream()
                                                .map(TextNode::valueOf)
                                                .toList()));
        return schema.missing(spec)
                .or(() -> schema.problem(spec))
                .or(() -> version(inForce, object))
                .or(() -> content(inForce, object));
    }

    private static Optional<String> version(SettingsSet inForce, HasMetadata object) {
        long current = inForce.counterpart(object).map(SettingsSet::version).orElse(0L);
        long version = SettingsSet.version(object);
        if (version == current + 1) {
            return Optional.empty();
        }
        return Optional.of(
                version > current
                        ? "its next version is " + (current + 1) + ", not " + version
                        : "version " + current + " is in force, so this version " + version
                                + " cannot follow; draft the edit again from the settings in force");
    }

    private static Optional<String> content(SettingsSet inForce, HasMetadata object) {
        String name = object.getMetadata().getName();
        return switch (object) {
            case ApproverRoster roster
            when inForce.counterpart(roster).isEmpty() ->
                Optional.of("an installation has one roster; name it "
                        + inForce.people().getMetadata().getName());
            case ApproverRoster roster ->
                switch (new CanonicalSettings().roster(roster)) {
                    case Parsed.Bad<Roster>(var why) -> Optional.of(why);
                    case Parsed.Ok<Roster>(var next) ->
                        RosterKeys.areTooFew(next)
                                ? Optional.of(
                                        "too few settings signers with a key would be left to ever change the roster again; add another signer first")
                                : Optional.empty();
                };
            case ChangePolicy policy -> Calendars.problem(policy.getSpec());
            case DeletionGuard guard ->
                inForce.find(DeletionGuard.class, name)
                        .filter(old -> !old.getSpec().stack.equals(guard.getSpec().stack))
                        .map(old -> "a guard's stack cannot be changed; add a guard with another name");
            case InfrastructureStack stack ->
                Optional.of(inForce.repository().getMetadata().getName())
                        .filter(own -> !own.equals(stack.getSpec().repository))
                        .map(own -> "this folder is for stacks with `repository: " + own + "`");
            default -> Optional.empty();
        };
    }

    /** Checks what the document names, in the settings that would then be in force. */
    static Optional<String> reference(SettingsSet after, HasMetadata object) {
        return switch (object) {
            case DeletionGuard guard
            when after.find(InfrastructureStack.class, guard.getSpec().stack).isEmpty() ->
                Optional.of("it needs the stack " + guard.getSpec().stack);
            case InfrastructureStack stack ->
                stack.getSpec().policies.stream()
                        .filter(name -> after.find(ChangePolicy.class, name).isEmpty())
                        .findFirst()
                        .map(name -> "it needs the policy " + name)
                        .or(() -> Stream.ofNullable(stack.getSpec().requiredGuards)
                                .flatMap(List::stream)
                                .filter(name -> after.find(DeletionGuard.class, name)
                                        .filter(it -> it.getSpec()
                                                .stack
                                                .equals(stack.getMetadata().getName()))
                                        .isEmpty())
                                .findFirst()
                                .map(name -> "it needs its guard " + name))
                        .or(() -> after.all(InfrastructureStack.class).stream()
                                .filter(other -> !stack.getSpec().active()
                                        && other.getSpec().active()
                                        && other.getSpec().staging != null
                                        && stack.getMetadata().getName().equals(other.getSpec().staging.stack))
                                .findFirst()
                                .map(other -> "the stack " + other.getMetadata().getName()
                                        + " would wait for it for ever; first remove that stack's `staging`"));
            default -> Optional.empty();
        };
    }
}
