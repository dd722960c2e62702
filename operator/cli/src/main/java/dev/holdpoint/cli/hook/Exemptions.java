package dev.holdpoint.cli.hook;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Applies a repository's exceptions to one call. They are read only once a command is denied, since that starts Git. */
final class Exemptions implements BiPredicate<HookDenial, List<String>> {
    private final Supplier<HookExceptions> source;
    private final Set<String> granted = new LinkedHashSet<>();
    private HookExceptions exceptions;
    private String problem = "";

    Exemptions(Supplier<HookExceptions> source) {
        this.source = source;
    }

    @Override
    public boolean test(HookDenial denial, List<String> words) {
        boolean covered = denial.allowsException() && exceptions().cover(denial, words);
        if (covered) {
            granted.add("`" + denial.subject() + "`");
        }
        return covered;
    }

    private HookExceptions exceptions() {
        if (exceptions == null) {
            try {
                exceptions = source.get();
            } catch (HookExceptions.Invalid e) {
                exceptions = HookExceptions.NONE;
                problem =
                        " No exception applies until this is corrected on the default branch: " + e.getMessage() + ".";
            }
        }
        return exceptions;
    }

    /** A sentence to append to a denial, or the empty string. */
    String problem() {
        return problem;
    }

    /** Tells the user of each exception that was used. */
    Optional<String> notice() {
        return granted.isEmpty()
                ? Optional.empty()
                : Optional.of("Holdpoint did not deny " + String.join(", ", granted) + ", because "
                        + HookExceptions.FILE + " lists it.");
    }
}
