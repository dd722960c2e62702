package dev.holdpoint.devtools.image;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An engine of this machine, to be put into an image.
 *
 * @param version as {@code 1.11.4}
 */
public record EngineProgram(EngineName name, String version, Path binary) {
    private static final Pattern SAYS = Pattern.compile("(?m)^(OpenTofu|Terraform) v([0-9]+\\.[0-9]+\\.[0-9]+)$");

    /** The one that this project pins; built when it is not in the cache. */
    public static EngineProgram openTofu(GoTools tools) {
        return new EngineProgram(EngineName.OpenTofu, tools.tofuVersion(), tools.binary(GoTool.TOFU));
    }

    /** Terraform is never brought along: it is used where a machine has it on the PATH. */
    public static Optional<EngineProgram> terraform() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(folder -> Path.of(folder, "terraform"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(EngineProgram::at);
    }

    /**
     * Asks a program what it is.
     *
     * @throws ClusterTrouble if it is no release of either engine
     */
    public static EngineProgram at(Path program) {
        String remedy = "Name the program of a released Terraform or OpenTofu itself, not a script that starts it.";
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new ClusterTrouble(program + " is no program", remedy);
        }
        try {
            Path binary = program.toRealPath();
            Matcher says = SAYS.matcher(Command.of(binary.toString(), "version")
                    .with("CHECKPOINT_DISABLE", "1")
                    .with("TF_CLI_CONFIG_FILE", "/dev/null")
                    .attempt()
                    .output());
            if (!says.find()) {
                throw new ClusterTrouble("`" + program + " version` names no release of Terraform or OpenTofu", remedy);
            }
            return new EngineProgram(EngineName.valueOf(says.group(1)), says.group(2), binary);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + program, e);
        }
    }

    /** Where runs look for it in its image. */
    String inImage() {
        return switch (name) {
            case OpenTofu -> "/engine/tofu";
            case Terraform -> "/engine/terraform";
        };
    }
}
