package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The resources that a plan destroys, replaces or removes from the state; those that store data come first. */
final class LostResources {
    /** Resources named in an alert. */
    private static final int NAMED = 3;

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

    /** Coloured boxes for the top of the review; empty unless data, keys or secrets are affected. */
    String alerts() {
        return alert("CAUTION", "Destroys data, keys or secrets", destroyed(), "Applying again does not restore them.")
                + alert(
                        "WARNING",
                        "Stops managing data, keys or secrets",
                        forgotten(),
                        "These resources keep running, but later plans and guards no longer cover them.");
    }

    private String alert(String kind, String title, List<ClassifiedChange> resources, String consequence) {
        List<ClassifiedChange> stateful =
                resources.stream().filter(one -> one.facts().holds().stateful()).toList();
        if (stateful.isEmpty()) {
            return "";
        }
        String names = stateful.stream()
                .limit(NAMED)
                .map(one -> address(one) + name(one))
                .collect(Collectors.joining(", "));
        String more = stateful.size() > NAMED ? " and " + (stateful.size() - NAMED) + " more" : "";
        return "\n> [!" + kind + "]\n> **" + title + ":** " + names + more + ". " + consequence + "\n";
    }

    List<String> lines(List<ClassifiedChange> resources) {
        return resources.stream()
                .map(one -> "- **" + address(one) + "**" + name(one) + ": "
                        + MarkdownText.words(
                                redactor.ownSentence(FindingPhrases.fate(one.action()) + contents(one)), 500)
                        + "\n")
                .toList();
    }

    List<String> names(List<ClassifiedChange> resources) {
        return resources.stream().map(one -> "- " + address(one) + "\n").toList();
    }

    private static String contents(ClassifiedChange one) {
        if (one.action().effect() == Effect.FORGET) {
            return "";
        }
        if (!one.facts().known()) {
            return " Its type is not in the catalog, so it may store data.";
        }
        if (one.facts().holds().stateful()) {
            return " It stores " + one.facts().holds().word() + ".";
        }
        return one.facts().restore().isEmpty()
                ? ""
                : " Recovery: " + one.facts().restore() + ".";
    }

    private String address(ClassifiedChange one) {
        return MarkdownText.code(redactor.address(one.action().address()));
    }

    /** The resource's name in the cloud; empty if the catalog does not say which attribute that is. */
    private String name(ClassifiedChange one) {
        return one.facts().identity().stream()
                .map(path -> one.action().before().at(path).getFirst())
                .filter(value -> value.plain().isPresent())
                .map(value -> " (" + MarkdownText.code(redactor.show(value, 80)) + ")")
                .findFirst()
                .orElse("");
    }
}
