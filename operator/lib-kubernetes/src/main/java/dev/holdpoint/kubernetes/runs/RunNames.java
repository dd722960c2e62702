package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The namespace and Job name for each kind of run. */
final class RunNames {
    /** The one account of all render runs: it may do nothing. */
    static final String RENDER_ACCOUNT = "render";

    /** Characters of a Job's name: its pods' names add six, and 63 is the limit. */
    private static final int NAME_LENGTH = 40;

    private RunNames() {}

    static String namespace(RunKind kind) {
        return switch (kind) {
            case PLAN -> Namespaces.RUNS_PLAN;
            case RENDER -> Namespaces.RUNS_RENDER;
            case APPLY -> Namespaces.RUNS_APPLY;
        };
    }

    static Optional<RunKind> kind(String namespace) {
        return List.of(RunKind.values()).stream()
                .filter(kind -> namespace(kind).equals(namespace))
                .findFirst();
    }

    /** @param number of this process, which its desk's key tells apart from any other */
    static String standby(RunKind kind, RunEndpoint desk, int number) {
        return named(
                kind.word() + RunLabels.WARM,
                String.join("/", "standby", kind.word(), desk.pin().hex(), Integer.toString(number)));
    }

    /** Derived from what the run is, so that starting it twice finds the first. */
    static String job(RunKind kind, String asker, String changeUid, int round, int attempt) {
        return named(
                kind.word() + "-",
                String.join("/", kind.word(), asker, changeUid, Integer.toString(round), Integer.toString(attempt)));
    }

    private static String named(String prefix, String identity) {
        return prefix + Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).shortName(NAME_LENGTH);
    }
}
