package dev.holdpoint.review.text;

import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.diff.MyersDiff;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;

/** Compares two lists of lines with JGit's Myers diff, in a number of steps that is linear in their length. */
final class LineDiff {
    private static final int COMPARISONS_PER_LINE = 500;

    private LineDiff() {}

    /** Unchanged lines, and the edit that follows them. The last hunk of a text has no edit. */
    record Hunk(List<String> unchanged, List<String> removed, List<String> added) {}

    /** Texts that have too little in common for the allowed steps are given as one replacement. */
    static List<Hunk> of(List<String> old, List<String> now) {
        List<Hunk> hunks = new ArrayList<>();
        int done = 0;
        try {
            var comparator = new CountingComparator((long) COMPARISONS_PER_LINE * (old.size() + now.size()));
            for (var edit : MyersDiff.INSTANCE.diff(comparator, new Lines(old), new Lines(now))) {
                hunks.add(new Hunk(
                        old.subList(done, edit.getBeginA()),
                        old.subList(edit.getBeginA(), edit.getEndA()),
                        now.subList(edit.getBeginB(), edit.getEndB())));
                done = edit.getEndA();
            }
        } catch (TooManySteps e) {
            hunks.add(new Hunk(List.of(), old, now));
            done = old.size();
        }
        hunks.add(new Hunk(old.subList(done, old.size()), List.of(), List.of()));
        return hunks;
    }

    private static final class Lines extends Sequence {
        private final List<String> all;

        Lines(List<String> all) {
            this.all = all;
        }

        @Override
        public int size() {
            return all.size();
        }
    }

    private static final class CountingComparator extends SequenceComparator<Lines> {
        private long left;

        CountingComparator(long steps) {
            left = steps;
        }

        @Override
        public boolean equals(Lines a, int inA, Lines b, int inB) {
            if (--left < 0) {
                throw new TooManySteps();
            }
            return a.all.get(inA).equals(b.all.get(inB));
        }

        /** JGit calls {@code equals} only for equal hashes, and every comparison must be counted. */
        @Override
        public int hash(Lines lines, int index) {
            return 0;
        }
    }

    private static final class TooManySteps extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
