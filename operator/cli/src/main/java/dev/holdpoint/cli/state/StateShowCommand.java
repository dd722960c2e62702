package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state show}. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the resource addresses and output names in one version of a stack's state, and no values.",
            "Exit 0; 2 for bad input or an unknown version; 4 without the right key; 6 without RBAC permission."
        })
public final class StateShowCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private Results results = new Results();

    @Mixin
    private VersionChoice choice = new VersionChoice();

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Mixin
    private StateKeyOption key = new StateKeyOption();

    record Shown(
            String format, String stack, String lineage, long serial, List<String> resources, List<String> outputs) {}

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            try (KubernetesClient client = options.client()) {
                StateContents state = StateContents.of(choice.read(new VersionReader(client, stack, key.file())));
                Shown shown = new Shown(
                        "holdpoint.dev/state-show/v1",
                        stack,
                        state.lineage(),
                        state.serial(),
                        List.copyOf(state.resources().keySet()),
                        List.copyOf(state.outputs().keySet()));
                if (results.areJson()) {
                    results.print(shown);
                } else {
                    print(shown, spec.commandLine().getOut());
                }
                return Exit.DONE;
            }
        });
    }

    private static void print(Shown shown, PrintWriter out) {
        out.println("Stack:   " + shown.stack());
        out.println("Serial:  " + shown.serial());
        out.println("Lineage: " + StateContents.printable(shown.lineage()));
        section("Resources", shown.resources(), out);
        section("Outputs", shown.outputs(), out);
        out.flush();
    }

    private static void section(String title, List<String> names, PrintWriter out) {
        out.println();
        out.println(title + " (" + names.size() + ")");
        names.forEach(name -> out.println("  " + StateContents.printable(name)));
    }
}
