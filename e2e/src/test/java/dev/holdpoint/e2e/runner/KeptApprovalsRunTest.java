package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.runs.Assignments;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Changes of one stack that are approved together, and planned again by the real engine after each apply. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class KeptApprovalsRunTest {
    private RealEngineShop shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = new RealEngineShop(folder, stack -> {}, (people, settings) -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);
            }
        });
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void five_approved_changes_are_all_applied_with_no_second_approval() throws Exception {
        List<ShopAtWork> open = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e")) {
            open.add(propose(EditOperation.Create, name + ".tf", """
                    resource "terraform_data" "%1$s" {
                      input = { name = "%1$s", user = sensitive("user-of-%1$s"), password = sensitive("password-of-%1$s") }
                    }
                    output "%1$s" { value = terraform_data.%1$s.id }
                    """.formatted(name)));
        }
        open.forEach(change -> change.vote("ada", 1, "approve"));
        // The attestor sees the last two approvals only after their rounds have ended.
        open.subList(0, 3).forEach(ShopAtWork::attest);

        apply(open.getFirst());
        for (ShopAtWork next : open.subList(1, open.size())) {
            planAndCount(next);
            assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
            assertThat(shop.status().round).isEqualTo(2);
            assertThat(shop.status().votes)
                    .extracting(vote -> vote.person + " " + vote.keptFrom)
                    .containsExactly("ada 1");
            apply(next);
        }

        assertThat(new ObjectMapper().readTree(shop.state()).get("resources"))
                .extracting(it -> it.get("name").asText())
                .containsExactly("a", "b", "c", "d", "e");
        String verified = verify();
        assertThat(verified.lines().filter(line -> line.contains("ada: approve")))
                .hasSize(5)
                .allMatch(line -> line.contains("round 1,"));
        assertThat(verified)
                .containsPattern("change-5 round 2, plan \\w+: order 5 .*; kept from round 1, plan \\w+: ada")
                .contains("SOUND");
        assertThat(verify("-o", "json")).contains("\"keptFrom\" : 1").doesNotContain("witnessed");
    }

    @Test
    void nothing_is_applied_when_only_a_sensitive_value_differs() throws Exception {
        pushToMain("locals { generation = 1 }");
        ShopAtWork rotation = propose(
                EditOperation.Replace,
                "main.tf",
                "locals { generation = 2 }\nresource \"terraform_data\" \"rotated\" {}\n");
        ShopAtWork login = propose(
                EditOperation.Create,
                "login.tf",
                "resource \"terraform_data\" \"login\" {\n  input = sensitive(\"password-${local.generation}\")\n}\n");
        JsonNode shown = shownChanges();
        byte[] approved = shop.world
                .ports()
                .plans()
                .bytes(shop.world
                        .ports()
                        .plans()
                        .find(login.change().getMetadata().getUid(), 1)
                        .orElseThrow());
        approve(rotation, login);
        apply(rotation);

        planAndCount(login);

        assertThat(shownChanges()).hasSize(1).isEqualTo(shown);
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message)
                .contains("0 of 1", "approvals of round 1 are not kept: the planned changes differ");

        // The apply pod decides the same, even if the attestor does not.
        InfrastructureChange claimed = login.change();
        claimed.getStatus().phase = Phase.Approved;
        shop.world.kube.client().resource(claimed).updateStatus();
        RunApi.Assignment given = login.assignment().after(List.of(approved));
        RunApi.Delivery rendered = shop.product(
                RunKind.RENDER,
                Assignments.render(
                        shop.world.context(login.change()), given.plan().orElseThrow(), given.lockFile()));
        assertThat(login.gate(
                                login.with(
                                        shop.world.ports().plans(),
                                        shop.world.ports().stateStore()),
                                given,
                                () -> {})
                        .open(((RunApi.Delivery.Rendered) rendered).json()))
                .isInstanceOfSatisfying(
                        ApplyGate.Opening.Stop.class,
                        stop -> assertThat(stop.why())
                                .contains("no longer has the required approvals", "the planned changes differ"));
        assertThat(shop.state()).doesNotContain("login");
    }

    @Test
    void approvals_are_not_kept_when_an_applied_change_reconfigures_the_provider() throws Exception {
        pushToMain("provider \"terraform\" {\n  alias = \"one\"\n}");
        ShopAtWork other = propose(EditOperation.Replace, "main.tf", "resource \"terraform_data\" \"other\" {}\n");
        ShopAtWork mine = propose(EditOperation.Create, "mine.tf", "resource \"terraform_data\" \"mine\" {}\n");
        approve(other, mine);
        apply(other);

        planAndCount(mine);

        assertThat(shop.status().message)
                .contains("0 of 1", "a provider's configuration or another capability changed");
    }

    private void pushToMain(String text) throws IOException {
        Files.writeString(shop.world.clone.resolve("shop/main.tf"), text + "\n");
        shop.world.commit("ben", "Prepare the stack");
        Processes.must(shop.world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    private ShopAtWork propose(EditOperation operation, String file, String text) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/" + file;
        edit.operation = operation;
        edit.content = text;
        shop.ask(spec -> spec.source.files = List.of(edit));
        planAndCount(shop.roles);
        return shop.roles;
    }

    private static void approve(ShopAtWork... changes) {
        for (ShopAtWork change : changes) {
            change.vote("ada", 1, "approve");
            change.attest();
        }
    }

    /** Scripted runs do not tell changes apart, so each change starts without any. */
    private void turnTo(ShopAtWork change) {
        shop.world.runs.sights.clear();
        shop.roles = change;
    }

    private void planAndCount(ShopAtWork change) {
        turnTo(change);
        shop.plan();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.AwaitingApproval);
        change.render(given -> shop.product(RunKind.RENDER, given));
        change.attest();
    }

    private void apply(ShopAtWork change) throws Exception {
        turnTo(change);
        change.control();
        assertThat(shop.world.runs.started.getLast().kind())
                .as(shop.status().message)
                .isEqualTo(RunKind.APPLY);
        change.name(ShopAtWork.POD);
        assertThat(shop.runApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Applied);
    }

    private JsonNode shownChanges() throws IOException {
        String file = shop.status().plan.head + ":"
                + ChangeIds.of(shop.roles.change()).folder() + "plan.json";
        return new ObjectMapper()
                .readTree(shop.world.git.atServer("show", file))
                .get("changes");
    }

    private String verify(String... more) {
        StringWriter out = new StringWriter();
        List<String> words = new ArrayList<>(List.of(
                "--repo",
                shop.world.git.clone("audit" + more.length).toString(),
                "--root",
                shop.world.shop.root().hex()));
        words.addAll(List.of(more));
        assertThat(new CommandLine(new VerifyCommand())
                        .setOut(new PrintWriter(out))
                        .execute(words.toArray(String[]::new)))
                .as(out.toString())
                .isZero();
        return out.toString();
    }
}
