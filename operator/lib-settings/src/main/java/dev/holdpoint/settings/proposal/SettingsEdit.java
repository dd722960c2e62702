package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The valid next version of one document.
 *
 * @param before the version in force; empty for a new document
 * @param signers the people whose signatures count
 * @param missing who must still sign
 */
public record SettingsEdit(
        Optional<HasMetadata> before, HasMetadata after, Set<String> signers, Optional<String> missing) {
    static SettingsEdit of(SettingsSet inForce, HasMetadata after) {
        CanonicalSettings texts = new CanonicalSettings();
        Optional<HasMetadata> before = inForce.counterpart(after);
        SettingsDocument document = texts.document(after);
        Roster roster = inForce.roster();
        Standing standing = after instanceof ApproverRoster next
                        && RosterKeys.leavesQuorumUntouched(
                                roster, texts.roster(next).orThrow())
                ? SignaturePolicy.nextRoster(
                        document, texts.roster(next).orThrow(), texts.document(inForce.people()), roster)
                : SignaturePolicy.settings(document, before.map(texts::document), roster);
        return new SettingsEdit(
                before,
                after,
                SignaturePolicy.signers(document, roster),
                standing instanceof Standing.NotInForce(var reasons)
                        ? Optional.of(reasons.getFirst().replaceFirst("by any of (?=[^,]+$)", "by "))
                        : Optional.empty());
    }

    public SettingsDocument document() {
        return new CanonicalSettings().document(after);
    }

    public String name() {
        return after.getMetadata().getName();
    }

    /** The lifts that this version of a guard adds or alters. */
    public List<GuardLift> newLifts() {
        if (!(after instanceof DeletionGuard guard)) {
            return List.of();
        }
        List<JsonNode> old = was("lifts").valueStream().toList();
        JsonNode now = is("lifts");
        return IntStream.range(0, now.size())
                .filter(i -> !old.contains(now.get(i)))
                .mapToObj(i -> guard.getSpec().lifts.get(i))
                .toList();
    }

    /** A field of the version in force, by a path with slashes. */
    public JsonNode was(String field) {
        return before.map(it -> CanonicalSettings.fields(it).at("/" + field)).orElse(MissingNode.getInstance());
    }

    /** The same of the next version. */
    public JsonNode is(String field) {
        return CanonicalSettings.fields(after).at("/" + field);
    }

    public boolean changes(String field) {
        return !was(field).equals(is(field));
    }
}
