package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Prepares what a stack's {@link RunVariables} ask for, in the engine's container, before a plan or an apply. */
final class RunEnvironment implements AutoCloseable {
    /** A folder that {@link EngineProcess} puts first on the {@code PATH}. */
    static final String TOOLS_PATH = "HOLDPOINT_TOOLS_PATH";

    private static final byte[] SHEBANG = {'#', '!'};

    private final Map<String, String> variables;
    private final Optional<AzureTokenServer> azure;

    /** @param given the assignment's environment, with the stack's secrets */
    RunEnvironment(RunPaths paths, Map<String, String> given) throws IOException {
        variables = new HashMap<>(given);
        // A stack names the token by its path in a pod, and the run may have another root.
        variables.replace(
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                RunPaths.CLOUD_FOLDER + "/token",
                paths.cloudToken().toString());
        if (given.containsKey(RunVariables.SCRIPTS)) {
            makeScriptsExecutable(paths.tree());
        }
        if (given.containsKey(RunVariables.TOOLS)) {
            variables.put(TOOLS_PATH, paths.tools().toString());
            // Bytecode beside a script would be stored with the plan as a file that it wrote.
            variables.put("PYTHONDONTWRITEBYTECODE", "1");
        }
        if (given.containsKey(RunVariables.GOOGLE_PROVIDER)) {
            GoogleCredentialFile.write(paths, given).forEach(variables::putIfAbsent);
        }
        if (given.containsKey(RunVariables.AWS_CONFIG)) {
            Path file = Files.writeString(paths.run().resolve("aws-config"), variables.remove(RunVariables.AWS_CONFIG));
            variables.put("AWS_CONFIG_FILE", file.toString());
        }
        boolean ownSource = given.keySet().stream().anyMatch(name -> name.startsWith("ARM_OIDC_"));
        azure = given.containsKey(RunVariables.AZURE) && !ownSource
                ? Optional.of(new AzureTokenServer(paths.cloudToken()))
                : Optional.empty();
        azure.ifPresent(server -> server.variables().forEach(variables::putIfAbsent));
    }

    /** The given variables and the added ones. */
    Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /** A tree's digest does not cover file modes, so a file's mode follows from its content. */
    private static void makeScriptsExecutable(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path file : all.filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                try (InputStream content = Files.newInputStream(file)) {
                    if (Arrays.equals(content.readNBytes(SHEBANG.length), SHEBANG)) {
                        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        azure.ifPresent(AzureTokenServer::close);
    }
}
