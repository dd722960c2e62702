package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.devtools.git.GitServerMain;
import dev.holdpoint.devtools.git.GitSite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The plain Git server of a local installation: its users, their keys and one seeded repository. */
public final class LocalGitServer {
    public static final List<String> PEOPLE = List.of("ada", "ben", "cleo");

    private static final String REPOSITORY = "infra";

    private final Path folder;

    LocalGitServer(Path folder) {
        this.folder = folder;
    }

    static String url(LocalCluster cluster) {
        return "https://" + host(cluster) + "/" + REPOSITORY + ".git";
    }

    static String host(LocalCluster cluster) {
        return cluster.nodeAddress() + ":" + cluster.port(NodePorts.GIT);
    }

    /**
     * Creates whatever is missing and starts the server.
     *
     * @param people folder for the users' SSH keys
     * @param seed resource folder with the repository's first files
     */
    void start(LocalCluster cluster, Daemons daemons, Path people, String seed) {
        GitSite site = GitSite.make(
                folder, "main", cluster.authority(), List.of(cluster.nodeAddress(), "127.0.0.1", "localhost"));
        site.user("operator", GitRole.OPERATOR);
        site.user("attestor", GitRole.ATTESTOR);
        site.user("reader", GitRole.READER);
        PEOPLE.forEach(person -> {
            site.user(person, GitRole.PERSON);
            DemoPerson.in(people, person);
        });
        DemoPerson.in(people, "operator");
        DemoPerson.in(people, "attestor");
        Seed.fill(site.repository(REPOSITORY), DemoPerson.in(people, "ada"), seed);
        GitServerMain.start(daemons, folder, cluster.port(NodePorts.GIT), cluster.nodeAddress());
    }

    /** Kills the server, runs the action, and starts the server again. */
    void whileDown(LocalCluster cluster, Runnable action) {
        Daemons daemons = new Daemons(folder.resolveSibling("guests"));
        daemons.stop(GitServerMain.DAEMON, Duration.ZERO);
        try {
            action.run();
        } finally {
            GitServerMain.start(daemons, folder, cluster.port(NodePorts.GIT), cluster.nodeAddress());
        }
    }
}
