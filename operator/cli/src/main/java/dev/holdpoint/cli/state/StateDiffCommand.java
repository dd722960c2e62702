package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.core.plan.StateResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code state diff}. */
@Command(
        name = "diff",
        description = {
            "Compares two versions of a stack's state. Prints addresses and the names of changed attributes, and no values.",
            "Exit 0, also when they differ; 2 for bad input or an unknown version; 4 without the right key; 6 without RBAC permission."
        })
public final class StateDiffCommand extends ClusterCommand {
    private static final String ADDED = "added";
    private static final String CHANGED = "changed";
    private static final String REMOVED = "removed";
    private static final Map<String, String> SIGNS = Map.of(ADDED, "+", CHANGED, "~", REMOVED, "-");

    @Mixin
    private Results results = new Results();

    @Parameters(index = "0", paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Parameters(index = "1", paramLabel = "FROM", description = "a serial, a candidate's ID, or `current`")
    private String from;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "the same (default: ${DEFAULT-VALUE})")
    private String to = "current";

    @Mixin
    private StateKeyOption key = new StateKeyOption();

    record Comparison(
            String format,
            String stack,
            long fromSerial,
            long toSerial,
            List<ResourceRow> resources,
            List<OutputRow> outputs) {}

    /** @param attributes the changed top-level attributes; {@code (provider)} for another provider configuration */
    record ResourceRow(String address, String change, List<String> attributes) {}

    record OutputRow(String name, String change) {}

    @Override
    protected int run(KubernetesClient client) {
        VersionReader reader = new VersionReader(client, stack, key.file());
        Comparison comparison = compare(read(reader, from), read(reader, to));
        results.print(terminal, comparison, this::print);
        return Exit.DONE;
    }

    /** A candidate's ID has 20 characters, so it is never taken for a serial. */
    private static StateContents read(VersionReader reader, String name) {
        if (name.matches("[0-9]{1,18}")) {
            return StateContents.of(reader.read(reader.version(Long.parseLong(name))));
        }
        return StateContents.of(
                name.equals("current") ? reader.read(reader.current()) : reader.read(reader.candidate(name)));
    }

    private Comparison compare(StateContents before, StateContents after) {
        List<ResourceRow> resources = new ArrayList<>();
        for (String address : StateContents.differing(before.resources(), after.resources())) {
            String change = change(address, before.resources(), after.resources());
            resources.add(new ResourceRow(
                    address,
                    change,
                    change.equals(CHANGED)
                            ? attributes(
                                    before.resources().get(address),
                                    after.resources().get(address))
                            : List.of()));
        }
        return new Comparison(
                "holdpoint.dev/state-diff/v1",
                stack,
                before.serial(),
                after.serial(),
                resources,
                StateContents.differing(before.outputs(), after.outputs()).stream()
                        .map(name -> new OutputRow(name, change(name, before.outputs(), after.outputs())))
                        .toList());
    }

    private static String change(String name, Map<String, ?> before, Map<String, ?> after) {
        if (!before.containsKey(name)) {
            return ADDED;
        }
        return after.containsKey(name) ? CHANGED : REMOVED;
    }

    private static List<String> attributes(StateResource before, StateResource after) {
        List<String> names = new ArrayList<>(StateContents.differing(before.attributes(), after.attributes()));
        if (!before.provider().equals(after.provider())) {
            names.add("(provider)");
        }
        if (before.schema() != after.schema()) {
            names.add("(schema version)");
        }
        return names;
    }

    private void print(Comparison comparison) {
        terminal.say("Serial " + comparison.fromSerial() + " to " + comparison.toSerial() + ": "
                + count(comparison, ADDED) + ", " + count(comparison, CHANGED) + ", " + count(comparison, REMOVED)
                + ".");
        for (ResourceRow row : comparison.resources()) {
            terminal.say("  " + SIGNS.get(row.change()) + " " + row.address()
                    + (row.attributes().isEmpty() ? "" : ": " + String.join(", ", row.attributes())));
        }
        for (OutputRow row : comparison.outputs()) {
            terminal.say("  " + SIGNS.get(row.change()) + " output." + row.name());
        }
    }

    private static String count(Comparison comparison, String change) {
        return comparison.resources().stream()
                        .filter(row -> row.change().equals(change))
                        .count()
                + " " + change;
    }
}
