package dev.holdpoint.e2e.git;

import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.SshGit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;

/** The same promises where the repository is reached by SSH. */
@InPodLane
class SshServerRepositoryTest extends RepositoryContractTest {
    private SshGit server;

    @Override
    JGitRepository open(GitRole role) {
        if (server == null) {
            server = new SshGit(scene.folder.resolve("ssh"), SshServerRepositoryTest::rights, "ed25519");
            guardLedger();
        }
        return scene.repository(server.remote(scene.bare, role.name().toLowerCase(Locale.ROOT)));
    }

    /** The rule for the base branch is the site's own hook. */
    private static String rights(String user, String command) {
        if (user.equals("reader") && command.startsWith("git-receive-pack")) {
            return "echo 'this key can only read' >&2; exit 1";
        }
        return SshGit.Shell.with(command, "HOLDPOINT_BASE_BRANCH", "main", "BY_SSH", "yes");
    }

    /** The ledger is the attestor's; whoever works on the server's disk may do anything. */
    private void guardLedger() {
        Path hook = scene.bare.resolve("hooks/pre-receive");
        try {
            Files.writeString(hook, "#!/bin/sh\n[ -z \"$BY_SSH\" ] || ! grep -q refs/heads/holdpoint-ledger\n");
            Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }
}
