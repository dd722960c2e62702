package dev.holdpoint.cli.adopt;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A variable file as one root module sees it.
 *
 * @param folders its folders that may name an environment: those that it does not share with the root module, without ones such
 *     as {@code envs}
 * @param name its name without the ending; empty for a name such as {@code common}, or that of the root module
 * @param assigned the variables that it sets
 */
record VariableFile(String path, List<String> folders, String name, Set<String> assigned) {

    List<String> words() {
        return name.isEmpty()
                ? folders
                : Stream.concat(folders.stream(), Stream.of(name)).toList();
    }

    /** Two files that set the same variable are alternatives. One that cannot be read may set any. */
    boolean complements(List<VariableFile> others) {
        return !assigned.isEmpty()
                && others.stream()
                        .allMatch(other -> !other.assigned.isEmpty() && Collections.disjoint(assigned, other.assigned));
    }
}
