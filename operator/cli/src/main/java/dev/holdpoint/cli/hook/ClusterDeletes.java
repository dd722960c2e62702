package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.GuardedTools.deny;
import static dev.holdpoint.cli.hook.ProgramArguments.at;

import dev.holdpoint.cli.hook.HookDenial.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises deletes in a Kubernetes cluster. */
final class ClusterDeletes {
    private static final Set<String> VALUES =
            Set.of(("-n --namespace --context --kube-context --kubeconfig --cluster --user -s"
                            + " --server --as --as-group --token --request-timeout -v -f --filename --file -k --kustomize -l --selector"
                            + " --field-selector -o --output --timeout --grace-period -e --environment")
                    .split(" "));

    /** A controller makes these again, and deleting one is the usual way to restart it. */
    private static final Pattern RESTARTED = Pattern.compile("(?i)((po|pods?|jobs?(\\.batch)?),?)+(/.*)?");

    private ClusterDeletes() {}

    static Optional<HookDenial> kubectl(String program, ProgramArguments arguments) {
        List<String> operands = operands(arguments);
        String verb = at(operands, 0);
        if (isDryRun(arguments)) {
            return Optional.empty();
        }
        if (verb.equals("delete")) {
            boolean restarts = RESTARTED.matcher(at(operands, 1)).matches()
                    && operands.stream()
                            .skip(2)
                            .allMatch(name -> !name.contains("/")
                                    || RESTARTED.matcher(name).matches())
                    && !arguments.has("-A", "--all-namespaces");
            return restarts ? Optional.empty() : deny(Kind.CLUSTER, program, verb);
        }
        if (verb.equals("apply") && arguments.has("--prune")) {
            return deny(Kind.CLUSTER, program, "apply --prune");
        }
        return verb.equals("replace") && arguments.has("--force")
                ? deny(Kind.CLUSTER, program, "replace --force")
                : Optional.empty();
    }

    /** For {@code helm}, {@code helmfile} and {@code flux}. */
    static Optional<HookDenial> releases(String program, ProgramArguments arguments) {
        String verb = at(operands(arguments), 0);
        return Set.of("uninstall", "un", "delete", "del", "destroy").contains(verb) && !isDryRun(arguments)
                ? deny(Kind.CLUSTER, program, verb)
                : Optional.empty();
    }

    /** The context that the command names; empty if it names none, or overrides the context's server. */
    static Optional<String> context(ProgramArguments arguments) {
        return arguments
                        .value("-s", "--server", "--cluster", "--kube-apiserver")
                        .isPresent()
                ? Optional.empty()
                : arguments.value("--context", "--kube-context");
    }

    /** A variable before the verb usually contains options, such as the namespace. */
    private static List<String> operands(ProgramArguments arguments) {
        return arguments.operands(VALUES::contains).stream()
                .dropWhile(ShellVariables::startsUnknown)
                .toList();
    }

    private static boolean isDryRun(ProgramArguments arguments) {
        return arguments.has("--dry-run", "--dry-run=client", "--dry-run=server");
    }
}
