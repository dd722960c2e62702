package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.approval.VoteContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of an approval's ledger entry that the staging gate needs. Only a stack that names a staging stack, or is named as
 * one, has it. The files of the plan are not listed, because its commit has them.
 *
 * @param stateOnly whether the order stores a state, as an import does, and applies no configuration
 * @param versions the plan's providers and outside modules
 * @param destroys the plan's destroys and replacements, each as effect and address
 * @param after the staging order that had applied the shared inputs
 * @param skip the signatures that let the plan go without staging
 */
public record StagingRecord(
        boolean stateOnly,
        List<InputVersion> versions,
        List<String> destroys,
        Optional<PlanApproved.Place> after,
        Optional<Skip> skip) {

    private static final String FILE = "staging.txt";
    private static final String TITLE = "holdpoint staging v1";
    private static final String STATE_ONLY = "state-only";
    private static final String VERSION = "version";
    private static final String DESTROY = "destroy";
    private static final String AFTER_STACK = "Staging-Stack";
    private static final String AFTER_ORDER = "Staging-Order";
    private static final String SKIPPED_BY = "Staging-Skipped-By";

    /** @param origin who stands behind the change, and so could not sign */
    public record Skip(Origin origin, List<SignedTag> tags) {
        public Skip {
            tags = List.copyOf(tags);
        }

        /** A tag's name ends in that of its signer. */
        public List<String> people() {
            return tags.stream()
                    .map(tag -> tag.ref().substring(tag.ref().lastIndexOf('/') + 1))
                    .toList();
        }
    }

    public StagingRecord {
        versions = List.copyOf(versions);
        destroys = List.copyOf(destroys);
    }

    static Optional<StagingRecord> read(FactReader in) {
        return in.optionalAttachment(FILE).map(file -> {
            List<String> lines =
                    new String(file, StandardCharsets.UTF_8).lines().toList();
            FactReader.demand(lines.indexOf(TITLE) == 0, FILE + " does not begin with " + TITLE);
            List<InputVersion> versions = new ArrayList<>();
            List<String> destroys = new ArrayList<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] cells = line.split("\t", -1);
                if (cells.length == 4 && cells[0].equals(VERSION)) {
                    versions.add(new InputVersion(cells[1], cells[2], cells[3]));
                } else if (cells.length == 2 && cells[0].equals(DESTROY)) {
                    destroys.add(cells[1]);
                } else {
                    FactReader.demand(line.equals(STATE_ONLY), FILE + " has an unknown line");
                }
            }
            return new StagingRecord(
                    lines.contains(STATE_ONLY),
                    versions,
                    destroys,
                    in.optional(AFTER_STACK).map(stack -> new PlanApproved.Place(stack, in.number(AFTER_ORDER))),
                    in.optional(SKIPPED_BY).map(people -> skip(in, people.split(", ", -1))));
        });
    }

    private static Skip skip(FactReader in, String[] people) {
        VoteContext poll = VoteContextRecord.read(in);
        String prefix = StagingSkip.ref(poll.template());
        return new Skip(
                poll.origin(),
                IntStream.range(0, people.length)
                        .mapToObj(i -> new SignedTag(prefix + people[i], in.attachment(tagFile(i))))
                        .toList());
    }

    private static String tagFile(int index) {
        return "skip-" + (index + 1) + ".tag";
    }

    void addFields(Map<String, String> fields) {
        after.ifPresent(place -> {
            fields.put(AFTER_STACK, place.stack());
            fields.put(AFTER_ORDER, Long.toString(place.order()));
        });
        skip.ifPresent(it -> fields.put(SKIPPED_BY, String.join(", ", it.people())));
    }

    void addAttachments(PlanApproved approved, Map<String, byte[]> files) {
        StringBuilder text = new StringBuilder(line(TITLE)).append(stateOnly ? line(STATE_ONLY) : "");
        versions.forEach(it -> text.append(line(VERSION, it.name(), it.content(), it.label())));
        destroys.forEach(it -> text.append(line(DESTROY, it)));
        files.put(FILE, text.toString().getBytes(StandardCharsets.UTF_8));
        skip.ifPresent(it -> {
            files.putAll(VoteContextRecord.attachments(new VoteContext(
                    approved.template(),
                    approved.previewCommit(),
                    approved.place().stack(),
                    it.origin())));
            for (int i = 0; i < it.tags().size(); i++) {
                files.put(tagFile(i), it.tags().get(i).raw());
            }
        });
    }

    private static String line(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.replaceAll("\\p{Cntrl}", "?"))
                .collect(Collectors.joining("\t", "", "\n"));
    }

    /** For a table of the ledger; empty if the order did not depend on staging. */
    public String words() {
        return skip.map(it -> "; staging skipped by " + String.join(", ", it.people()))
                .or(() -> after.map(place -> "; after order " + place.order() + " of " + place.stack()))
                .orElse("");
    }
}
