package dev.holdpoint.devtools.install;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Beside;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.dist.CliArchive;
import dev.holdpoint.devtools.dist.ReleaseInfo;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaSetup;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The starting point of docs/start/getting-started.md: a cluster without Holdpoint, the example application on Gitea and in a mock AWS, and its
 * owner's home folder with the CLI archive.
 */
public final class FirstDay implements ClusterInstallation {
    static final String HOME = "home";
    public static final String REPOSITORY = "shop/webapp";

    private final Path root;
    private final Cache cache;
    private final String name;
    private final Progress progress;
    private final ExampleShop servers;
    private final ExampleWebapp webapp;

    /** @param name of the cluster */
    public FirstDay(Path root, Cache cache, String name, Progress progress) {
        this.root = root;
        this.cache = cache;
        this.name = name;
        this.progress = progress;
        this.servers = new ExampleShop(root, cache, name, progress);
        this.webapp = new ExampleWebapp(root, cache, progress);
    }

    @Override
    public void surround(LocalCluster cluster) {
        surround(cluster, webapp.files());
    }

    /** Starts the servers, with the files of a folder in the repository. */
    public void surround(LocalCluster cluster, Path files) {
        try {
            new LocalRegistry(cache, progress)
                    .with(CondaProvider.AWS)
                    .with(CondaProvider.RANDOM)
                    .withTerraform(ExampleWebapp.TERRAFORM, webapp.terraform())
                    .withModule(ExampleWebapp.MODULE, webapp.moduleVersions())
                    .start(cluster, name);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot fill the local registry", e);
        }
        Moto.find(cache, progress)
                .orElseThrow(() -> new ClusterTrouble(Moto.missing(), "Install python3-venv, and run this again."))
                .start(servers.guests(), cluster.nodeAddress(), cluster.port(FakeAws.PORT));
        servers.host(cluster, files, REPOSITORY);
        GiteaSetup.shareAccount(gitea(cluster), REPOSITORY);
    }

    @Override
    public void prepare(LocalCluster cluster) {}

    /** Sets up the home folder and applies the example with Terraform, unless that is done. */
    @Override
    public void install(LocalCluster cluster) {
        if (isSetUp()) {
            return;
        }
        if (Files.exists(home())) {
            throw new ClusterTrouble(
                    "an earlier set-up of this cluster was interrupted",
                    "Remove it, then run this again: ./holdpoint dev down --name=" + name);
        }
        NewUser ada = user(cluster);
        try {
            signUp(ada, cluster);
            TextFile.secret(ada.checkout().resolve("terraform.tfvars"), webapp.variables());
            // Terraform mostly waits for the database, so the image and the archive are built meanwhile.
            Beside.run(
                    () -> progress.step(
                            "applying examples/webapp with Terraform",
                            () -> ada.type("terraform init >/dev/null && terraform apply -auto-approve >~/apply.log")),
                    () -> download(ada, cluster));
            writeShell(ada);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set up " + home(), e);
        }
    }

    public void download(NewUser ada, LocalCluster cluster) {
        String image = new Images(root, cache, progress)
                .importTo(cluster, Optional.empty())
                .holdpoint();
        ReleaseInfo release = ReleaseInfo.of(root, Optional.of(image));
        try {
            ada.unpack(
                    new CliArchive(root, cache, progress).write(release, home().resolve("Downloads")), release.name());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack the CLI into " + home(), e);
        }
    }

    public void signUp(NewUser ada, LocalCluster cluster) throws IOException {
        GiteaServer gitea = gitea(cluster);
        ada.signUp(gitea, REPOSITORY);
        ada.link(webapp.terraform());
        TextFile.secret(home().resolve("read-token"), gitea.token("reader") + "\n");
        TextFile.secret(home().resolve("bot-token"), gitea.token("operator") + "\n");

        TextFile.write(home().resolve(".terraformrc"), webapp.cliConfiguration(LocalRegistry.url(cluster)));
    }

    /** Points {@code init} at this machine's stand-ins for the forge, the registries and AWS. The shell splits these flags at spaces, so
     * they name a copy of the certificate outside the cache. */
    private String localFlags(LocalCluster cluster) {
        return ("--repo %1$s --ca-file %2$s --provider-registry %3$s --module-registry %3$s --release-mirror %3$s"
                        + " --provider-ca-file %2$s --cloud-env AWS_ENDPOINT_URL=%4$s --set pullPolicy=Never")
                .formatted(
                        gitea(cluster).url() + "/" + REPOSITORY,
                        TextFile.write(
                                servers.guests().temporaryFolder().resolve("ca.crt"),
                                gitea(cluster).caBundle()),
                        LocalRegistry.url(cluster),
                        FakeAws.endpoint(cluster));
    }

    /** The shell starts without the caller's environment, so that no real cloud credential reaches it. */
    private void writeShell(NewUser ada) {
        Path kubectl = new GoTools(root, cache, progress).binary(GoTool.KUBECTL);
        TextFile.script(shell(), """
                #!/bin/sh
                cd %s && exec env -i TERM="$TERM" LANG=C.UTF-8 PATH=%s:"$PATH" %s bash "$@"
                """.formatted(
                        ShellWord.of(ada.checkout()),
                        ShellWord.of(home().resolve("bin") + ":" + kubectl.getParent()),
                        ada.environment().stream().map(ShellWord::of).collect(Collectors.joining(" "))));
    }

    public boolean isSetUp() {
        return Files.exists(shell());
    }

    /** The instructions that {@code dev up --empty} and {@code dev status} print. */
    public String howToUse(LocalCluster cluster) {
        GiteaServer gitea = gitea(cluster);
        return """
                examples/webapp is applied to a mock AWS, account 123456789012.
                Its repository is %s (user ada, password %s).
                Open a shell as Ada, in her clone:

                  %s

                Then follow docs/start/getting-started.md, and add $LOCAL_FLAGS to its init command.
                """.formatted(gitea.url() + "/" + REPOSITORY, gitea.password("ada"), ShellWord.of(shell()));
    }

    public GiteaServer gitea(LocalCluster cluster) {
        return servers.gitea(cluster);
    }

    public NewUser user(LocalCluster cluster) {
        Path authority = cluster.authority().certificateFile();
        Map<String, String> variables = new TreeMap<>(FakeAws.environment(cluster));
        variables.put("SSL_CERT_FILE", authority.toString());
        variables.put("LOCAL_FLAGS", localFlags(cluster));
        return new NewUser(home(), cluster.adminKubeconfig(), authority, variables);
    }

    private Path home() {
        return cache.folder("clusters", name).resolve(HOME);
    }

    private Path shell() {
        return home().resolve("shell");
    }
}
