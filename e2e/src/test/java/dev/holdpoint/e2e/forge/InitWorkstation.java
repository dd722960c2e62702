package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.admin.SettingsVerifyCommand;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.init.InitCommand;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.YamlDocuments;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A home folder in which a person runs {@code holdpoint init}, and the files that come of it. */
final class InitWorkstation {
    static final String IMAGE = "registry.example/holdpoint@sha256:" + "a".repeat(64);

    final Path home;
    final InstallFolder folder;
    final Map<String, String> environment = new HashMap<>();

    List<String> clusterFlags = List.of("--no-cluster", "--installer", "installer@shop.example");

    /** The prompts of the last interactive run. */
    final List<String> prompts = new ArrayList<>();

    InitWorkstation(Path home) {
        this.home = home;
        this.folder = new InstallFolder(home.resolve("holdpoint"));
        environment.put("HOME", home.toString());
    }

    /** Creates a key below the home folder, and returns its public line. */
    String key(String path, String... type) throws IOException {
        Path file = home.resolve(path);
        Files.createDirectories(file.getParent());
        List<String> command =
                new ArrayList<>(List.of("ssh-keygen", "-q", "-N", "", "-C", "test", "-f", file.toString()));
        command.addAll(type.length == 0 ? List.of("-t", "ed25519") : List.of(type));
        Processes.must(home, command.toArray(String[]::new));
        return Files.readString(Path.of(file + ".pub")).strip().replaceFirst(" test$", "");
    }

    /** Commits files to {@code main} of the clone in the home folder, and pushes them. */
    String push(String url, String token, Path caFile, Map<String, String> files) throws IOException {
        Path clone = Files.createDirectories(home.resolve("infra"));
        for (Map.Entry<String, String> file : files.entrySet()) {
            TextFile.write(clone.resolve(file.getKey()), file.getValue());
        }
        Processes.must(clone, "git", "init", "-q", "-b", "main");
        Processes.must(clone, "git", "add", ".");
        Processes.must(
                clone,
                "git",
                "-c",
                "user.name=Test",
                "-c",
                "user.email=test@shop.example",
                "commit",
                "-q",
                "-m",
                "Add files");
        Processes.must(
                clone,
                "env",
                "GIT_SSL_CAINFO=" + caFile,
                "git",
                "push",
                "-q",
                url.replace("://", "://user:" + token + "@"),
                "main");
        return Processes.must(clone, "git", "rev-parse", "HEAD").strip();
    }

    /** Runs without a terminal. */
    Cli run(String... flags) {
        return run(Optional.empty(), flags);
    }

    /** Runs on a terminal whose user types these lines. */
    Cli type(List<String> answers, String... flags) {
        Iterator<String> next = answers.iterator();
        prompts.clear();
        return run(
                Optional.of((prompt, hidden) -> {
                    prompts.add(((hidden ? "(hidden) " : "") + prompt).strip());
                    return next.hasNext() ? next.next() : null;
                }),
                flags);
    }

    private Cli run(Optional<UserSession.Keyboard> keyboard, String... flags) {
        List<String> args = new ArrayList<>(List.of(folder.root().toString(), "--image", IMAGE, "--offline"));
        args.addAll(clusterFlags);
        args.addAll(List.of(flags));
        return Cli.run(new InitCommand(Cli.session(environment, keyboard)), args.toArray(String[]::new));
    }

    static List<JsonNode> documents(Path file) throws IOException {
        return ((Parsed.Ok<List<JsonNode>>) YamlDocuments.read(Files.readString(file))).value();
    }

    static JsonNode spec(Path file) throws IOException {
        return documents(file).getFirst().path("spec");
    }

    JsonNode stack(String name) throws IOException {
        return spec(folder.stacks().resolve(name + ".yaml"));
    }

    JsonNode values() throws IOException {
        return documents(folder.values()).getFirst();
    }

    PrivateFolder secrets() throws IOException {
        return PrivateFolder.of(values().path("rosterPin").asText(), environment);
    }

    /** The decoded entries of one Secret. */
    Map<String, String> secret(String name) throws IOException {
        return documents(secrets().secrets()).stream()
                .filter(secret -> secret.at("/metadata/name").asText().equals(name))
                .flatMap(secret -> secret.path("data").propertyStream())
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new String(
                                Base64.getDecoder().decode(entry.getValue().asText()), StandardCharsets.UTF_8)));
    }

    /** The text of each file below a folder, by its relative path. */
    static Map<String, String> contents(Path root) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    /** Checks all settings against their CRDs, and then their signatures against the pinned roster. */
    Cli verify() throws IOException {
        Path all = Files.writeString(
                home.resolve("all.yaml"),
                String.join("---\n", contents(folder.settings()).values()));
        for (JsonNode document : documents(all)) {
            assertThat(CrdSchema.of(document.path("kind").asText()).problem(document.path("spec")))
                    .isEmpty();
        }
        return Cli.run(
                new SettingsVerifyCommand(),
                "-f",
                all.toString(),
                "--root",
                values().path("rosterPin").asText());
    }
}
