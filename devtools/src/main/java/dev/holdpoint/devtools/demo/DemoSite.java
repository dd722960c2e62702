package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.LocalInstallation;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The demo's environment: a cluster with Holdpoint installed, a Git server, and approvers with keys.
 *
 * @param kubectl the kubectl binary
 * @param people folder with the people's keys
 * @param passwords folder with the Git server's passwords, one file per user
 * @param gitUrl the repository's URL
 * @param rosterRoot fingerprint of the first roster, as the installation pins it
 * @param engine the engine's binary, for the agent's local plans
 * @param holdpoint how to start the command on this machine
 * @param aws the fake AWS that the demo stack uses; empty if the stack has only the engine's built-in resources
 */
public record DemoSite(
        LocalCluster cluster,
        Path kubectl,
        Path people,
        Path passwords,
        String gitUrl,
        String rosterRoot,
        Path engine,
        Path holdpoint,
        Path folder,
        Optional<FakeAws> aws) {
    /**
     * On a cluster that runs.
     *
     * @param holdpoint how to start the command on this machine
     * @param folder for clones and files, made when it is not there
     */
    public static DemoSite of(
            LocalCluster cluster,
            LocalInstallation installation,
            GoTools tools,
            Path holdpoint,
            Path folder,
            Optional<FakeAws> aws) {
        return new DemoSite(
                cluster,
                tools.binary(GoTool.KUBECTL),
                installation.people(),
                installation.passwords(cluster),
                installation.repositoryUrl(cluster),
                installation.rosterPin(),
                tools.binary(GoTool.TOFU),
                holdpoint,
                folder,
                aws);
    }

    /** A user's password at the Git server. */
    String password(String user) {
        return TextFile.readIfThere(passwords.resolve(user)).orElseThrow().strip();
    }

    DemoPerson person(String name) {
        return DemoPerson.in(people, name);
    }
}
