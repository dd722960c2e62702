package dev.holdpoint.controller;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Withholds the engine's errors of a draft that shows no values, because a provider or a function may quote what it was given.
 *
 * @param tree the files that the run was given, if they are known
 */
record DraftErrors(Optional<Tree> tree) {
    /** Errors about the configuration's text, which quote only names from it and from the provider's schema. */
    private static final Pattern OF_THE_TEXT = Pattern.compile(
            "Unsupported (argument|block type)|Invalid (resource type|data source)|Reference to undeclared (resource|input variable|local value|module)");

    /** Fixed summaries whose details can contain values. */
    private static final Set<String> FIXED = Set.of(
            "Missing required argument",
            "Unsupported attribute",
            "Invalid index",
            "Invalid reference",
            "Call to unknown function",
            "Invalid function argument",
            "Error in function call",
            "Incorrect attribute value type",
            "Invalid count argument",
            "Invalid for_each argument");

    private static final String WITHHELD =
            "The text is withheld until the draft is marked ready, because the draft reads data in a new way.";

    Delivery withheld(Delivery said) {
        if (said instanceof Delivery.Rejected(var diagnostics)) {
            return new Delivery.Rejected(
                    diagnostics.stream().map(this::withheld).toList());
        }
        return said instanceof Delivery.Unplanned(var diagnostics)
                ? new Delivery.Unplanned(
                        diagnostics.stream().map(this::withheld).toList())
                : said;
    }

    private Diagnostic withheld(Diagnostic said) {
        // A plan can write a file, and name it after a value.
        boolean given = tree.stream()
                .flatMap(it -> it.files().keySet().stream())
                .anyMatch(path -> path.text().equals(said.file()));
        return given && OF_THE_TEXT.matcher(said.summary()).matches()
                ? said
                : new Diagnostic(
                        said.severity(),
                        FIXED.contains(said.summary()) ? said.summary() : "The plan failed",
                        given ? said.file() : "",
                        given ? said.line() : 0,
                        WITHHELD);
    }
}
