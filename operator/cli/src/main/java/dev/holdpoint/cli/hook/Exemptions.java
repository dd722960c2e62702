package dev.holdpoint.cli.hook;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Applies a repository's exceptions to one call. They are read only once a command is denied, since that starts Git. */
final class Exemptions {
    private final Supplier<HookExceptions> source;
    private final Set<String> granted = new LinkedHashSet<>();
    private HookExceptions exceptions;
    private String problem = "";

    Exemptions(Supplier<HookExceptions> source) {
        this.source = source;
    }

    /** Whether a denied command may run all the same, because it or one of the commands that start it is listed. */
    boolean grant(HookDenial denial, List<String> words, Collection<List<String>> wrappers) {
        boolean covered = denial.allowsException()
                && (exceptions().cover(denial, words) || wrappers.stream().anyMatch(exceptions()::lists));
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
            } catch (HookExceptions.UnknownDefaultBranch e) {
                exceptions = HookExceptions.NONE;
                problem = " No exception applies, because this checkout does not know the default branch of `origin`."
                        + " Run `git remote set-head origin --auto`.";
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
