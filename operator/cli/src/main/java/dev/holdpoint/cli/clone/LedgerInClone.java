package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.settings.audit.LedgerProof;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The whole ledger in a clone. The entries before a checkpoint are in the commit that it names.
 *
 * @param newest the commit of the ledger's branch
 */
public record LedgerInClone(Clone local, String newest) {
    /**
     * Replays every entry and recomputes every checkpoint.
     *
     * @param head noted elsewhere; it must be in the chain
     */
    public LedgerProof.Result prove(LedgerProof proof, Optional<Sha256> head) throws Clone.Odd {
        LedgerProof.Result.Sound proven = LedgerProof.nothing();
        for (String commit : commits()) {
            LedgerProof.Result next = switch (LedgerFolder.read(local.files(commit))) {
                case LedgerFolder.Reading.Broken(var file, var why) -> new LedgerProof.Result.Broken(file, why);
                case LedgerFolder.Reading.Entries(var entries) -> proof.further(proven, entries);
            };
            switch (next) {
                case LedgerProof.Result.Broken(var file, var why) -> {
                    return new LedgerProof.Result.Broken(commit.equals(newest) ? file : commit + ":" + file, why);
                }
                case LedgerProof.Result.Sound sound -> proven = sound;
            }
        }
        if (head.isPresent() && !proven.history().contains(head.get())) {
            Chain.Result.Broken cut = Chain.lacks(head.get());
            return new LedgerProof.Result.Broken(
                    cut.file(),
                    cut.why()
                            + proven.history().gaps().stream()
                                    .map(gap -> "; " + gap.words())
                                    .collect(Collectors.joining()));
        }
        return new LedgerProof.Result.Sound(proven.history(), proven.settings(), proven.early(), head.isPresent());
    }

    /** The commits that together have all entries, oldest first. */
    private List<String> commits() throws Clone.Odd {
        List<String> commits = new ArrayList<>();
        Optional<String> next = Optional.of(newest);
        while (next.isPresent()) {
            commits.add(next.get());
            next = local.file(next.get(), LedgerFolder.CHECKPOINT)
                    .flatMap(Entry::parse)
                    .flatMap(Checkpoint::archiveOf);
            if (next.isPresent() && local.commit(next.get()).isEmpty()) {
                if (local.git().value("rev-parse", "--is-shallow-repository").equals("true")) {
                    throw UserError.badInput("the clone in " + local.folder()
                            + " is shallow and lacks the ledger's older entries; run git fetch --unshallow there");
                }
                throw new Clone.Odd(
                        LedgerFolder.CHECKPOINT, "the commit " + next.get() + " with the entries before it is missing");
            }
        }
        return commits.reversed();
    }

    /** The lines of all entries that match an extended regular expression. Nothing is verified. */
    Stream<String> grep(String pattern) {
        List<String> command = new ArrayList<>(
                List.of("grep", "--no-color", "--no-line-number", "--no-column", "-hE", pattern, newest));
        local.git()
                .attempt("log", "--no-show-signature", "--format=%P", newest, "--", ":(top)" + LedgerFolder.CHECKPOINT)
                .output()
                .lines()
                .filter(parent -> parent.matches("[0-9a-f]+"))
                .forEach(command::add);
        command.addAll(List.of("--", ":(top,glob)" + LedgerFolder.ENTRIES + "/*.txt"));
        return local.git().attempt(command.toArray(String[]::new)).output().lines();
    }

    /** The last checkpoint and the entries since; empty if they cannot be read. No signature is verified. */
    Optional<History> recent() {
        try {
            if (!(LedgerFolder.read(local.files(newest)) instanceof LedgerFolder.Reading.Entries(var entries))) {
                return Optional.empty();
            }
            int resumed = local.file(newest, LedgerFolder.CHECKPOINT).isPresent() ? 1 : 0;
            return sound(resumed == 0 ? new Chain.Result.Sound(Chain.empty(), false) : Chain.resume(entries.getFirst()))
                    .flatMap(start -> sound(
                            Chain.extend(start, entries.subList(resumed, entries.size()), (bytes, signature) -> true)));
        } catch (Clone.Odd e) {
            return Optional.empty();
        }
    }

    private static Optional<History> sound(Chain.Result result) {
        return result instanceof Chain.Result.Sound sound ? Optional.of(sound.history()) : Optional.empty();
    }
}
