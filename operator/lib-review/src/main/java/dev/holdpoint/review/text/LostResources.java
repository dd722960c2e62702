package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.review.redaction.Redactor;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The resources that a plan destroys, replaces or removes from the state; those that store data come first. */
final class LostResources {

    private final Redactor redactor;
    private final List<ClassifiedChange> all;

    LostResources(ReviewModel model) {
        redactor = model.redactor();
        all = model.seen().lost().stream()
                .sorted(Comparator.comparing(
                                (ClassifiedChange one) -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .toList();
    }

    List<ClassifiedChange> destroyed() {
        return all.stream()
                .filter(one -> one.action().effect() != Effect.FORGET)
                .toList();
    }

    List<ClassifiedChange> forgotten() {
        return all.stream()
                .filter(one -> one.action().effect() == Effect.FORGET)
                .toList();
    }

    /** As findings have it. */
    String address(ClassifiedChange one) {
        return redactor.address(one.action().address());
    }

    /** Whether a finding on this resource says all that {@link #fate} would. */
    boolean tellsFate(Finding finding, ClassifiedChange one) {
        return finding.rule().equals("stateful-destroy")
                && finding.saw().contains(redactor.ownSentence(FindingPhrases.fate(one.action())));
    }

    /** The address, and the name in the cloud. */
    String label(ClassifiedChange one) {
        return "**" + MarkdownText.code(address(one)) + "**" + name(one);
    }

    /** What happens to the resource, and what it stores. */
    String fate(ClassifiedChange one) {
        return MarkdownText.words(redactor.ownSentence(FindingPhrases.fate(one.action()) + contents(one)), 500);
    }

    /** Adds one sentence about all of these resources. */
    void addTo(ItemList items, List<ClassifiedChange> resources, Supplier<String> sentence) {
        ClassifiedChange first = resources.getFirst();
        if (resources.size() == 1) {
            items.add(() -> label(first) + ": " + sentence.get(), MarkdownText.code(address(first)));
        } else {
            items.add(
                    "resources",
                    resources.stream().map(this::address).toList(),
                    new LazyLines<>(resources, this::label),
                    sentence,
                    "");
        }
    }

    private static String contents(ClassifiedChange one) {
        if (one.action().effect() == Effect.FORGET) {
            return "";
        }
        if (one.facts().awaitsEdition() && !one.facts().holds().stateful()) {
            return " Its type is in the catalog only from edition "
                    + one.facts().edition() + " of the policy, so it counts as one that may store data.";
        }
        if (!one.facts().known() && !one.facts().awaitsEdition()) {
            return " Its type is not in the catalog, so it may store data.";
        }
        if (one.facts().holds().stateful()) {
            return " It stores " + one.facts().holds().word() + ".";
        }
        return one.facts().restore().isEmpty()
                ? ""
                : " Recovery: " + one.facts().restore() + ".";
    }

    private String name(ClassifiedChange one) {
        List<String> names = Stream.concat(
                        one
                                .member()
                                .map(TemplateRole.Member::path)
                                .filter(path -> !path.isEmpty())
                                .map(Value.Text::new)
                                .stream(),
                        CloudName.of(one, redactor).stream())
                .map(value -> MarkdownText.code(redactor.show(value, 80)))
                .toList();
        return names.isEmpty() ? "" : " (" + String.join(", ", names) + ")";
    }
}
