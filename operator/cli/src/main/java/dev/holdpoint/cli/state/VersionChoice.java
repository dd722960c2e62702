package dev.holdpoint.cli.state;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code --serial} and {@code --candidate}, which select a stored state other than the current one. */
final class VersionChoice {
    @Parameters(paramLabel = "STACK", description = "name of the stack")
    String stack;

    @Mixin
    private StateKeyOption key = new StateKeyOption();

    @Option(
            names = "--serial",
            paramLabel = "N",
            description = "a version from `state list` (default: the current one)")
    private Long serial;

    @Option(names = "--candidate", paramLabel = "ID", description = "a state that an apply could not store")
    private String candidate;

    byte[] read(KubernetesClient client) {
        VersionReader reader = new VersionReader(client, stack, key.file());
        if (serial != null && candidate != null) {
            throw UserError.badInput("pass --serial or --candidate, not both");
        }
        if (candidate != null) {
            return reader.read(reader.candidate(candidate));
        }
        return reader.read(serial == null ? reader.current() : reader.version(serial));
    }

    /** The same, except that the current state needs no permission to list Secrets. */
    byte[] pull(KubernetesClient client) {
        return serial == null && candidate == null
                ? new StateReader(new StateClient(client), stack, key.file()).state()
                : read(client);
    }
}
