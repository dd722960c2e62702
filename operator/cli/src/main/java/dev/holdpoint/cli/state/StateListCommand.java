package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.ports.state.StoredVersion;
import dev.holdpoint.ports.state.StoredVersion.Facts;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state list}. */
@Command(
        name = "list",
        description = {
            "Lists the stored versions of a stack's state, and the states that an apply could not store. Needs no key.",
            "Exit 0; 2 for bad input; 6 without RBAC permission."
        })
public final class StateListCommand extends ClusterCommand {
    private static final String ROW = "%-8s %-21s %-10s %-13s %s";

    @Mixin
    private Results results = new Results();

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key, to learn the serials of encrypted versions that an earlier release stored")
    private Path key;

    record Listing(String format, String stack, List<VersionRow> versions, List<CandidateRow> candidates) {}

    /** A component is null when it is unknown. */
    record VersionRow(
            Long serial,
            String stored,
            Long size,
            String kind,
            String change,
            String lineage,
            String digest,
            List<String> secrets) {

        static VersionRow of(StoredVersion version, StateHistory.Kind kind) {
            Optional<Facts> facts = version.facts();
            return new VersionRow(
                    version.serial().orElse(null),
                    version.stored().equals(Instant.EPOCH)
                            ? null
                            : version.stored().toString(),
                    facts.map(Facts::size).filter(size -> size > 0).orElse(null),
                    kind.word(),
                    facts.flatMap(Facts::change).orElse(null),
                    facts.map(Facts::lineage).orElse(null),
                    facts.map(Facts::digest).orElse(null),
                    version.secrets());
        }
    }

    record CandidateRow(String id, String stored, List<String> secrets) {}

    @Override
    protected int run(KubernetesClient client) {
        VersionReader reader = new VersionReader(client, stack, key);
        Listing listing = listing(reader.history());
        results.print(terminal, listing, this::print);
        reader.unreadable().forEach(why -> terminal.note("warning: a version has no known serial: " + why));
        return Exit.DONE;
    }

    private Listing listing(StateHistory history) {
        return new Listing(
                "holdpoint.dev/state-list/v1",
                stack,
                history.versions().stream()
                        .map(version -> VersionRow.of(version, history.kind(version)))
                        .toList(),
                history.candidates().stream()
                        .map(one -> new CandidateRow(one.id(), one.stored().toString(), one.secrets()))
                        .toList());
    }

    private void print(Listing listing) {
        if (listing.versions().isEmpty()) {
            terminal.say("The stack " + listing.stack() + " has no state yet.");
        } else {
            terminal.say(ROW.formatted("SERIAL", "STORED", "SIZE", "KIND", "CHANGE"));
        }
        for (VersionRow row : listing.versions()) {
            terminal.say(ROW.formatted(
                    Objects.toString(row.serial(), "-"),
                    Objects.toString(row.stored(), "-"),
                    row.size() == null ? "-" : size(row.size()),
                    row.kind(),
                    Objects.toString(row.change(), "-")));
        }
        if (!listing.candidates().isEmpty()) {
            terminal.say("");
            terminal.say("States that an apply could not store:");
            terminal.say("%-21s %s".formatted("CANDIDATE", "STORED"));
            listing.candidates().forEach(row -> terminal.say("%-21s %s".formatted(row.id(), row.stored())));
        }
    }

    private static String size(long bytes) {
        if (bytes < 1000) {
            return bytes + " B";
        }
        return bytes < 1_000_000
                ? String.format(Locale.ROOT, "%.1f kB", bytes / 1e3)
                : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
