package dev.holdpoint.review.text;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.text.NameList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The plans in a {@link GroupText}. Stacks with the same diff share a section, and a text that they have in common appears once. */
final class StackSections {
    private static final String DEFERRED =
            "This stack may need an output that does not exist yet. It is planned again after the stacks that it reads are applied.";
    private static final String CUT =
            "**This section is cut. Read all of each `REVIEW.md` in the table before you approve.**";

    private static final String NOTES = "\n### " + Review.NOTES + "\n\n";

    /** A section that is cut to less than this tells a reviewer nothing. */
    private static final int LEAST = 2_000;

    /** Kept free for the notice of sections that are left out. */
    private static final int NOTICE = 800;

    /** Kept free in each section for its heading and for the notice of a cut. */
    private static final int FRAME = 400;

    private StackSections() {}

    private enum Kind {
        PLAN,
        NO_CHANGES,
        PERMISSION
    }

    /** A stack that has a change. */
    record Stack(GroupText.Section section, InfrastructureChange change, ReviewParts review) {
        static Optional<Stack> of(GroupText.Section section) {
            return section.change()
                    .map(change -> new Stack(
                            section,
                            change,
                            ReviewParts.of(ChangesSection.withAbsoluteLink(
                                    section.review().orElse(""), section.fullReview()))));
        }

        String name() {
            return MarkdownText.code(section.member().stack());
        }

        StateText state() {
            return new StateText(change.getStatus());
        }

        /** Two diffs that are cut may differ in the rest. */
        private List<Object> sharedBy() {
            if (kind() != Kind.PLAN) {
                return List.of(kind());
            }
            boolean whole = !review.changes().isEmpty() && !ChangesSection.isShortened(review.changes());
            return whole
                    ? List.of(review.changes(), state().hasEnded())
                    : List.of(section.member().stack());
        }

        private Kind kind() {
            if (section.unallowed().isPresent()) {
                return Kind.PERMISSION;
            }
            boolean blocked = change.getStatus().obstacle != null
                    || !StagingText.howToSkip(change).isEmpty();
            return section.changesNothing() && !blocked ? Kind.NO_CHANGES : Kind.PLAN;
        }

        String note() {
            return section.note().isEmpty() ? "" : "\n" + section.note() + "\n";
        }

        private int risk() {
            return kind() == Kind.PERMISSION ? Integer.MAX_VALUE : section.risk();
        }
    }

    /**
     * The sections, the riskiest first. The last ones are left out if no section would be readable otherwise.
     *
     * @param limit the most characters
     */
    static String of(List<Stack> stacks, int limit) {
        List<List<Stack>> all = List.copyOf(stacks.stream()
                .sorted(Comparator.comparingInt(Stack::risk).reversed())
                .collect(Collectors.groupingBy(Stack::sharedBy, LinkedHashMap::new, Collectors.toList()))
                .values());
        IdentityHashMap<List<Stack>, Integer> lengths = new IdentityHashMap<>();
        all.forEach(it -> lengths.put(it, section(it, stacks, limit).length()));
        List<List<Stack>> sections = new ArrayList<>();
        List<Stack> omitted = new ArrayList<>();
        int needed = NOTICE;
        for (List<Stack> section : all) {
            needed += Math.min(lengths.get(section), LEAST);
            if (needed <= limit || sections.isEmpty() || lengths.get(section) == 0) {
                sections.add(section);
            } else {
                omitted.addAll(section);
            }
        }
        String notice = omitted.isEmpty()
                ? ""
                : "\n> [!WARNING]\n> **This comment has no room for " + omitted.size() + " of the stacks:** "
                        + NameList.of(omitted.stream().map(Stack::name).toList())
                        + ". Read the `REVIEW.md` of each in the table before you approve.\n";

        // Short sections leave their room to the long ones.
        IdentityHashMap<List<Stack>, String> texts = new IdentityHashMap<>();
        int room = limit - notice.length();
        for (List<Stack> section :
                sections.stream().sorted(Comparator.comparingInt(lengths::get)).toList()) {
            String text = section(section, stacks, room / (sections.size() - texts.size()));
            texts.put(section, text);
            room -= text.length();
        }
        return notice + sections.stream().map(texts::get).collect(Collectors.joining());
    }

    private static String section(List<Stack> stacks, List<Stack> all, int limit) {
        return switch (stacks.getFirst().kind()) {
            case PLAN -> plan(stacks, all, limit);
            case NO_CHANGES -> MarkdownCut.fit(unchanged(stacks, all), limit, CUT);
            case PERMISSION ->
                stacks.size() == 1 ? plan(stacks, all, limit) : new GroupPermissionText(stacks).section(limit);
        };
    }

    /** The table says that these stacks do not change. Only a warning, a wait or a note that no other section has takes more room. */
    private static String unchanged(List<Stack> stacks, List<Stack> all) {
        Set<String> elsewhere = all.stream()
                .filter(it -> it.kind() == Kind.PLAN)
                .flatMap(it -> (it.review().dangers() + it.review().notes()).lines())
                .collect(Collectors.toSet());
        Function<Stack, String> remarks = stack -> {
            // Without a diff to end them, the dangers include the notes.
            String text = withoutGroupNote(stack.review().dangers(), all.size());
            boolean repeated = text.startsWith(NOTES) && text.lines().allMatch(elsewhere::contains);
            return stack.state().details() + stack.note() + (repeated ? "" : text);
        };
        List<Stack> remarked =
                stacks.stream().filter(it -> !remarks.apply(it).isEmpty()).toList();
        return remarked.isEmpty()
                ? ""
                : heading(remarked, "without changes") + "\n**No changes.**\n" + shared(remarked, remarks);
    }

    /** @param common follows the number of the stacks, if they are too many for a heading */
    static String heading(List<Stack> stacks, String common) {
        return "\n---\n\n## "
                + (stacks.size() > NameList.FEW
                        ? stacks.size() + " stacks " + common + "\n\n"
                        : stacks.size() == 1 ? "Stack " : "Stacks ")
                + names(stacks) + "\n";
    }

    private static String places(List<Stack> stacks) {
        if (stacks.size() > NameList.FEW) {
            return shared(stacks, it -> withoutName(it.review().placeWithoutChange()));
        }
        return stacks.size() == 1
                ? withoutName(stacks.getFirst().review().place())
                : stacks.stream().map(it -> it.review().place()).collect(Collectors.joining());
    }

    private static String plan(List<Stack> stacks, List<Stack> all, int limit) {
        boolean ended = stacks.getFirst().state().hasEnded();
        String state = shared(stacks, stack -> state(stack, limit - FRAME));
        String review = shared(stacks, stack -> verdict(stack.review().verdict()))
                + places(stacks)
                + shared(stacks, stack -> withoutGroupNote(stack.review().dangers(), all.size()))
                + stacks.getFirst().review().changes()
                + shared(stacks, stack -> withoutGroupNote(stack.review().notes(), all.size()));
        if (state.isEmpty() && review.isEmpty()) {
            return "";
        }
        String text = heading(stacks, "with the same changes")
                + state
                + (ended && !review.isEmpty() ? LimitedPage.details(PullRequestText.AS_REVIEWED, review) : review)
                + stacks.stream()
                        .map(stack -> StagingText.howToSkip(stack.change()))
                        .collect(Collectors.joining());
        if (text.length() <= limit) {
            return text;
        }
        String confirmation = shared(stacks, stack -> stack.state().confirmation());
        String kept = MarkdownCut.fit(text, limit - confirmation.length(), CUT);
        return kept + (kept.contains(confirmation) ? "" : confirmation);
    }

    private static String state(Stack stack, int room) {
        GroupText.Section section = stack.section();
        String details = stack.state().details();
        return details
                + new PullRequestText(stack.change())
                        .progress(
                                section.isDeferred() ? DEFERRED : section.note(),
                                section.review().isPresent(),
                                section.diff(),
                                room - details.length());
    }

    /** The section has the heading, so the verdict becomes a paragraph. */
    private static String verdict(String text) {
        return text.isEmpty() ? "" : "\n" + text.replaceFirst("^## (.*)", "**$1**");
    }

    /** The heading of a section with one stack names it already. */
    private static String withoutName(String place) {
        return place.replaceFirst("^\nStack \\S+ \\(production\\)", "\nProduction")
                .replaceFirst("^\nStack \\S+ \\(not production\\)", "\nNot production");
    }

    /** The comment itself shows that there are several stacks. */
    private static String withoutGroupNote(String text, int stacks) {
        String rest = text.replace(Review.noteLine(Remarks.severalStacks(stacks)), "");
        return rest.endsWith(NOTES) ? rest.substring(0, rest.length() - NOTES.length()) : rest;
    }

    /** Each different text once; one that only some of the stacks have says which. Texts are empty or start with an empty line. */
    static String shared(List<Stack> stacks, Function<Stack, String> text) {
        Map<String, List<Stack>> byText = new LinkedHashMap<>();
        stacks.forEach(stack -> byText.computeIfAbsent(text.apply(stack), any -> new ArrayList<>())
                .add(stack));
        byText.remove("");
        return byText.entrySet().stream()
                .map(it -> (it.getValue().size() == stacks.size() ? "" : "\nFor " + names(it.getValue()) + ":\n")
                        + it.getKey())
                .collect(Collectors.joining());
    }

    private static String names(List<Stack> stacks) {
        return stacks.stream().map(Stack::name).collect(Collectors.joining(", "));
    }
}
