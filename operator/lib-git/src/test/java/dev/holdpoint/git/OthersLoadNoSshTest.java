package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most repositories are reached by https: their roles and runs pay nothing for those that are not. */
@Tag("slow")
class OthersLoadNoSshTest {
    /** A role that looks at a repository whose server is away. */
    static final class Look {
        public static void main(String[] folder) {
            GitRemote remote = new GitRemote(
                    "https://127.0.0.1:1/infra.git",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    GitRemote.Limits.USUAL);
            try (JGitRepository repository = new JGitRepository(Path.of(folder[0]), remote)) {
                repository.fetch();
            } catch (Unavailable e) {
                System.out.println("looked");
            }
        }
    }

    @Test
    void whoever_speaks_https_loads_no_class_of_the_ssh_library(@TempDir Path folder) {
        String classes = Processes.must(
                folder,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:class+load",
                "-cp",
                System.getProperty("java.class.path"),
                Look.class.getName(),
                folder.resolve("objects").toString());
        assertThat(classes)
                .contains("looked", "org.eclipse.jgit.transport.TransportHttp")
                .doesNotContain("org.apache.sshd", "org.eclipse.jgit.transport.sshd", "SshLogin");
    }
}
