package dev.holdpoint.testing;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.settings.StackDocuments;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Appends applied changes to a ledger much faster than an attestor could: signed votes, the order, the pod and the end, one
 * commit each, with checkpoints. The result passes {@code holdpoint verify}.
 *
 * <p>The commits and states of these changes do not exist, so use stacks that nothing else uses. The entries are a microsecond
 * apart, from the time of the ledger's last entry on. Changes that were created before that time count as ended afterwards, except {@link #withOpen}.
 */
public final class LargeLedger {

    /** A checkpoint carries the last hour, which has about so many entries in a busy installation. */
    private static final int RECENT = 24;

    private final SshSigner attestor;
    private final Map<String, ? extends SshSigner> approvers;
    private final List<Proven> unwritten = new ArrayList<>();
    private final Map<String, Sha256> settings = new HashMap<>();
    private final Set<String> open = new HashSet<>();
    private History history;
    private Instant time;

    /**
     * @param history the ledger as it is, with the settings of the stacks
     * @param approvers by name on the roster; enough for tier normal
     */
    public LargeLedger(History history, SshSigner attestor, Map<String, ? extends SshSigner> approvers) {
        this.history = history.compacted();
        this.attestor = attestor;
        this.approvers = new TreeMap<>(approvers);
        this.time = history.entries().getLast().time();
    }

    /** Lists this change as open in every checkpoint. */
    public LargeLedger withOpen(String uid) {
        open.add(uid);
        return this;
    }

    /**
     * Appends at least so many entries to the branch in a repository or clone, and returns the history.
     *
     * @param stacks take turns
     * @param checkpoints false for the ledger of a release without them
     */
    public History append(Path repository, List<String> stacks, int entries, boolean checkpoints) {
        long end = history.number() + entries;
        for (int turn = 0; history.number() < end; turn++) {
            apply(stacks.get(turn % stacks.size()));
            if (checkpoints && Checkpoint.isDue(history)) {
                String commit = write(repository);
                add(Checkpoint.after(
                        history,
                        commit,
                        new CheckpointNeeds(
                                time.minus(RECENT, ChronoUnit.MICROS), open, Set.of(), Set.of(), Set.of())));
            }
        }
        write(repository);
        return history;
    }

    private void apply(String stack) {
        long order = history.lastOrder(stack) + 1;
        String name = stack + "-" + order;
        String uid = UUID.nameUUIDFromBytes(bytes(name)).toString();
        String commit = digest(name).hex().substring(0, 40);
        byte[] review = bytes("# " + name + "\n" + "Updates one resource.\n".repeat(100));
        Sha256 signed = settings.computeIfAbsent(
                stack,
                any -> StackDocuments.recorded(history.proven(), stack)
                        .orElseThrow()
                        .digest());
        ApprovalStatement template = new ApprovalStatement(
                new ApprovalStatement.Subject(
                        "agents", name, uid, "https://git.shop.example/infra.git", "refs/heads/main", commit),
                1,
                Tier.NORMAL,
                new ApprovalStatement.Pins(
                        digest("plan " + name), Sha256.of(review), digest("inputs " + name), signed, history.head()),
                new ApprovalStatement.State.At(stack, order),
                new ApprovalStatement.Actions(0, 1, 0, 0, 0),
                time.plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS),
                0);
        VoteContext poll = new VoteContext(template, commit, stack, new Origin(Shop.AGENT, Set.of()));
        approvers.forEach((person, key) ->
                add(new VoteRecorded(poll, person, Decision.APPROVE, key.key().fingerprint(), tag(poll, person, key))));
        PlanApproved.Place place = new PlanApproved.Place(stack, order);
        add(new PlanApproved(
                template,
                commit,
                place,
                new PlanApproved.Tally(
                        new Quorum(approvers.size(), approvers.size(), false), List.copyOf(approvers.keySet())),
                Enclosed.of(review)));
        add(new PodIntended(place, uid));
        add(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/" + name, uid, 1),
                Optional.of(new ChangeEnded.Order(place, template.pins().plan())),
                Optional.of(new ChangeEnded.StateMove(stack, order, order + 1)),
                Optional.of(commit),
                "1 changed"));
    }

    private static SignedTag tag(VoteContext poll, String person, SshSigner key) {
        String ref = poll.template().tagPrefix() + person + "/1";
        String text = "object " + poll.previewCommit() + "\ntype commit\ntag " + ref.substring("refs/tags/".length())
                + "\ntagger " + person + " <" + person + "@shop.example> 0 +0000\n\n"
                + new String(poll.template().render(), StandardCharsets.US_ASCII)
                        .replace("Decision:", "Decision: approve");
        return new SignedTag(ref, bytes(text + key.sign(bytes(text), "git")));
    }

    private void add(Fact fact) {
        time = time.plus(1, ChronoUnit.MICROS);
        history = Chain.expecting(history, time, List.of(fact));
        unwritten.add(new Proven(history.proven().getLast().entry(), fact));
    }

    /** Signs and commits the new entries, and returns the branch's commit. */
    private String write(Path repository) {
        List<SignedEntry> signed = unwritten.parallelStream()
                .map(it -> LedgerFolder.entry(
                        it.entry(),
                        attestor.sign(it.entry().bytes(), SignedEntry.NAMESPACE),
                        it.fact().attachments()))
                .toList();
        unwritten.clear();
        ByteArrayOutputStream script = new ByteArrayOutputStream();
        script.writeBytes(bytes("reset " + RefNames.LEDGER + "\nfrom " + RefNames.LEDGER + "^0\n"));
        for (SignedEntry entry : signed) {
            script.writeBytes(
                    bytes("commit " + RefNames.LEDGER + "\ncommitter Holdpoint attestor <attestor@holdpoint.invalid> "
                            + time.getEpochSecond() + " +0000\n"));
            data(script, bytes("Record " + entry.file() + "\n"));
            Map<String, byte[]> files = LedgerFolder.files(entry);
            if (entry.file().equals(LedgerFolder.CHECKPOINT)) {
                script.writeBytes(bytes("deleteall\n"));
                files.put(LedgerFolder.README, bytes(LedgerFolder.README_TEXT));
            }
            files.forEach((path, content) -> {
                script.writeBytes(bytes("M 100644 inline " + path + "\n"));
                data(script, content);
            });
        }
        Processes.must(repository, script.toByteArray(), "git", "fast-import", "--quiet");
        return Processes.must(repository, "git", "rev-parse", RefNames.LEDGER).strip();
    }

    private static void data(ByteArrayOutputStream script, byte[] content) {
        script.writeBytes(bytes("data " + content.length + "\n"));
        script.writeBytes(content);
        script.write('\n');
    }

    private static Sha256 digest(String text) {
        return Sha256.of(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
