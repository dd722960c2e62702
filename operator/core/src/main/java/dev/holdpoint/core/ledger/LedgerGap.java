package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The signers continue a ledger that has lost its newest entries. Those may have had restrictions, so nothing that was permitted
 * before this entry stays permitted: changes end, lifts and auto-approval rules are void, and applies are paused.
 *
 * @param number of this entry; the only one that skips numbers, so that the heads of all stacks still rise
 * @param abandoned the lost heads that stacks remember
 * @param settings the versions that the ledger lacked, and that must be recorded before this entry
 */
public record LedgerGap(
        long number, Head surviving, List<Head> abandoned, List<SettingsDocument.Id> settings, List<Stack> stacks)
        implements Fact {
    private static final String FILE = "takeover.txt";
    private static final String NUMBER = "Continues-At";
    private static final String NONE = "-";

    /** A ledger entry. */
    public record Head(long number, Sha256 digest) {}

    /**
     * A stack at the takeover.
     *
     * @param order the last one that was started
     * @param unrecorded whether the stack had an apply whose end the ledger lacks
     * @param appliedCommit empty if the stack was never applied, or an unrecorded apply's commit is unknown
     */
    public record Stack(
            String name,
            long order,
            boolean unrecorded,
            Optional<ChangeEnded.StateMove> state,
            Optional<String> appliedCommit,
            Optional<String> mergeCommit) {
        private String line() {
            return String.join(
                    " ",
                    "stack",
                    name,
                    Long.toString(order),
                    unrecorded ? "unrecorded" : "recorded",
                    appliedCommit.orElse(NONE),
                    mergeCommit.orElse(NONE),
                    state.map(it -> it.serialAfter() + " " + it.lineage()).orElse(NONE));
        }

        private static Stack parse(List<String> words) {
            return new Stack(
                    words.get(1),
                    Long.parseLong(words.get(2)),
                    words.get(3).equals("unrecorded"),
                    present(words.get(6))
                            .map(Long::valueOf)
                            .map(serial -> new ChangeEnded.StateMove(words.get(7), serial, serial)),
                    present(words.get(4)),
                    present(words.get(5)));
        }

        private static Optional<String> present(String word) {
            return Optional.of(word).filter(it -> !it.equals(NONE));
        }
    }

    /** Refuses a number that is not above every head. */
    public LedgerGap {
        FactReader.demand(number < 100_000_000, "its number has more than eight digits");
        FactReader.demand(
                surviving.number < number && abandoned.stream().allMatch(it -> it.number < number),
                "its number is not above those of the heads that it names");
    }

    static LedgerGap read(FactReader in) {
        List<Head> abandoned = new ArrayList<>();
        List<SettingsDocument.Id> settings = new ArrayList<>();
        List<Stack> stacks = new ArrayList<>();
        try {
            for (String line : new String(in.attachment(FILE), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                List<String> words = List.of(line.split(" ", 8));
                switch (words.getFirst()) {
                    case "abandoned" ->
                        abandoned.add(new Head(Long.parseLong(words.get(1)), Sha256.parse(words.get(2))));
                    case "settings" ->
                        settings.add(new SettingsDocument.Id(words.get(1), words.get(2), Long.parseLong(words.get(3))));
                    default -> stacks.add(Stack.parse(words));
                }
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(FILE + " has an incomplete line", e);
        }
        LedgerGap gap = new LedgerGap(
                in.number(NUMBER),
                new Head(in.number("Surviving-Number"), in.digest("Surviving-Head")),
                List.copyOf(abandoned),
                List.copyOf(settings),
                List.copyOf(stacks));
        FactReader.demand(Arrays.equals(gap.attachments().get(FILE), in.attachment(FILE)), FILE + " is malformed");
        return gap;
    }

    /** The number that an entry with this content has after the given one. */
    static long numberAfter(long last, EntryKind kind, Map<String, String> fields) {
        String named = fields.getOrDefault(NUMBER, "");
        return kind == EntryKind.TAKEOVER && named.matches("[0-9]{1,8}")
                ? Math.max(last + 1, Long.parseLong(named))
                : last + 1;
    }

    /** Why this entry cannot follow a history. */
    public Optional<String> problem(History history) {
        List<Proven> entries = history.proven();
        boolean follows = Proven.upTo(entries, surviving.digest)
                .filter(before -> !before.isEmpty() && before.getLast().entry().number() == surviving.number)
                .filter(before -> entries.subList(before.size(), entries.size()).stream()
                        .allMatch(it -> it.fact() instanceof SettingsRecorded))
                .isPresent();
        if (!follows || number <= history.number()) {
            return Optional.of("it continues from entry " + surviving.number + ", and the ledger does not end there");
        }
        return settings.stream()
                .filter(id -> history.settings(id.kind(), id.name())
                        .filter(it -> it.id().version() >= id.version())
                        .isEmpty())
                .findFirst()
                .map(id -> id + " must be recorded first, and is missing or lacks signatures");
    }

    public boolean abandons(Sha256 head) {
        return abandoned.stream().anyMatch(it -> it.digest.equals(head));
    }

    public Optional<Stack> stack(String name) {
        return stacks.stream().filter(it -> it.name.equals(name)).findFirst();
    }

    /** Whether an entry is a gap in which the record of an apply to this stack was lost. */
    public static boolean lostApplyOf(String stack, Proven entry) {
        return entry.fact() instanceof LedgerGap gap
                && gap.stack(stack).filter(Stack::unrecorded).isPresent();
    }

    /** The pause of all stacks that this entry implies. */
    Intervention pause() {
        return new Intervention(
                InterventionRequest.Action.PAUSE,
                "the takeover in ledger entry " + number,
                InterventionRequest.ALL_STACKS,
                Optional.empty(),
                new Intervention.Evidence.Takeover());
    }

    /** One sentence for a list of entries. */
    public String words() {
        return "entries after " + surviving.number + " were lost"
                + abandoned.stream()
                        .map(Head::number)
                        .max(Long::compare)
                        .map(it -> ", up to at least " + it)
                        .orElse("")
                + "; the signers continued with entry " + number;
    }

    @Override
    public EntryKind kind() {
        return EntryKind.TAKEOVER;
    }

    @Override
    public Map<String, String> fields() {
        return Map.of(
                NUMBER,
                Long.toString(number),
                "Surviving-Number",
                Long.toString(surviving.number),
                "Surviving-Head",
                surviving.digest.hex());
    }

    @Override
    public Map<String, byte[]> attachments() {
        StringBuilder text = new StringBuilder();
        abandoned.forEach(it -> text.append("abandoned " + it.number + " " + it.digest.hex() + "\n"));
        settings.forEach(it -> text.append("settings " + it.kind() + " " + it.name() + " " + it.version() + "\n"));
        stacks.forEach(it -> text.append(it.line()).append('\n'));
        return Map.of(FILE, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
