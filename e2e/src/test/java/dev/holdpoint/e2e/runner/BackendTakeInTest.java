package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.e2e.backend.MotoBackends;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Take-ins and discards of an object in moto's S3, with the real command, roles, gate and engine. */
final class BackendTakeInTest {
    private static final String BASE = "resource \"terraform_data\" \"web\" {}\n";
    private static final String BUCKET = "team-states";

    private static MotoAccount account;
    private static S3Client s3;
    private static String cluster;
    private static String outside;

    private final String key = UUID.randomUUID() + ".tfstate";

    @TempDir
    private Path folder;

    private RestoreShop place;

    @BeforeAll
    static void applyOutside(@TempDir Path laptop) throws IOException {
        account = new MotoAccount();
        s3 = account.client(S3Client.builder()
                .forcePathStyle(true)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(it -> it.chunkedEncodingEnabled(false)));
        s3.createBucket(it -> it.bucket(BUCKET));
        cluster = apply(laptop, BASE);
        outside = StateTakeInTest.withSerial(apply(laptop, BASE + BASE.replace("web", "queue")), 40);
    }

    private static String apply(Path laptop, String configuration) throws IOException {
        Files.writeString(laptop.resolve("main.tf"), configuration);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        return Files.readString(laptop.resolve("terraform.tfstate"));
    }

    @AfterAll
    static void stop() {
        s3.close();
        account.close();
    }

    @BeforeEach
    void open() throws IOException {
        BackendSpec backend = new BackendSpec();
        backend.type = "s3";
        backend.config = List.of(
                argument("bucket", BUCKET),
                argument("key", key),
                argument("region", MotoAccount.REGION),
                argument("endpoints.s3", account.endpoint.toString()),
                argument("use_path_style", "true"),
                argument("use_lockfile", "true"));
        backend.acceptPlanAccess = true;
        place = new RestoreShop(folder, BASE, stack -> stack.backend = backend);
        place.world.backends = Optional.of((repository, signed) -> MotoBackends.open(signed));
        place.store(Shop.STACK, cluster);
    }

    private static BackendArgument argument(String name, String value) {
        BackendArgument argument = new BackendArgument();
        argument.name = name;
        argument.value = value;
        return argument;
    }

    @AfterEach
    void close() {
        place.close();
    }

    @Test
    void the_object_is_taken_in_once_the_outside_apply_has_released_its_lock() {
        put(key, outside);
        put(key + ".tflock", "{\"ID\":\"5c1f\",\"Who\":\"ada@laptop\",\"Created\":\"2026-11-20T02:00:00Z\"}");
        Cli locked = place.restore("--from-backend");
        assertThat(locked.output()).contains("is still locked by ada@laptop", "5c1f");
        assertThat(locked.exit()).isEqualTo(Exit.UNAVAILABLE);
        assertThat(place.changes()).isEmpty();

        s3.deleteObject(it -> it.bucket(BUCKET).key(key + ".tflock"));
        place.open("--from-backend");
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.High);
        assertThat(place.complete(place.approve()).outside()).hasValue(named(outside, false));
        assertThat(place.current()).isEqualTo(StateTakeInTest.withSerial(outside, 41));
        assertWrittenBack();
    }

    @Test
    void the_aws_cli_resolves_a_profile_and_the_flag_wins_over_the_shells_keys() throws IOException {
        put(key, outside);
        Cache cache = Cache.ofThisMachine();
        Path cli = Conda.find(System.getenv())
                .orElseGet(() -> abort("needs a conda client for the AWS CLI"))
                .installWithDependencies("awscli", "2", cache, new Progress(System.err, cache));
        Path config = Files.writeString(folder.resolve("config"), """
                [profile emergency]
                credential_process = echo '{"Version": 1, "AccessKeyId": "a", "SecretAccessKey": "s", "SessionToken": "t", "Expiration": "2999-01-01T00:00:00Z"}'
                [profile console]
                login_session = arn:aws:iam::123456789012:user/ada
                """);
        Map<String, String> shell = new HashMap<>(Map.of(
                "PATH",
                cli.resolve("bin") + ":/usr/bin:/bin",
                "HOME",
                folder.toString(),
                "AWS_CONFIG_FILE",
                config.toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_PROFILE",
                "console"));
        place.environment = shell;
        assertThat(place.restore("--from-backend").output())
                .contains("cannot sign in with the AWS profile console", "aws login");

        shell.putAll(Map.of("AWS_ACCESS_KEY_ID", "own", "AWS_SECRET_ACCESS_KEY", "own"));
        assertThat(place.restore("--from-backend", "--aws-profile", "typo").output())
                .contains("cannot sign in with the AWS profile typo");
        place.open("--from-backend", "--aws-profile", "emergency");
    }

    @Test
    void a_discard_shows_what_is_forgotten_and_keeps_the_clusters_state() {
        put(key, outside);
        put(key + ".tflock", "{\"ID\":\"holdpoint-" + Shop.STACK + "\"}");
        place.guard("terraform_data.queue");
        place.open("--discard");
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.Critical);
        assertThat(place.published("REVIEW.md"))
                .containsSubsequence(
                        "## Discard the outside state", "### Forgotten", "`terraform_data.queue`", "No changes");
        Assignment order = place.approve();
        assertThat(place.apply(order.replacing(Optional.empty())).toString()).contains("is not the registered one");
        Optional<byte[]> smuggled =
                Optional.of(StateTakeInTest.withSerial(outside, 41).getBytes(UTF_8));
        assertThat(place.apply(place.shop.assignment(smuggled, order.plan()).replacing(order.replaced()))
                        .toString())
                .contains("is not the registered one");
        assertThat(place.complete(order).outside()).hasValue(named(outside, true));
        assertThat(place.current()).isEqualTo(StateTakeInTest.withSerial(cluster, 41));
    }

    @Test
    void a_missing_object_can_only_be_discarded() {
        // At an address that it never used, the attestor writes the state without being asked.
        assertWrittenBack();
        s3.deleteObject(it -> it.bucket(BUCKET).key(key));
        assertThat(place.restore("--from-backend").output()).contains("does not exist", "`--discard`");

        place.open("--from-backend", "--discard");
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.High);
        assertThat(place.complete(place.approve()).outside())
                .hasValue(new OutsideState(Optional.empty(), true, Optional.empty()));
        assertThat(StateTakeInTest.withSerial(place.current(), 0)).isEqualTo(StateTakeInTest.withSerial(cluster, 0));
        assertWrittenBack();
    }

    @Test
    void a_damaged_object_is_overwritten_only_at_tier_critical() throws IOException {
        String damaged = outside.substring(0, 200);
        put(key, damaged);
        assertThat(place.restore("--from-backend").output()).contains("it is not a state", "`--discard`");

        place.open("--discard");
        place.plan();
        assertThat(place.status().tier).isEqualTo(TierName.Critical);

        place.open(
                "--file",
                Files.writeString(folder.resolve("errored.tfstate"), outside).toString());
        place.plan();
        assertThat(place.status().tier).isEqualTo(TierName.Critical);
        assertThat(place.complete(place.approve()).outside()).hasValue(named(damaged, false));
    }

    @Test
    void an_object_of_another_lineage_can_only_be_discarded() {
        put(key, outside.replaceFirst("(\"lineage\": ?\")", "$1x"));
        assertThat(place.restore("--from-backend").output()).contains("has the lineage x", "`--discard`");

        place.open("--discard");
        place.plan();

        assertThat(place.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(place.published("REVIEW.md"))
                .contains("`terraform_data.queue`")
                .doesNotContain("| 41 |");
    }

    private void assertWrittenBack() {
        place.shop.backendSchedule().run();
        assertThat(get(key)).isEqualTo(place.current());
        assertThat(get(key + ".tflock")).contains("\"ID\":\"holdpoint-" + Shop.STACK + "\"");
    }

    private static String get(String name) {
        return s3.getObjectAsBytes(it -> it.bucket(BUCKET).key(name)).asUtf8String();
    }

    private static void put(String name, String content) {
        s3.putObject(it -> it.bucket(BUCKET).key(name), RequestBody.fromString(content));
    }

    private static OutsideState named(String object, boolean discarded) {
        return new OutsideState(Optional.of(Sha256.of(object.getBytes(UTF_8))), discarded, Optional.empty());
    }
}
