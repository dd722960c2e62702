package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.StateHistory;
import dev.holdpoint.ports.StoredVersion;
import dev.holdpoint.ports.StoredVersion.Facts;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code state list}. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the stored versions of a stack's state, and the states that an apply could not store. Needs no key.",
            "Exit 0; 2 for bad input; 6 without RBAC permission."
        })
public final class StateListCommand implements Callable<Integer> {
    private static final String ROW = "%-8s %-21s %-10s %-13s %s%n";

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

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
    public Integer call() {
        return UserError.reported(spec, () -> {
            try (KubernetesClient client = options.client()) {
                VersionReader reader = new VersionReader(client, stack, key);
                Listing listing = listing(reader.history());
                if (results.areJson()) {
                    results.print(listing);
                } else {
                    print(listing, spec.commandLine().getOut());
                }
                PrintWriter err = spec.commandLine().getErr();
                reader.unreadable().forEach(why -> err.println("warning: a version has no known serial: " + why));
                err.flush();
                return Exit.DONE;
            }
        });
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

    private static void print(Listing listing, PrintWriter out) {
        if (listing.versions().isEmpty()) {
            out.println("The stack " + listing.stack() + " has no state yet.");
        } else {
            out.printf(ROW, "SERIAL", "STORED", "SIZE", "KIND", "CHANGE");
        }
        for (VersionRow row : listing.versions()) {
            out.printf(
                    ROW,
                    Objects.toString(row.serial(), "-"),
                    Objects.toString(row.stored(), "-"),
                    row.size() == null ? "-" : size(row.size()),
                    row.kind(),
                    StateContents.printable(Objects.toString(row.change(), "-")));
        }
        if (!listing.candidates().isEmpty()) {
            out.printf("%nStates that an apply could not store:%n%-21s %s%n", "CANDIDATE", "STORED");
            listing.candidates().forEach(row -> out.printf("%-21s %s%n", row.id(), row.stored()));
        }
        out.flush();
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
