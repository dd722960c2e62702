package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code state show}. */
@Command(
        name = "show",
        description = {
            "Prints the resource addresses and output names in one version of a stack's state, and no values.",
            "Exit 0; 2 for bad input or an unknown version; 4 without the right key; 6 without RBAC permission."
        })
public final class StateShowCommand extends ClusterCommand {
    @Mixin
    private Results results = new Results();

    @Mixin
    private VersionChoice choice = new VersionChoice();

    record Shown(
            String format, String stack, String lineage, long serial, List<String> resources, List<String> outputs) {}

    @Override
    protected int run(KubernetesClient client) {
        StateContents state = StateContents.of(choice.read(client));
        Shown shown = new Shown(
                "holdpoint.dev/state-show/v1",
                choice.stack,
                state.lineage(),
                state.serial(),
                List.copyOf(state.resources().keySet()),
                List.copyOf(state.outputs().keySet()));
        results.print(terminal, shown, this::print);
        return Exit.DONE;
    }

    private void print(Shown shown) {
        terminal.say("Stack:   " + shown.stack());
        terminal.say("Serial:  " + shown.serial());
        terminal.say("Lineage: " + shown.lineage());
        section("Resources", shown.resources());
        section("Outputs", shown.outputs());
    }

    private void section(String title, List<String> names) {
        terminal.say("");
        terminal.say(title + " (" + names.size() + ")");
        names.forEach(name -> terminal.say("  " + name));
    }
}
