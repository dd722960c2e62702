package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.attestor.backend.BackendSchedule;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.e2e.backend.MotoBackends;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real attestor keeps a backend with a DynamoDB lock in moto, and a laptop's real engine meets it there. */
class BackendRunTest {
    private static final String KEY = "shop/terraform.tfstate";
    private static final String CONFIGURATION = """
            resource "terraform_data" "web" { input = "blue" }
            output "colour" { value = terraform_data.web.output }
            """;

    @TempDir
    Path folder;

    private RealEngineShop shop;
    private BackendSchedule schedule;
    private Path laptop;

    private record Said(int exit, String text) {}

    @Test
    void the_bucket_stays_current_and_locked_until_on_call_takes_it() throws Exception {
        try (MotoBackends moto = new MotoBackends()) {
            S3Backend backend = moto.backend(KEY, Map.of("dynamodb_table", MotoBackends.TABLE));
            shop = new RealEngineShop(folder, stack -> stack.backend = Shop.backend(backend.config()));
            try {
                shop.world.backends = Optional.of((repository, signed) -> MotoBackends.open(signed));
                laptop = configure(moto);
                firstApply();
                laptopStops();
                lostLockHoldsTheNextApply();
                outsideApplyIsKept();
            } finally {
                shop.close();
            }
        }
    }

    private void firstApply() throws Exception {
        shop.ask(RealEngineShop.newFile(CONFIGURATION));
        schedule = shop.roles.backendSchedule();
        assertThat(look().getReason()).isEqualTo("NoState");
        approve();
        release();
        assertThat(shop.runApply().get()).isEqualTo(EngineRun.DONE);

        assertThat(look().getReason())
                .as("before the check, and before the merge")
                .isEqualTo("PlanAccess");
        assertThat(engine("init").exit()).isZero();
        assertThat(engine("state", "pull").text()).doesNotContain("blue");
        shop.settle();
        shop.world.signStack(stack -> stack.backend.acceptPlanAccess = true);
        assertThat(look().getMessage()).contains("s3://team-states/" + KEY + " has serial", "and is locked");
    }

    private void laptopStops() throws Exception {
        assertThat(engine("output", "-raw", "colour")).isEqualTo(new Said(0, "blue"));
        Said destroy = engine("destroy", "-auto-approve", "-no-color");
        System.out.println(destroy.text());
        assertThat(destroy.exit()).isOne();
        assertThat(destroy.text())
                .contains("Error acquiring the state lock", "holdpoint-shop-prod", "Open a pull request");
    }

    private void lostLockHoldsTheNextApply() throws Exception {
        assertThat(engine("force-unlock", "-force", "holdpoint-shop-prod").exit())
                .isZero();
        assertThat(look().getReason()).isEqualTo("LockLost");

        shop.ask(spec -> {
            RealEngineShop.newFile(CONFIGURATION.replace("web", "db").replace("colour", "second"))
                    .accept(spec);
            spec.source.files.getFirst().path = "shop/second.tf";
        });
        approve();
        shop.roles.attest();
        assertThat(shop.status().message).contains("was removed");
        assertThat(shop.status().waiting.reason).isEqualTo("Backend");
        assertThat(shop.status().waiting.command).isEqualTo("holdpoint resume shop-prod");
        assertThat(ledger().lastOrder(Shop.STACK)).isOne();

        resume();
        release();
        Said unlock = engine("force-unlock", "-force", "-no-color", "holdpoint-shop-prod");
        System.out.println(unlock.text());
        assertThat(unlock.exit()).isOne();
        assertThat(unlock.text()).contains("holdpoint-shop-prod-behind");
        assertThat(look().getReason()).isEqualTo("Current");
        assertThat(shop.runApply().get()).isEqualTo(EngineRun.DONE);

        Path away = Files.move(shop.world.git.server, folder.resolve("away"));
        assertThat(look().getReason()).as("while the forge is down").isEqualTo("Current");
        Files.move(away, shop.world.git.server);
        assertThat(engine("output", "-raw", "second")).isEqualTo(new Said(0, "blue"));
        shop.settle();
    }

    private void outsideApplyIsKept() throws Exception {
        assertThat(engine("destroy", "-auto-approve", "-lock=false").exit()).isZero();
        Condition lost = look();
        assertThat(lost.getStatus()).isEqualTo("False");
        assertThat(lost.getMessage())
                .contains("holdpoint state restore shop-prod --from-backend --pull-request NUMBER");
        assertThat(engine("state", "list").text()).isEmpty();
        assertThat(ledger().entries())
                .filteredOn(entry -> entry.kind() == EntryKind.BACKEND)
                .extracting(entry -> entry.field("Mode"))
                .endsWith("lock-lost", "kept", "foreign-write");
    }

    private void approve() {
        shop.plan();
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
    }

    private void release() {
        shop.roles.attest();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
        shop.roles.name(ShopAtWork.POD);
    }

    /** The periodic task runs after an idle minute. */
    private Condition look() {
        shop.world.now = shop.world.now.plusSeconds(60);
        schedule.run();
        return CopyHealth.condition(
                        shop.world.ports().settings().stack(Shop.STACK).orElseThrow(), "BackendKept")
                .orElseThrow();
    }

    private History ledger() {
        return shop.world.context(shop.roles.change()).history();
    }

    private void resume() {
        InterventionRequest request =
                new InterventionRequest(InterventionRequest.Action.RESUME, Shop.STACK, ledger().head(), "");
        String ref = request.ref("ada");
        Processes.must(
                shop.world.clone,
                request.message().getBytes(StandardCharsets.US_ASCII),
                "git",
                "-c",
                "user.name=ada",
                "-c",
                "user.email=ada@shop.example",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + shop.world.shop.keyFile("ada"),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-F",
                "-",
                ref.substring("refs/tags/".length()),
                "HEAD");
        Processes.must(shop.world.clone, "git", "push", "-q", "origin", ref);
        shop.roles.recordPauses();
    }

    private Path configure(MotoBackends moto) throws IOException {
        Path root = Files.createDirectory(folder.resolve("laptop"));
        Files.writeString(
                root.resolve("main.tf"),
                CONFIGURATION + """
                terraform {
                  backend "s3" {
                    bucket         = "team-states"
                    key            = "KEY"
                    region         = "eu-central-1"
                    dynamodb_table = "team-locks"
                    endpoints      = { s3 = "URL", dynamodb = "URL", sts = "URL", iam = "URL" }
                    use_path_style = true
                    access_key     = "none"
                    secret_key     = "none"

                    skip_credentials_validation = true
                    skip_metadata_api_check     = true
                    skip_requesting_account_id  = true
                  }
                }
                """.replace("KEY", KEY).replace("URL", moto.endpoint.toString()));
        return root;
    }

    /** The engine gets none of this machine's environment. */
    private Said engine(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PlayedPod.engine().toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(laptop.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME", laptop.toString(), "AWS_EC2_METADATA_DISABLED", "true", "CHECKPOINT_DISABLE", "1"));
        Process process = builder.start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Said(process.waitFor(), text.strip());
    }
}
