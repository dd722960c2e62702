package dev.holdpoint.git.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader that starts at a checkpoint refuses what a reader of the whole ledger refuses. */
class LedgerCheckpointsTest {

    private final MemoryRemote remote = new MemoryRemote();
    private Shop shop;
    private GitLedger attestor;
    private Instant now = Shop.NOW;
    private int ended;

    @BeforeEach
    void found(@TempDir Path folder) {
        shop = new Shop(folder);
        attestor = new GitLedger(remote.open(), shop.root(), shop.key("attestor"));
        shop.founding().forEach(this::append);
    }

    private History append(Fact fact) {
        return attestor.append(attestor.read(Optional.empty()), Ledger.Draft.of(now, fact))
                .orElseThrow();
    }

    private Fact end() {
        return new ChangeEnded(
                ChangeEnded.End.WITHDRAWN,
                new ChangeEnded.Subject("agents/change", "uid-" + ++ended, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    private History checkpoint() {
        append(end());
        now = now.plusSeconds(1);
        return attestor.checkpoint(now, CheckpointNeeds.since(now)).orElseThrow();
    }

    private LedgerReader reader() {
        return reader("attestor");
    }

    private LedgerReader reader(String key) {
        return new GitLedgerReader(
                remote.open(), shop.root(), Optional.of(shop.key(key).key()));
    }

    private String tip() {
        return remote.refs.get(RefNames.LEDGER);
    }

    private SortedMap<String, TreeEntry> tree(String commit) {
        return new TreeMap<>(remote.commits.get(commit).tree());
    }

    private void push(SortedMap<String, TreeEntry> tree) {
        remote.refs.put(RefNames.LEDGER, remote.put(List.of(tip()), tree));
    }

    /** Replaces the branch's files with a checkpoint of this history, whatever the branch has. */
    private History forge(History history, String key) {
        Checkpoint checkpoint = Checkpoint.after(history, tip(), CheckpointNeeds.since(now));
        return push(new TreeMap<>(), history, checkpoint, key);
    }

    private History push(SortedMap<String, TreeEntry> tree, History history, Fact fact, String key) {
        Entry entry = history.next(now, fact.kind(), fact.fields(), fact.attachments());
        LedgerFolder.files(LedgerFolder.entry(
                        entry, shop.key(key).sign(entry.bytes(), SignedEntry.NAMESPACE), fact.attachments()))
                .forEach((path, bytes) -> tree.put(path, new TreeEntry(path, TreeEntry.REGULAR, bytes)));
        push(tree);
        return Chain.expecting(history, now, List.of(fact));
    }

    private static void refuses(LedgerReader reader, Optional<Sha256> known, String why) {
        assertThatThrownBy(() -> reader.read(known)).isInstanceOf(Stalled.class).hasMessageContaining(why);
    }

    @Test
    void a_new_reader_needs_no_commit_but_the_newest() {
        checkpoint();
        checkpoint();
        History written = append(shop.vote("ada", "reject", 1));
        remote.commits.keySet().retainAll(Set.of(tip()));

        assertThat(reader().read(Optional.of(written.head())).entries()).isEqualTo(written.entries());
        assertThat(tree(tip()).keySet()).allMatch(path -> !path.startsWith("entries/") || path.contains("-vote"));
    }

    @Test
    void readers_that_were_away_verify_every_entry_between() {
        LedgerReader role = reader();
        role.read(Optional.empty());
        append(end());
        checkpoint();
        checkpoint();
        History written = append(end());

        assertThat(role.read(Optional.empty()).entries()).isEqualTo(written.entries());
        List<Entry> all = new GitLedgerReader(remote.open(), shop.root())
                .read(Optional.empty())
                .entries();
        assertThat(all).hasSize((int) written.number());
        assertThat(reader().newestFirst()).containsExactlyElementsOf(all.reversed());
    }

    @Test
    void a_rollback_to_an_earlier_checkpoint_is_refused() {
        checkpoint();
        String earlier = tip();
        append(shop.vote("ada", "reject", 1));
        Optional<Sha256> rejected = Optional.of(attestor.read(Optional.empty()).head());
        checkpoint();
        LedgerReader running = reader();
        running.read(rejected);

        push(tree(earlier));
        refuses(running, Optional.empty(), "is invalid");
        refuses(reader(), rejected, "rolled back");
        remote.refs.put(RefNames.LEDGER, earlier);
        refuses(running, Optional.empty(), "rewritten");
        refuses(reader(), rejected, "rolled back");
    }

    @Test
    void a_rollback_is_not_hidden_by_later_checkpoints() {
        String earlier = tip();
        Optional<Sha256> rejected =
                Optional.of(append(shop.vote("ada", "reject", 1)).head());
        remote.refs.put(RefNames.LEDGER, earlier);
        attestor = new GitLedger(remote.open(), shop.root(), shop.key("attestor"));
        checkpoint();
        checkpoint();

        refuses(reader(), rejected, "rolled back");
    }

    @Test
    void the_old_head_of_a_restored_cluster_is_found_by_its_hash_links() {
        Sha256 old = append(end()).head();
        checkpoint();
        checkpoint();
        History newest = checkpoint();

        assertThat(newest.contains(old)).isFalse();
        assertThat(reader().read(Optional.of(old)).head()).isEqualTo(newest.head());
    }

    @Test
    void a_missing_or_altered_archive_proves_no_head() {
        Optional<Sha256> old = Optional.of(append(end()).head());
        checkpoint();
        String archive = remote.commits.get(tip()).parents().getFirst();

        remote.commits.get(archive).tree().keySet().removeIf(path -> path.startsWith("entries/00000006"));
        refuses(reader(), old, "does not have the entries before it");
        remote.commits.remove(archive);
        refuses(reader(), old, "is missing");
    }

    @Test
    void a_checkpoint_that_another_key_signed_is_refused() {
        forge(attestor.read(Optional.empty()), "ada");

        refuses(reader(), Optional.empty(), "the attestor did not sign it");
        refuses(reader("ada"), Optional.empty(), "the attestor did not sign it");
    }

    @Test
    void every_file_of_a_checkpoint_is_covered_by_its_signature() {
        checkpoint();
        SortedMap<String, TreeEntry> honest = tree(tip());
        for (String path : List.of("checkpoint.txt", "checkpoint/carried-1.txt", "checkpoint/needs-1.txt")) {
            SortedMap<String, TreeEntry> altered = new TreeMap<>(honest);
            String text = new String(honest.get(path).content(), StandardCharsets.UTF_8);
            String other = text.isEmpty() ? "open uid-1\n" : text.replaceFirst("Time: 2026", "Time: 2027");
            altered.put(path, new TreeEntry(path, TreeEntry.REGULAR, other.getBytes(StandardCharsets.UTF_8)));
            push(altered);

            refuses(reader(), Optional.empty(), "is invalid at checkpoint.txt");
        }
    }

    @Test
    void the_settings_in_a_checkpoint_are_verified_from_the_pinned_roster() {
        History unsigned = Chain.expecting(
                attestor.read(Optional.empty()), now, List.of(shop.settings(shop.repository(2, "ada"), "ada")));
        forge(unsigned, "ada");
        refuses(reader("ada"), Optional.empty(), "00000005-settings.txt");

        forge(
                attestor.read(
                        new Refs(new TreeMap<>(Map.of(
                                RefNames.LEDGER,
                                remote.commits.get(tip()).parents().getFirst()))),
                        Optional.empty()),
                "attestor");
        assertThat(reader().read(Optional.empty()).checkpoint()).isEqualTo(5);
        refuses(
                new GitLedgerReader(
                        remote.open(),
                        Sha256.of(new byte[0]),
                        Optional.of(shop.key("attestor").key())),
                Optional.empty(),
                "00000001-settings.txt");
    }

    @Test
    void a_checkpoint_by_a_retired_key_is_not_believed_without_a_replay() {
        History before = attestor.read(Optional.empty());
        append(shop.vote("ada", "reject", 1));
        Fact rotation = shop.settings(shop.repository(2, "ben"), "ada", "ben");
        History forged = forge(Chain.expecting(before, now, List.of(end())), "attestor");
        refuses(reader("ben"), Optional.empty(), "does not follow the entry before it");

        push(tree(tip()), forged, rotation, "attestor");
        refuses(reader("ben"), Optional.empty(), "does not follow the entry before it");
    }

    @Test
    void after_a_rotation_the_new_key_vouches_for_the_checkpoint() {
        checkpoint();
        attestor = new GitLedger(remote.open(), shop.root(), shop.key("ben"));
        append(shop.settings(shop.repository(2, "ben"), "ada", "ben"));
        History written = append(end());
        remote.commits.keySet().retainAll(Set.of(tip()));

        assertThat(reader("ben").read(Optional.empty()).head()).isEqualTo(written.head());
    }
}
