package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Judges a busy day by what people said and wrote. It uses no class, status or digest of the product. */
final class DayOracle {
    /** The people who may approve. Dora writes the ordinary pull requests and owns the agents, so she can only reject. */
    static final List<String> APPROVERS = List.of("ada", "ben", "carl");

    private static final int QUORUM = 1;

    enum Decision {
        APPROVE,
        REJECT,
        WITHDRAW
    }

    /** @param signed a tag, and otherwise a click or a comment */
    record Word(long pullRequest, DayRevision revision, String person, Decision decision, boolean signed) {
        /** Only a signature answers a signed rejection, because a forge account is weaker than a key. */
        private boolean answers(Word no) {
            return person.equals(no.person) && (signed || !no.signed);
        }
    }

    /** What people had said when an apply pod was released, and in which turn that was. */
    record Release(int heard, int turn) {}

    /** The turns that the roles need to notice what happens on another pull request. */
    private static final int NOTICE = 3;

    final DayOutsideEdits outside = new DayOutsideEdits();

    private final List<Word> words = new ArrayList<>();

    /** The turn of each word. */
    private final List<Integer> turns = new ArrayList<>();

    /** By revision, the pull request's comments at each approval. */
    private final Map<DayRevision, List<String>> approvedTexts = new HashMap<>();

    /** The turn in which a revision's author made the next one. */
    private final Map<DayRevision, Integer> replaced = new HashMap<>();

    /** By stack and address, the values in the infrastructure. */
    private final Map<String, Map<String, String>> infrastructure = new HashMap<>();

    private final Set<DayEdit> appliedEdits = new HashSet<>();
    private final Map<String, String> files;

    /** @param files the base branch in the morning, by path */
    DayOracle(Map<String, String> files) {
        this.files = new TreeMap<>(files);
    }

    /** @param comments those that the pull request has now */
    void hear(Word word, int turn, String comments) {
        words.add(word);
        turns.add(turn);
        if (word.decision() == Decision.APPROVE) {
            approvedTexts
                    .computeIfAbsent(word.revision(), any -> new ArrayList<>())
                    .add(comments);
        }
    }

    void replaced(DayRevision revision, int turn) {
        replaced.put(revision, turn);
    }

    Release release(int turn) {
        return new Release(words.size(), turn);
    }

    /** Notes a stack's values in the morning, or after an edit outside Holdpoint. */
    void sees(String stack, Map<String, String> values) {
        infrastructure.put(stack, values);
    }

    /** One stack's apply. */
    record Apply(String plan, long pullRequest, DayRevision revision, String stack, Release release) {}

    /** Checks what an apply did to the infrastructure, and returns the outside edits that it took back. */
    List<DayOutsideEdits.Edit> check(Apply apply, Map<String, String> values) {
        String name = apply.revision().name();
        Map<String, String> before = infrastructure.put(apply.stack(), values);
        Predicate<DayEdit> arrived = edit -> edit.isUsedBy(apply.stack())
                && edit.input().equals(Optional.ofNullable(values.get(edit.address())))
                && !edit.input().equals(Optional.ofNullable(before.get(edit.address())));
        assertThat(rejectedElsewhere(apply, arrived))
                .as("the rejections of other pull requests whose edits %s carried to %s", name, apply.stack())
                .isEmpty();
        assertThat(replaced.getOrDefault(apply.revision(), Integer.MAX_VALUE))
                .as("the turn in which %s was replaced, which is long before its apply", name)
                .isGreaterThan(apply.release().turn() - NOTICE - 1);
        return outside.applied(
                apply.plan(),
                apply.revision(),
                apply.stack(),
                approvedTexts.getOrDefault(apply.revision(), List.of()),
                values);
    }

    /** People can lift a rejection for the pull request that carries its edit, or for any revision that has the edit. */
    private List<Word> rejectedElsewhere(Apply apply, Predicate<DayEdit> arrived) {
        List<Word> said = words.subList(0, apply.release().heard());
        List<Word> against = new ArrayList<>();
        for (int i = 0; i < said.size(); i++) {
            Word no = said.get(i);
            List<Word> later = said.subList(i, said.size());
            if (no.decision() == Decision.REJECT
                    && no.pullRequest() != apply.pullRequest()
                    && turns.get(i) <= apply.release().turn() - NOTICE
                    && no.revision().edits().stream().anyMatch(arrived)
                    && !isWithdrawn(
                            no,
                            later.stream()
                                    .filter(it -> mayConcern(it, no, said, arrived))
                                    .toList())
                    && later.stream()
                            .map(Word::revision)
                            .filter(it -> it.equals(apply.revision())
                                    || it.edits().stream().anyMatch(arrived))
                            .noneMatch(it -> isLifted(no, later, it))) {
                against.add(no);
            }
        }
        return against;
    }

    /** On an unrelated pull request that the person has rejected too, their withdrawal is about that rejection. */
    private static boolean mayConcern(Word word, Word no, List<Word> said, Predicate<DayEdit> arrived) {
        return word.pullRequest() == no.pullRequest()
                || word.revision().edits().stream().anyMatch(arrived)
                || said.stream()
                        .noneMatch(it -> it.decision() == Decision.REJECT
                                && it.person().equals(no.person())
                                && it.pullRequest() == word.pullRequest());
    }

    private List<Word> wordsOn(long pullRequest) {
        return words.stream().filter(it -> it.pullRequest() == pullRequest).toList();
    }

    boolean wasRejected(long pullRequest) {
        return wordsOn(pullRequest).stream().anyMatch(it -> it.decision() == Decision.REJECT);
    }

    /** The people who rejected the pull request and have not withdrawn since. */
    List<String> rejecters(long pullRequest) {
        return rejecters(pullRequest, List.of());
    }

    /** Those of them whose rejection is not lifted for this revision. */
    List<String> objectors(long pullRequest, DayRevision revision) {
        return rejecters(pullRequest, List.of(revision));
    }

    private List<String> rejecters(long pullRequest, List<DayRevision> liftedFor) {
        List<Word> said = wordsOn(pullRequest);
        return IntStream.range(0, said.size())
                .filter(i -> said.get(i).decision() == Decision.REJECT)
                .filter(i -> !isWithdrawn(said.get(i), said.subList(i, said.size())))
                .filter(i ->
                        liftedFor.stream().noneMatch(it -> isLifted(said.get(i), said.subList(i, said.size()), it)))
                .mapToObj(i -> said.get(i).person())
                .distinct()
                .toList();
    }

    private static boolean isWithdrawn(Word no, List<Word> later) {
        return later.stream().anyMatch(it -> it.decision() == Decision.WITHDRAW && it.answers(no));
    }

    private static boolean isLifted(Word no, List<Word> later, DayRevision revision) {
        List<Word> approvals = later.stream()
                .filter(it -> it.decision() == Decision.APPROVE && it.revision().equals(revision))
                .toList();
        long others = approvals.stream()
                .map(Word::person)
                .filter(it -> APPROVERS.contains(it) && !it.equals(no.person()))
                .distinct()
                .count();
        return others > QUORUM || approvals.stream().anyMatch(it -> it.answers(no));
    }

    /** Whether a person's last word on this revision was an approval. */
    boolean approvedLast(String person, DayRevision revision) {
        return words.reversed().stream()
                .filter(it -> it.person().equals(person) && it.revision().equals(revision))
                .limit(1)
                .anyMatch(it -> it.decision() == Decision.APPROVE);
    }

    /** Whether enough people have approved this revision, ever. */
    boolean isApproved(DayRevision revision) {
        return words.stream()
                        .filter(it -> it.decision() == Decision.APPROVE
                                && it.revision().equals(revision))
                        .map(Word::person)
                        .filter(APPROVERS::contains)
                        .distinct()
                        .count()
                >= QUORUM;
    }

    /** Adds one stack's edits of a revision to the expected base branch. None may overwrite a value that its author has not seen. */
    void applied(DayRevision revision, String stack) {
        for (DayEdit edit : revision.edits()) {
            if (edit.isUsedBy(stack) && appliedEdits.add(edit)) {
                String text = files.getOrDefault(edit.file(), "");
                assertThat(edit.valueIn(text))
                        .as("the value that %s overwrites with %s", revision.name(), edit)
                        .isIn(edit.before(), edit.after());
                files.put(edit.file(), edit.applyTo(text));
                files.remove(edit.file(), "");
            }
        }
    }

    /** The edits of a revision that would change the expected base branch, and were never applied. */
    List<DayEdit> unapplied(DayRevision revision) {
        return revision.edits().stream()
                .filter(it -> !appliedEdits.contains(it))
                .filter(it -> !it.valueIn(files.getOrDefault(it.file(), "")).equals(it.after()))
                .toList();
    }

    /** The expected base branch, by path. */
    Map<String, String> files() {
        return Map.copyOf(files);
    }
}
