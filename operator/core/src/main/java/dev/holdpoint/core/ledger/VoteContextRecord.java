package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts a {@link VoteContext} to and from the fields and attachments of a vote's or review's ledger entry. */
final class VoteContextRecord {
    private static final String REVISION = "Revision-SHA256";
    private static final String PULL_REQUEST = "Of-Pull-Request";
    private static final String RESOURCES = "resources.txt";
    private static final String EDIT = "edit.txt";

    private VoteContextRecord() {}

    static VoteContext read(FactReader in) {
        String[] lines = new String(in.attachment(VoteRecorded.ORIGIN), StandardCharsets.UTF_8).split("\n", -1);
        Set<String> emails = new HashSet<>(List.of(lines).subList(1, Math.max(1, lines.length - 1)));
        return new VoteContext(
                in.template(VoteRecorded.TEMPLATE),
                in.text("Preview-Commit"),
                in.text("Stack"),
                new Origin(lines[0], emails),
                readBasis(in),
                in.optional(REVISION)
                        .map(any -> new RoundScope(
                                in.digest(REVISION),
                                in.optional(PULL_REQUEST).map(number -> in.number(PULL_REQUEST)),
                                in.small("Required"),
                                in.optionalAttachment(RESOURCES)
                                        .map(PlannedResources::parse)
                                        .orElse(PlannedResources.NONE),
                                in.optionalAttachment(EDIT)
                                        .map(RejectedEdit::parse)
                                        .orElse(RejectedEdit.NONE))),
                in.optional("Edits-SHA256")
                        .map(any -> new RoundContent(
                                in.digest("Edits-SHA256"), in.digest("Shown-SHA256"), in.small("Required"))));
    }

    static Optional<RoundBasis> readBasis(FactReader in) {
        return in.optional("Base-Commit")
                .map(base -> new RoundBasis(
                        Instant.parse(in.text("Planned")),
                        base,
                        in.optional("Source-Commit"),
                        in.digest("Base-Tree-SHA256"),
                        in.digest("Tree-SHA256"),
                        in.digest("Findings-SHA256")));
    }

    static void addFields(RoundBasis basis, Map<String, String> fields) {
        fields.put("Planned", basis.planned().toString());
        fields.put("Base-Commit", basis.baseCommit());
        basis.sourceCommit().ifPresent(commit -> fields.put("Source-Commit", commit));
        fields.put("Base-Tree-SHA256", basis.baseTree().hex());
        fields.put("Tree-SHA256", basis.tree().hex());
        fields.put("Findings-SHA256", basis.findings().hex());
    }

    /** A new map, for the caller to add to. */
    static Map<String, String> fields(VoteContext poll) {
        Map<String, String> fields = new TreeMap<>(VoteRecorded.subject(poll.template()));
        fields.put("Stack", poll.stack());
        fields.put("Preview-Commit", poll.previewCommit());
        fields.put("Plan-SHA256", poll.template().pins().plan().hex());
        poll.basis().ifPresent(basis -> addFields(basis, fields));
        poll.scope().ifPresent(scope -> {
            fields.put(REVISION, scope.revision().hex());
            scope.pullRequest().ifPresent(number -> fields.put(PULL_REQUEST, number.toString()));
            fields.put("Required", Integer.toString(scope.required()));
        });
        poll.content().ifPresent(content -> {
            fields.put("Edits-SHA256", content.edits().hex());
            fields.put("Shown-SHA256", content.effects().hex());
            fields.put("Required", Integer.toString(content.required()));
        });
        return fields;
    }

    /** A new map, for the caller to add to. */
    static Map<String, byte[]> attachments(VoteContext poll) {
        StringBuilder origin = new StringBuilder(poll.origin().requester()).append('\n');
        new TreeSet<>(poll.origin().emails())
                .forEach(email -> origin.append(email).append('\n'));
        Map<String, byte[]> files = new TreeMap<>();
        files.put(VoteRecorded.TEMPLATE, poll.template().render());
        files.put(VoteRecorded.ORIGIN, origin.toString().getBytes(StandardCharsets.UTF_8));
        poll.scope()
                .map(RoundScope::resources)
                .filter(it -> !it.equals(PlannedResources.NONE))
                .ifPresent(it -> files.put(RESOURCES, it.render()));
        poll.scope()
                .map(RoundScope::edit)
                .filter(it -> !it.equals(RejectedEdit.NONE))
                .ifPresent(it -> files.put(EDIT, it.render()));
        return files;
    }
}
