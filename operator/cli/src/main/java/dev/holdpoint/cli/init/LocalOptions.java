package dev.holdpoint.cli.init;

import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The flags of {@code init} for variable files that are not in Git. */
final class LocalOptions {
    @Option(
            names = "--local-values",
            negatable = true,
            description =
                    "give the stacks the values of this checkout's ignored variable files: secrets as Kubernetes Secrets, the rest in the settings (default: ask; no with --yes)")
    Boolean use;

    @Option(
            names = "--plain-variable",
            paramLabel = "NAME",
            split = ",",
            description = "a variable of those files that is no secret")
    Set<String> plain = new TreeSet<>();

    @Option(
            names = "--secret-variable",
            paramLabel = "NAME",
            split = ",",
            description = "a variable of those files that is a secret")
    Set<String> secret = new TreeSet<>();
}
