package dev.holdpoint.core.ledger;

import dev.holdpoint.core.change.Tree;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Repeats the earlier entries that later decisions need, so that a reader can start here. {@link Compaction} selects them.
 *
 * @param archive the commit of the ledger's branch that has the files of the previous checkpoint and of the entries since
 * @param horizon see {@link CheckpointNeeds}
 * @param contents empty once a history has taken them in
 */
public record Checkpoint(String archive, Instant horizon, Optional<Contents> contents) implements Fact {

    private static final int INTERVAL = 128;
    private static final String ARCHIVE = "Archive-Commit";
    private static final String NEEDS = "needs";
    private static final String CARRIED = "carried";

    /** @param files the attachments that have the needs and the carried entries */
    public record Contents(CheckpointNeeds needs, List<Proven> carried, Map<String, byte[]> files) {}

    /** @throws IllegalArgumentException if the archive is not a commit id */
    public Checkpoint {
        FactReader.demand(isCommit(archive), "its field " + ARCHIVE + " is not a commit id");
    }

    private static boolean isCommit(String text) {
        return text.matches("[0-9a-f]{40}");
    }

    /** Whether enough entries have come since the last checkpoint. Large checkpoints are rarer, so that they do not fill the repository. */
    public static boolean isDue(History history) {
        long since = history.number() - history.checkpoint();
        return since >= Math.max(INTERVAL, (history.compacted().proven().size() - since) / 8);
    }

    /** The checkpoint that follows a history, whose newest entry is in this commit. */
    public static Checkpoint after(History history, String commit, CheckpointNeeds needs) {
        List<Proven> carried = Compaction.carried(history, needs);
        Map<String, byte[]> files = new TreeMap<>();
        split(NEEDS, needs.render(), files);
        split(CARRIED, CarriedEntries.render(carried), files);
        return new Checkpoint(commit, needs.horizon(), Optional.of(new Contents(needs, carried, files)));
    }

    /** The commit with the entries before a checkpoint; empty for any other entry. */
    public static Optional<String> archiveOf(Entry entry) {
        return Optional.of(entry.field(ARCHIVE))
                .filter(commit -> entry.kind() == EntryKind.CHECKPOINT && isCommit(commit));
    }

    static Checkpoint read(FactReader in) {
        Instant horizon = Instant.parse(in.text("Horizon"));
        Optional<Contents> contents = in.optionalAttachment(part(NEEDS, 1)).map(any -> {
            Map<String, byte[]> files = new TreeMap<>();
            CheckpointNeeds needs = CheckpointNeeds.parse(horizon, join(NEEDS, in, files));
            return new Contents(needs, CarriedEntries.parse(join(CARRIED, in, files)), files);
        });
        return new Checkpoint(in.text(ARCHIVE), horizon, contents);
    }

    /** No reader takes a file of more than {@link Tree#MAX_FILE} bytes. */
    private static void split(String name, byte[] bytes, Map<String, byte[]> files) {
        for (int i = 0; i <= bytes.length / Tree.MAX_FILE; i++) {
            files.put(
                    part(name, i + 1),
                    Arrays.copyOfRange(bytes, i * Tree.MAX_FILE, Math.min(bytes.length, (i + 1) * Tree.MAX_FILE)));
        }
    }

    private static byte[] join(String name, FactReader in, Map<String, byte[]> files) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        for (int i = 1; in.optionalAttachment(part(name, i)).isPresent(); i++) {
            byte[] bytes = in.attachment(part(name, i));
            files.put(part(name, i), bytes);
            whole.writeBytes(bytes);
        }
        return whole.toByteArray();
    }

    private static String part(String name, int number) {
        return name + "-" + number + ".txt";
    }

    @Override
    public EntryKind kind() {
        return EntryKind.CHECKPOINT;
    }

    @Override
    public Map<String, String> fields() {
        return Map.of(ARCHIVE, archive, "Horizon", horizon.toString());
    }

    @Override
    public Map<String, byte[]> attachments() {
        return contents.map(Contents::files).orElse(Map.of());
    }

    @Override
    public Fact remembered() {
        return new Checkpoint(archive, horizon, Optional.empty());
    }
}
