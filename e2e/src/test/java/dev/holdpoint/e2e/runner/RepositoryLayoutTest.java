package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.planfile.VariableDifference;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.ProviderHash;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.review.derive.Formats.PlanFileReading;
import dev.holdpoint.review.derive.StackVariables;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Repositories in common layouts pass the scan and plan, with the real engine and the real providers. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RepositoryLayoutTest {
    private static final Path REPOSITORIES =
            Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources/repositories");

    /** The AWS provider asks STS who it is, and nothing else while it plans a new queue. */
    private static final byte[] CALLER = """
            <GetCallerIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><GetCallerIdentityResult>
            <Arn>arn:aws:iam::123456789012:user/plan</Arn><UserId>PLAN</UserId><Account>123456789012</Account>
            </GetCallerIdentityResult></GetCallerIdentityResponse>
            """.getBytes(UTF_8);

    private static final Map<ProviderPackage, String> HASHES = new HashMap<>();

    @TempDir
    Path folder;

    private HttpServer sts;

    @BeforeEach
    void startSts() throws IOException {
        sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sts.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, CALLER.length);
                exchange.getResponseBody().write(CALLER);
            }
        });
        sts.start();
    }

    @AfterEach
    void stopSts() {
        sts.stop(0);
    }

    @Test
    void a_module_in_a_parent_folder() throws Exception {
        JsonNode plan = plan("parent-module", aws(), SecretValues.NONE);

        assertThat(plan.at("/resource_changes/0/address").asText()).isEqualTo("module.inbox.aws_sqs_queue.parcels");
    }

    @Test
    void a_provider_block_behind_a_symbolic_link() throws Exception {
        JsonNode plan = plan("symlinked-file", aws(), SecretValues.NONE);

        assertThat(plan.at("/resource_changes/0/address").asText()).isEqualTo("aws_sqs_queue.parcels");
        assertThat(plan.at("/configuration/provider_config/aws/expressions/region/constant_value")
                        .asText())
                .isEqualTo("eu-north-1");
    }

    @Test
    void a_workspace_and_a_variable_file() throws Exception {
        JsonNode queue =
                plan("workspaces-and-var-files", aws(), SecretValues.NONE).at("/resource_changes/0/change/after");

        assertThat(queue.path("name").asText()).isEqualTo("parcels-prod");
        assertThat(queue.path("message_retention_seconds").asInt()).isEqualTo(86400);
    }

    @Test
    void a_token_from_a_secret() throws Exception {
        String token = "0123456789".repeat(4);

        JsonNode plan =
                plan("secret-from-environment", cloudflare(), new SecretValues(Map.of("edge_token", token), Map.of()));

        assertThat(plan.at("/variables/edge_token/value").asText()).isEqualTo(token);
    }

    private static ProviderPackage aws() {
        Optional<ProviderPackage> aws = AwsPackage.find();
        assumeTrue(aws.isPresent(), AwsPackage.missing());
        return aws.get();
    }

    private ProviderPackage cloudflare() throws IOException {
        Optional<Conda> conda = Conda.find(System.getenv());
        assumeTrue(
                conda.isPresent() && ProviderPackage.platform().equals("linux_amd64"), "needs conda-forge on linux-64");
        Cache cache = Cache.ofThisMachine();
        Path installed =
                conda.get().install("terraform-provider-cloudflare", "2.8.0", cache, new Progress(System.err, cache));
        Path unpacked = Files.createDirectories(
                folder.resolve("mirror/registry.opentofu.org/cloudflare/cloudflare/2.8.0/linux_amd64"));
        String program = "terraform-provider-cloudflare_v2.8.0_x4";
        Files.copy(installed.resolve("bin").resolve(program), unpacked.resolve(program));
        return new ProviderPackage(unpacked);
    }

    /** Scans and plans a repository, checks that the plan was made from its files, and returns the plan's JSON. */
    private JsonNode plan(String name, ProviderPackage provider, SecretValues secrets) throws Exception {
        Path repository = REPOSITORIES.resolve(name);
        YAMLMapper yaml = new YAMLMapper();
        StackSpec stack = yaml.treeToValue(
                yaml.readTree(repository.resolve("stack.yaml").toFile()).path("spec"), StackSpec.class);
        assertThat(scan(repository, stack)).isEqualTo("may be planned\n");

        Tree tree = StackVariables.tree(inputs(repository, stack), stack);
        Map<String, byte[]> files = new TreeMap<>();
        tree.files().forEach((path, content) -> files.put(path.text(), content));
        Map<String, String> cloud =
                FakeAws.environmentAt("http://127.0.0.1:" + sts.getAddress().getPort());
        cloud.put("AWS_EC2_METADATA_DISABLED", "true");
        Assignment planning = assignment(stack, files, provider, Optional.empty())
                .in(cloud)
                .with(StackVariables.inputs(stack, secrets));
        byte[] stored = ((Delivery.Plan) run(RunKind.PLAN, planning, provider)).plan();
        byte[] planFile = PlanBundle.read(stored).map(PlanBundle::planFile).orElse(stored);
        Assignment rendering = assignment(stack, Map.of(), provider, Optional.of(planFile));
        byte[] json = ((Delivery.Rendered) run(RunKind.RENDER, rendering, provider)).json();

        StackSource source = StaticScan.source(tree, stack);
        EngineFormats formats = new EngineFormats();
        assertThat(((PlanFileReading.Opened) formats.planFile(planFile, stack.path))
                        .contents()
                        .configuration())
                .isEqualTo(source.files());
        assertThat(VariableDifference.of(
                        source.variables(),
                        ((PlanReading.Sound) formats.plan(json)).plan().variables()))
                .isEmpty();
        return new ObjectMapper().readTree(json);
    }

    private static String scan(Path repository, StackSpec stack) {
        StringWriter out = new StringWriter();
        new CommandLine(new ScanCommand())
                .setOut(new PrintWriter(out))
                .execute(
                        repository.resolve(stack.path).toString(),
                        "--stack",
                        repository.resolve("stack.yaml").toString());
        return out.toString();
    }

    private static Tree inputs(Path repository, StackSpec stack) throws IOException {
        List<TreeEntry> all = new ArrayList<>();
        try (Stream<Path> walk = Files.walk(repository)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                String path = repository.relativize(file).toString();
                all.add(
                        Files.isSymbolicLink(file)
                                ? new TreeEntry(
                                        path,
                                        TreeEntry.LINK,
                                        Files.readSymbolicLink(file).toString().getBytes(UTF_8))
                                : new TreeEntry(path, TreeEntry.REGULAR, Files.readAllBytes(file)));
            }
        }
        Tree.Reading reading = StaticScan.inputs(
                        path -> all.stream()
                                .filter(entry -> RepoPath.isWithin(entry.rawPath(), path))
                                .toList(),
                        stack)
                .tree();
        return ((Tree.Reading.Sound) reading).tree();
    }

    private static Assignment assignment(
            StackSpec stack, Map<String, byte[]> files, ProviderPackage provider, Optional<byte[]> plan)
            throws IOException {
        String h1 = HASHES.computeIfAbsent(provider, it -> ProviderHash.of(it, PlayedPod.engine()));
        ProviderLock lock = new ProviderLock(
                List.of(new ProviderLock.Entry("registry.opentofu.org/" + provider.source(), provider.version(), h1)));
        Assignment usual = PlayedPod.assignment(files, Optional.empty(), plan);
        return new Assignment(
                usual.engine(),
                usual.engineVersion(),
                usual.engineSha256(),
                stack.path,
                files,
                usual.manifest(),
                lock.text(),
                Optional.empty(),
                plan,
                usual.limitSeconds());
    }

    private Delivery run(RunKind kind, Assignment assignment, ProviderPackage provider) throws Exception {
        try (PlayedPod pod = new PlayedPod(folder.resolve(kind.word()), kind, assignment, new MemoryGate())) {
            Files.createSymbolicLink(pod.paths.providers(), provider.mirror());
            assertThat(pod.sidecar().wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            return pod.product();
        }
    }
}
