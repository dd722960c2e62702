package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says who must still sign a set of settings, judged by the roster among them. */
public final class MissingSignatures {
    private MissingSignatures() {}

    /**
     * One line for each distinct shortfall; empty if everything is signed. A roster after version 1 is not judged, because its
     * signatures count under the previous one.
     */
    public static List<String> of(List<HasMetadata> objects, Roster roster) {
        CanonicalSettings texts = new CanonicalSettings();
        Map<String, List<SettingsDocument>> byReason = new LinkedHashMap<>();
        for (HasMetadata object : objects) {
            SettingsDocument document = texts.document(object);
            if (object instanceof ApproverRoster && roster.version() > 1) {
                continue;
            }
            Standing standing = object instanceof ApproverRoster
                    ? SignaturePolicy.firstRoster(document, roster, document.fingerprint())
                    : SignaturePolicy.settings(document, Optional.empty(), roster);
            if (standing instanceof Standing.NotInForce(var reasons)) {
                String reason = object instanceof ApproverRoster
                        ? reasons.getFirst().replace("by any of", "by each of")
                        : reasons.getFirst();
                byReason.computeIfAbsent(
                                reason.replaceFirst("by (any|each) of (?=[^,]+$)", "by "), any -> new ArrayList<>())
                        .add(document);
            }
        }
        return byReason.entrySet().stream()
                .map(group -> named(group.getValue()) + ": " + group.getKey())
                .toList();
    }

    private static String named(List<SettingsDocument> documents) {
        SettingsDocument.Id first = documents.getFirst().id();
        return first.kind() + " " + first.name()
                + (documents.size() == 1 ? "" : " and " + (documents.size() - 1) + " more");
    }
}
