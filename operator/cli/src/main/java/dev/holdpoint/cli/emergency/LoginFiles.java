package dev.holdpoint.cli.emergency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.AwsCli;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.host.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of one stack's emergency login. The credentials are below the clone's {@code .git}, and the overrides are excluded from Git. */
final class LoginFiles {
    private static final String FOLDER = "holdpoint-emergency-";
    private static final String SCRIPT = "login.sh";
    private static final String OVERRIDES = "holdpoint_*_override.tf";

    /** The script keeps each replaced variable under this prefix, so that a second sign-in in the same shell finds the user's login. */
    private static final String SAVED = "HOLDPOINT_OWN_";

    private static final String IS_SAVED = SAVED + "LOGIN";
    private static final List<String> REPLACED = Stream.concat(
                    Stream.of("AWS_PROFILE", "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"),
                    AwsCli.CREDENTIAL_VARIABLES.stream())
            .toList();

    private final Path checkout;
    private final Path exclude;
    private final Path folder;

    LoginFiles(GitWork git, String stack) {
        checkout = Path.of(git.value("rev-parse", "--show-toplevel"));
        exclude = checkout.resolve(new GitWork(checkout).value("rev-parse", "--git-path", "info/exclude"));
        folder = Path.of(git.value("rev-parse", "--absolute-git-dir"), FOLDER + stack);
    }

    /** The shell command that makes the written login the current one. */
    static String activation(String stack) {
        return ". \"$(git rev-parse --absolute-git-dir)\"/" + ShellWord.of(FOLDER + stack + "/" + SCRIPT);
    }

    /** The environment as it was before any emergency login was activated. */
    static Map<String, String> ownLogin(Map<String, String> environment) {
        Map<String, String> own = new HashMap<>(environment);
        if (own.containsKey(IS_SAVED)) {
            REPLACED.forEach(name -> own.compute(name, (any, now) -> environment.get(SAVED + name)));
        }
        return own;
    }

    UnitCopy unit() {
        return new UnitCopy(checkout, folder.resolve("unit"));
    }

    /** Adds to the script that activates the written login. */
    void onActivation(String commands) throws IOException {
        Files.writeString(folder.resolve(SCRIPT), commands, StandardOpenOption.APPEND);
    }

    /** @param overrides by path from the repository's root */
    void write(Map<EmergencyProfile, JsonNode> sessions, Map<String, String> overrides) throws IOException {
        removeLogin();
        writePrivate(
                "config",
                sessions.entrySet().stream()
                        .map(it -> section(it.getKey(), it.getValue()))
                        .collect(Collectors.joining("\n")));
        writePrivate("credentials", "");
        writePrivate(
                SCRIPT,
                script(sessions.keySet().stream().anyMatch(it -> it.name().equals(EmergencyProfile.PROVIDERS))));
        writePrivate("overrides", String.join("\n", overrides.keySet()));
        if (!Files.exists(exclude) || !Files.readAllLines(exclude).contains(OVERRIDES)) {
            Files.createDirectories(exclude.getParent());
            Files.writeString(exclude, "\n" + OVERRIDES + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        for (Map.Entry<String, String> file : overrides.entrySet()) {
            Path path = checkout.resolve(file.getKey());
            // Terragrunt's units list modules that the checkout has in another folder.
            if (Files.isDirectory(path.getParent())) {
                Files.writeString(
                        path,
                        file.getValue(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    /** Returns whether there was a login. */
    boolean remove() throws IOException {
        removeLogin();
        unit().remove();
        return Files.deleteIfExists(folder);
    }

    /** A unit's copy stays, because it has the plan file. */
    private void removeLogin() throws IOException {
        Path list = folder.resolve("overrides");
        if (Files.exists(list)) {
            for (String file : Files.readAllLines(list)) {
                Files.deleteIfExists(checkout.resolve(file));
            }
        }
        for (String name : List.of("config", "credentials", SCRIPT, "overrides")) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }

    private void writePrivate(String name, String text) throws IOException {
        Files.writeString(FileAccess.createPrivate(folder.resolve(name)), text);
    }

    private static String section(EmergencyProfile profile, JsonNode keys) {
        return "[" + (profile.name().equals("default") ? "" : "profile ") + profile.name() + "]\n"
                + "aws_access_key_id = " + keys.path("AccessKeyId").asText() + "\n"
                + "aws_secret_access_key = " + keys.path("SecretAccessKey").asText() + "\n"
                + "aws_session_token = " + keys.path("SessionToken").asText() + "\n"
                + profile.region().map(it -> "region = " + it + "\n").orElse("");
    }

    /** The empty credentials file hides the user's, whose profiles would win over those of the same name. */
    private String script(boolean hasProviderProfile) {
        return "if [ -z \"${" + IS_SAVED + "-}\" ]; then\n  export " + IS_SAVED + "=saved\n"
                + REPLACED.stream()
                        .map(name -> "  [ -z \"${%1$s-}\" ] || export %2$s%1$s=\"$%1$s\"\n".formatted(name, SAVED))
                        .collect(Collectors.joining())
                + "fi\nunset " + String.join(" ", REPLACED) + "\n"
                + "export AWS_CONFIG_FILE=" + ShellWord.of(folder.resolve("config")) + "\n"
                + "export AWS_SHARED_CREDENTIALS_FILE=" + ShellWord.of(folder.resolve("credentials")) + "\n"
                + (hasProviderProfile ? "export AWS_PROFILE=" + EmergencyProfile.PROVIDERS + "\n" : "");
    }
}
