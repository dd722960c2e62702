package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.Beside;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaSetup;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a team has before it installs Holdpoint: {@code examples/shop} and {@link ExampleOrders} on a Gitea, and a provider registry. */
public final class ExampleShop {
    /** The stacks of {@code examples/shop}, which share their modules. */
    public static final List<String> SERVICE_STACKS = List.of("prod", "staging");

    public static final List<String> STACKS = Stream.concat(Stream.of(ExampleOrders.STACK), SERVICE_STACKS.stream())
            .toList();

    public static final String REPOSITORY = "shop/infra";

    private static final List<String> PEOPLE = List.of("ada", "ben", "cleo");

    private final Path root;
    private final Path examples;
    private final Cache cache;
    private final String name;
    private final Progress progress;
    private final GoTools tools;

    /** @param name of the cluster */
    public ExampleShop(Path root, Cache cache, String name, Progress progress) {
        this.root = root;
        this.examples = root.resolve("examples");
        this.cache = cache;
        this.name = name;
        this.progress = progress;
        this.tools = new GoTools(root, cache, progress);
    }

    public GiteaServer gitea(LocalCluster cluster) {
        return new GiteaServer(
                cache.folder("clusters", name, "gitea"),
                cluster.authority(),
                cluster.nodeAddress(),
                cluster.port(NodePorts.GITEA));
    }

    /** Whether the cluster was started with this example. */
    public boolean isSetUp() {
        return Files.exists(cache.folder("clusters", name).resolve("gitea"));
    }

    public ExampleOrders orders(LocalCluster cluster) {
        return new ExampleOrders(root, cache, name, progress, cluster);
    }

    /** The processes that run beside the cluster and end with it. */
    public Daemons guests() {
        return new Daemons(cache.folder("clusters", name, "guests"));
    }

    public String gitUrl(LocalCluster cluster) {
        return gitea(cluster).url() + "/" + REPOSITORY + ".git";
    }

    /** The database password of a stack, made when it is first asked for. */
    public String databasePassword(String stack) {
        Path file = cache.folder("clusters", name, "people").resolve(stack + "-database");
        return TextFile.readIfThere(file).orElseGet(() -> {
            String password = UUID.randomUUID().toString();
            TextFile.write(file, password);
            return password;
        });
    }

    /** Starts all servers, and creates the repository and the database unless they exist. */
    public void start(LocalCluster cluster) {
        new LocalRegistry(cache, progress)
                .with(CondaProvider.RANDOM)
                .with(CondaProvider.POSTGRESQL)
                .start(cluster, name);
        Path files = cache.folder("clusters", name).resolve("example");
        FileTree.delete(files);
        Command.of("cp", "-R", examples.resolve("shop").toString(), files.toString())
                .run();
        Command.of(
                        "cp",
                        "-R",
                        examples.resolve("orders").toString(),
                        files.resolve(ExampleOrders.FOLDER).toString())
                .run();
        Beside.run(() -> orders(cluster).start(guests()), () -> host(cluster, files, REPOSITORY));
    }

    /** Starts Gitea, and creates a repository {@code OWNER/NAME} with the files of a folder unless it exists. */
    public void host(LocalCluster cluster, Path files, String repository) {
        String[] ownerAndName = repository.split("/", 2);
        GiteaServer gitea = gitea(cluster);
        gitea.start(tools.binary(GoTool.GITEA), guests());
        if (Files.exists(gitea.repositoryFolder(ownerAndName[0], ownerAndName[1]))) {
            return;
        }
        gitea.createRepository(
                ownerAndName[0],
                ownerAndName[1],
                Stream.concat(Stream.of("operator", "attestor"), PEOPLE.stream())
                        .toList());
        push(cluster, gitea, files, repository);
        GiteaSetup.restrict(gitea, repository);
    }

    private void push(LocalCluster cluster, GiteaServer gitea, Path files, String repository) {
        Path work = cache.folder("clusters", name).resolve("first-commit");
        FileTree.delete(work);
        Command.of("cp", "-R", files.toString(), work.toString()).run();
        String url = "https://ada:" + gitea.token("ada") + "@" + gitea.host() + "/" + repository + ".git";
        for (List<String> words : List.of(
                List.of("init", "-q", "-b", "main"),
                List.of("add", "-A"),
                List.of(
                        "-c",
                        "user.name=ada",
                        "-c",
                        "user.email=ada@shop.example",
                        "-c",
                        "commit.gpgsign=false",
                        "commit",
                        "-q",
                        "-m",
                        "Add the shop's infrastructure"),
                List.of("push", "-q", url, "main"))) {
            Command.of(Stream.concat(Stream.of("git"), words.stream()).toList())
                    .in(work)
                    .with(
                            "GIT_SSL_CAINFO",
                            cluster.authority().certificateFile().toString())
                    .run();
        }
        FileTree.delete(work);
    }

    /** The settings of {@code examples/settings}, in the order in which they are applied. */
    List<String> settings() {
        try (Stream<Path> files = Files.list(examples.resolve("settings"))) {
            return files.sorted()
                    .map(file -> TextFile.readIfThere(file).orElseThrow())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + examples.resolve("settings"), e);
        }
    }

    /** The values of the placeholders that only these settings have. */
    Map<String, String> values(LocalCluster cluster) {
        GiteaServer gitea = gitea(cluster);
        Map<String, String> values = new HashMap<>(orders(cluster).values());
        values.put("forge", DemoSettings.scalar(gitea.host()));
        values.put("registry", DemoSettings.scalar(LocalRegistry.url(cluster)));
        String firstCommit = Command.of("git", "rev-list", "--max-parents=0", "main")
                .in(gitea.repositoryFolder("shop", "infra"))
                .run();
        values.put("baseline", DemoSettings.scalar(firstCommit.strip()));
        PEOPLE.forEach(person ->
                values.put(person + "Id", Long.toString(gitea.user(person).id())));
        return values;
    }

    /** The Secrets that the stacks name, and the permissions to import a state. */
    void apply(LocalCluster cluster, Kubectl admin, Kubectl installer) {
        orders(cluster).handOverCredentials(admin);
        String secrets = SERVICE_STACKS.stream()
                .map(stack -> """
                        ---
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: %s-database, namespace: holdpoint-secrets}
                        stringData: {password: %s}
                        """.formatted(stack, DemoSettings.scalar(databasePassword(stack))))
                .collect(Collectors.joining());
        admin.applyText(secrets);
        installer.apply(examples.resolve("import-rbac.yaml"));
    }
}
