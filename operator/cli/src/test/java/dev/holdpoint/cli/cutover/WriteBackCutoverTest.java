package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.cli.doctor.LockFindings;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attestor's reports on the backend are scripted, and the bucket is a server with one object. */
@Tag("slow")
@Tag("release")
final class WriteBackCutoverTest {
    /** The same state as a pull prints, in other bytes. */
    private static final byte[] OBJECT =
            ObservedShop.state(7).replace("1.11.4", "1.5.7").getBytes(StandardCharsets.UTF_8);

    private static final String LOCK = "{\"ID\":\"holdpoint-shop-prod\"}";

    private HttpServer bucket;
    private ObservedShop shop;
    private Path module;
    private volatile String reason = "NotImported";
    private volatile boolean plansAreDenied;

    /** The access key whose account has the table that the attestor has locked. */
    private volatile String seesTheLock = "ada";

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        bucket = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        bucket.createContext("/shop-state/prod.tfstate", request -> {
            request.getResponseHeaders().add("ETag", "\"first\"");
            request.sendResponseHeaders(200, OBJECT.length);
            request.getResponseBody().write(OBJECT);
            request.close();
        });
        bucket.createContext("/", this::answer);
        bucket.createContext("/shop-state/prod.tfstate.tflock", request -> send(request, LOCK));
        bucket.start();
        shop = new ObservedShop(folder, settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().observe.config = List.of(
                        ObservedShop.argument("bucket", "shop-state"),
                        ObservedShop.argument("endpoints.s3", url()),
                        ObservedShop.argument("endpoints.sts", url()),
                        ObservedShop.argument("key", "prod.tfstate"),
                        ObservedShop.argument("region", "eu-west-1"),
                        ObservedShop.argument("use_path_style", "true"));
            }
        });
        shop.attestor = this::report;
        Files.writeString(
                Files.createDirectories(shop.world.clone.resolve("shop")).resolve("backend.tf"), """
                terraform {
                  backend "s3" {
                    bucket       = "shop-state"
                    key          = "prod.tfstate"
                    use_lockfile = true
                    profile      = "admin"
                  }
                }
                """);
        module = Files.createDirectory(shop.folder.root().resolve("aws-roles"));
        Files.writeString(module.resolve("main.tf"), "allowed_account_ids = [\"123456789012\"]");
        Files.writeString(module.resolve("stack-earlier-leaf.tf"), "");
    }

    @AfterEach
    void close() {
        shop.close();
        bucket.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + bucket.getAddress().getPort();
    }

    /** Answers as STS and DynamoDB, and with the lock file. */
    private void answer(HttpExchange request) throws IOException {
        String asked = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String answer;
        if (asked.contains("Action=AssumeRole")) {
            answer = """
                    <AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>%s</AccessKeyId>
                    <SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>
                    <Expiration>2100-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>""".formatted(asked.replaceFirst(".*role%2F([-a-z]+).*", "$1"));
        } else if (request.getRequestHeaders().getFirst("Authorization").contains("=" + seesTheLock + "/")) {
            answer = "{\"Item\": {\"Info\": {\"S\": " + new TextNode(LOCK) + "}}}";
        } else {
            answer = "{}";
        }
        send(request, answer);
    }

    private static void send(HttpExchange request, String text) throws IOException {
        request.getResponseHeaders().add("ETag", "\"lock\"");
        request.sendResponseHeaders(200, text.length());
        request.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        request.close();
    }

    private void report(InfrastructureStack stack) {
        if (stack.getSpec().backend == null) {
            return;
        }
        if (stack.getStatus().check != null) {
            stack.getStatus().check.version = stack.getSpec().version;
            stack.getStatus().check.results = List.of(StackCheck.ofBackend(
                    plansAreDenied ? StackCheck.passed("denied") : StackCheck.failed("readable", "deny it")));
        }
        String word = stack.getSpec().observes()
                ? "Released"
                : reason.equals("PlanAccess") && plansAreDenied ? "Current" : reason;
        stack.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("BackendKept")
                .withReason(word)
                .withMessage("The attestor says " + word + ".")
                .build());
        shop.world.kube.client().resource(stack).updateStatus();
    }

    private void attestorReports(String word) {
        reason = word;
        report(shop.stack());
    }

    private static Cli expect(int exit, Cli cli, String... words) {
        assertThat(cli.output()).contains(words).containsOnlyOnce("Next: ");
        assertThat(cli.exit()).as(cli.output()).isEqualTo(exit);
        return cli;
    }

    private Cli again(Cli last) throws IOException {
        return shop.cutover("y\n", Pasted.arguments(last.output(), "cutover"));
    }

    private void benSigns(Cli asked) {
        Cli signed = Cli.run(
                new SettingsSignCommand(),
                Pasted.arguments(
                        asked.output(),
                        "settings sign",
                        "--key",
                        shop.world.shop.keyFile("ben").toString()));
        assertThat(signed.exit()).as(signed.output()).isZero();
    }

    @Test
    void the_printed_commands_lead_to_a_kept_backend_and_back() throws IOException {
        shop.keyboard = Optional.of((prompt, hidden) -> "");
        Cli checked = expect(
                Exit.STALLED,
                shop.cutover(
                        "",
                        Shop.STACK,
                        "--backend-config",
                        "dynamodb_table=locks",
                        "--backend-config",
                        "endpoints.dynamodb=" + url()),
                "is not created yet",
                "lock file and DynamoDB lock",
                " --write-back");
        shop.keyboard = Optional.empty();
        assertThat(module.resolve("written-back/shop-prod.json"))
                .content()
                .contains("arn:aws:s3:::shop-state/prod.tfstate", "arn:aws:dynamodb:eu-west-1:*:table/locks");
        assertThat(module.resolve("denied")).as("plans still read the state").doesNotExist();
        Files.writeString(module.resolve("terraform.tfstate"), "shop-state/prod.tfstate.tflock");

        Cli signed = expect(Exit.HUMANS, again(checked), "role-arn=arn:aws:iam::123456789012:role/holdpoint-attestor");
        benSigns(signed);
        Cli opened = expect(Exit.HUMANS, again(signed), "holdpoint approve", "aws-roles' apply");
        assertThat(opened.output()).doesNotContain("read-only");
        assertThat(shop.stack().getSpec().backend.config)
                .extracting(it -> it.name)
                .contains("use_lockfile", "dynamodb_table", "region")
                .doesNotContain("profile");
        assertThat(shop.imports().getFirst().getSpec().source.state.digest)
                .isEqualTo(Sha256.of(OBJECT).hex());
        assertThat(module.resolve("denied/shop-prod.json")).content().contains(":::shop-state/prod.tfstate");
        assertThat(module.resolve("stack-earlier-leaf.deny.tf")).exists();

        shop.store(Shop.STACK);
        attestorReports("PlanAccess");
        expect(Exit.STALLED, again(opened), "The attestor says PlanAccess", "The denial is in this module");
        plansAreDenied = true;
        expect(Exit.DONE, again(opened), "is complete", "Only a bucket policy stops", "role/holdpoint-emergency");

        attestorReports("ForeignWrite");
        expect(Exit.REFUSED, shop.cutover("y\n", "--undo", Shop.STACK), "says ForeignWrite", "Nothing was signed");
        attestorReports("Current");
        Cli leaving = expect(Exit.HUMANS, shop.cutover("y\n", "--undo", Shop.STACK), "1 more signature");
        benSigns(leaving);
        expect(Exit.DONE, again(leaving), "says Released", "Delete " + module.resolve("denied/shop-prod.json"));
        assertThat(shop.stack().getSpec()).matches(it -> it.backend != null && it.existingState == null);
        assertThat(shop.stack().getSpec().observe.config)
                .extracting(it -> it.name)
                .containsExactly("bucket", "endpoints.s3", "endpoints.sts", "key", "region", "use_path_style");

        // The pipeline applies, and the team comes back.
        shop.backendHas(9);
        reason = "ForeignWrite";
        Cli second = expect(Exit.HUMANS, shop.cutover("y\n", Shop.STACK), "1 more signature");
        benSigns(second);
        expect(Exit.REFUSED, again(second), "now enforces", "says ForeignWrite");
    }

    @Test
    void a_state_in_another_account_gets_a_role_and_its_lock_is_read_as_the_backend_block_would() throws IOException {
        Files.writeString(shop.world.clone.resolve("shop/backend.tf"), """
                terraform {
                  backend "s3" {
                    bucket         = "shop-state"
                    key            = "prod.tfstate"
                    dynamodb_table = "locks"
                    encrypt        = true
                    kms_key_id     = "arn:aws:kms:eu-west-1:333333333333:key/1234"
                    endpoints      = { dynamodb = "%s" }
                    assume_role    = { role_arn = "arn:aws:iam::333333333333:role/state-keeper" }
                  }
                }
                """.formatted(url()));
        Path other = Files.createDirectory(module.resolveSibling("aws-roles-333333333333"));
        Files.writeString(other.resolve("main.tf"), "allowed_account_ids = [\"333333333333\"]");
        String role = "arn:aws:iam::333333333333:role/holdpoint-backend";

        Cli checked = expect(
                Exit.STALLED,
                shop.cutover("", Shop.STACK, "--write-back"),
                "aws-roles' apply",
                "aws-roles-333333333333' apply");
        assertThat(other.resolve("backend-role.tf")).content().contains("123456789012:role/holdpoint-attestor");
        assertThat(module.resolve("written-back"))
                .as("the attestor's own access")
                .doesNotExist();
        Files.writeString(other.resolve("terraform.tfstate"), "shop-state/prod.tfstate.tflock");
        Files.writeString(module.resolve("terraform.tfstate"), "assume-backend-roles " + role);
        Cli signed = expect(Exit.HUMANS, again(checked), "policy of the KMS key", "Admit them wherever");
        benSigns(signed);
        Cli opened = expect(Exit.HUMANS, again(signed), "holdpoint approve");
        assertThat(shop.stack().getSpec().backend.role).isEqualTo(role);
        assertThat(other.resolve("denied/shop-prod.json")).exists();
        shop.store(Shop.STACK);
        attestorReports("Current");

        expect(Exit.STALLED, again(opened), "does not see Holdpoint's lock in the DynamoDB table locks");
        assertThat(new LockFindings(backend -> List.of()).advice(shop.stacks()))
                .singleElement()
                .matches(it -> it.what().contains("does not see") && it.well(), "doctor warns");
        seesTheLock = "state-keeper";
        Cli done = expect(Exit.DONE, again(opened), "is complete", role, "AWS Backup");

        assertThat(done.output()).doesNotContain("warn", "role/holdpoint-attestor");
    }

    @Test
    void a_state_without_an_object_at_its_address_stops_the_cutover() throws IOException {
        bucket.removeContext("/shop-state/prod.tfstate");
        bucket.createContext("/shop-state/prod.tfstate", request -> {
            byte[] missing = "<Error><Code>NoSuchKey</Code></Error>".getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(404, missing.length);
            request.getResponseBody().write(missing);
            request.close();
        });

        expect(
                Exit.STALLED,
                shop.cutover("", Shop.STACK, "--write-back"),
                "the engine finds a state, but there is no object s3://shop-state/prod.tfstate");
    }

    @Test
    void a_script_gets_no_write_back_unless_it_asks() throws IOException {
        expect(Exit.BAD_INPUT, shop.cutover("", "--undo", Shop.STACK), "has no spec.backend");
        expect(
                Exit.BAD_INPUT,
                shop.cutover("", Shop.STACK, "--write-back", "--backend-config", "secret_key=hunter2"),
                "has secret_key, which is no argument");

        shop.keyboard = Optional.of((prompt, hidden) -> "yes");
        expect(Exit.HUMANS, shop.cutover("", Shop.STACK, "--yes"), "add --write-back");

        assertThat(shop.file()).content().contains("version: 2").doesNotContain("use_lockfile");
        assertThat(module.resolve("attestor.tf")).doesNotExist();
    }
}
