package dev.holdpoint.e2e.incident;

import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.LinkedMirror;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A machine with an engine, the real provider and credentials for the fake AWS: all that an agent needs for an accident. The
 * provider is named as one in development, so that its hundreds of megabytes are not hashed at each command.
 *
 * @see <a href="https://opentofu.org/docs/cli/config/config-file/#development-overrides-for-provider-developers">overrides</a>
 */
final class Laptop {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Path engine;
    private final Path configuration;
    private final Map<String, String> environment;

    /** @param scratch for the provider's links and the engine's own configuration */
    Laptop(Path engine, ProviderPackage provider, String endpoint, Path scratch) throws IOException {
        this.engine = engine;
        this.environment = new HashMap<>(FakeAws.environmentAt(endpoint));
        Path mirror = LinkedMirror.make(provider, scratch.resolve("mirror"));
        configuration = TextFile.write(
                scratch.resolve("laptop.tfrc"), """
                provider_installation {
                  dev_overrides {
                    "%s" = "%s"
                  }
                  filesystem_mirror {
                    path = "%s"
                  }
                }
                """.formatted(provider.source(), provider.folder(), mirror));
    }

    /** From now on the engine finds this in its environment as well. */
    void set(String name, String value) {
        environment.put(name, value);
    }

    /** Runs the engine in a folder; it must go well. */
    String run(Path folder, String... words) {
        return command(folder, words).run();
    }

    /** Runs the engine in a folder, however it ends. */
    Command.Result attempt(Path folder, String... words) {
        return command(folder, words).attempt();
    }

    private Command command(Path folder, String... words) {
        String[] all = new String[words.length + 1];
        all[0] = engine.toString();
        System.arraycopy(words, 0, all, 1, words.length);
        Command command = Command.of(all)
                .in(folder)
                .within(PATIENCE)
                .with("CHECKPOINT_DISABLE", "1")
                .with("TF_CLI_CONFIG_FILE", configuration.toString());
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            command = command.with(variable.getKey(), variable.getValue());
        }
        return command;
    }

    /** A folder with this configuration, ready to plan where its state is a file. */
    Path open(Path folder, String main) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("main.tf"), main);
        return folder;
    }
}
