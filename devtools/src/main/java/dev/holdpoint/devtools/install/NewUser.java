package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.forge.GiteaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Ada's machine: a home folder with her SSH key, the unpacked CLI archive and a clone. Her shell has no Java, Helm or kubectl, and nothing
 * of Holdpoint's checkout.
 */
public record NewUser(Path home, Path kubeconfig, Path authority, Map<String, String> variables) {
    private static final List<String> TOOLS = List.of("sh", "git", "ssh-keygen", "readlink");

    public NewUser(Path home, Path kubeconfig, Path authority) {
        this(home, kubeconfig, authority, Map.of());
    }

    /** Her environment, as {@code NAME=VALUE}, without the PATH. */
    List<String> environment() {
        return Stream.concat(
                        Stream.of("HOME=" + home, "KUBECONFIG=" + kubeconfig),
                        variables.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()))
                .toList();
    }

    public void unpack(Path archive, String name) throws IOException {
        Command.of("tar", "-xzf", archive.toString()).in(home).run();
        link(home.resolve(name).resolve("bin/holdpoint"));
    }

    /** Puts a program on her PATH. */
    public void link(Path program) throws IOException {
        Files.createSymbolicLink(Files.createDirectories(home.resolve("bin")).resolve(program.getFileName()), program);
    }

    /** Creates her key, adds it to her account, and clones the repository. */
    public void signUp(GiteaServer gitea, String repository) throws IOException {
        signUp(gitea, repository, "ada");
    }

    /** The same for another person. */
    public void signUp(GiteaServer gitea, String repository, String login) throws IOException {
        for (String tool : TOOLS) {
            link(Path.of(Command.of("sh", "-c", "command -v " + tool).run().strip()));
        }
        Files.createDirectories(home.resolve(".ssh"));
        Files.createDirectories(checkout());
        Files.writeString(home.resolve(".gitconfig"), """
                [user]
                name = %s
                email = %s@shop.example
                [http]
                sslCAInfo = %s
                [credential]
                helper = store
                """.formatted(
                        Character.toUpperCase(login.charAt(0)) + login.substring(1), login, authority));
        Files.writeString(
                home.resolve(".git-credentials"),
                "https://" + login + ":" + gitea.token(login) + "@" + gitea.host() + "\n");
        type("ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519");
        gitea.admin()
                .post(
                        "/admin/users/" + login + "/keys",
                        Map.of(
                                "title",
                                "laptop",
                                "key",
                                Files.readString(home.resolve(".ssh/id_ed25519.pub"))
                                        .strip()));
        type("git clone -q " + gitea.url() + "/" + repository + ".git .");
    }

    public Path checkout() {
        return home.resolve("infra");
    }

    /** Types a line in the checkout. */
    public Command.Result attempt(String line) {
        List<String> words = new ArrayList<>(List.of("env", "-i", "PATH=" + home.resolve("bin")));
        words.addAll(environment());
        words.addAll(List.of("sh", "-ec", line));
        Command.Result result =
                Command.of(words).in(checkout()).within(Duration.ofMinutes(12)).attempt();
        System.err.println(LocalTime.now(ZoneOffset.UTC).withNano(0) + " $ " + line + "\n" + result.output());
        return result;
    }

    /** The same for a line that must succeed; returns its output. */
    public String type(String line) {
        Command.Result result = attempt(line);
        if (!result.ok()) {
            throw new ClusterTrouble(
                    "`" + line + "` ended with " + result.exit() + ":\n" + result.output(),
                    "Correct what its output names.");
        }
        return result.output();
    }
}
