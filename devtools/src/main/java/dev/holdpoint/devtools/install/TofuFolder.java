package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A root module on a person's machine, where they run OpenTofu without Holdpoint.
 *
 * @param environment what the person has exported
 */
public record TofuFolder(Path engine, Path module, Map<String, String> environment) {

    /**
     * Runs {@code init} with a provider from this machine.
     *
     * @param unpacked the folder with the provider's program
     */
    public void init(CondaProvider provider, Path unpacked) {
        Path plugins = module.resolve(".plugins");
        Path version = plugins.resolve("registry.opentofu.org")
                .resolve(provider.source())
                .resolve(provider.version());
        try {
            Files.createSymbolicLink(Files.createDirectories(version).resolve(unpacked.getFileName()), unpacked);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot link the provider into " + plugins, e);
        }
        TextFile.write(configuration(), "");
        tofu("init", "-input=false", "-plugin-dir=" + plugins).run();
    }

    public Command tofu(String... words) {
        return Command.of(Stream.concat(Stream.of(engine.toString()), Stream.of(words))
                        .toList())
                .in(module)
                .with("TF_CLI_CONFIG_FILE", configuration().toString())
                .with(environment);
    }

    /** The machine's own CLI configuration could name other mirrors, or add warnings to the output. */
    private Path configuration() {
        return module.resolve(".tofurc");
    }
}
