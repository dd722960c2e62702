package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeProblemStatus;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people must sign settings here. {@code ObserveJourneyTest} has one person, on pods. */
@Tag("slow")
@Tag("release")
final class CutoverCommandTest {
    @TempDir
    private Path folder;

    private ObservedShop shop;

    @AfterEach
    void close() {
        shop.close();
    }

    private void open(Consumer<StackSpec> edit) throws IOException {
        shop = new ObservedShop(folder, settings -> {
            if (settings instanceof InfrastructureStack stack) {
                edit.accept(stack.getSpec());
            }
        });
    }

    private Cli again(Cli last) throws IOException {
        return shop.cutover("y\n", Pasted.arguments(last.output(), "cutover"));
    }

    private static Cli expect(int exit, Cli cli, String... words) {
        assertThat(cli.output()).contains(words).containsOnlyOnce("Next: ");
        assertThat(cli.exit()).as(cli.output()).isEqualTo(exit);
        return cli;
    }

    /** Ada signs, then Ben; returns her next run. */
    private Cli signedByBoth(String... flags) throws IOException {
        Cli first = expect(
                Exit.HUMANS,
                shop.cutover(
                        "",
                        Stream.concat(Stream.of(Shop.STACK, "--yes"), Stream.of(flags))
                                .toArray(String[]::new)),
                "1 more signature is needed, by any of ben");
        assertThat(shop.stack().getSpec().observes()).isTrue();
        Cli signed = Cli.run(
                new SettingsSignCommand(),
                Pasted.arguments(
                        first.output(),
                        "settings sign",
                        "--key",
                        shop.world.shop.keyFile("ben").toString()));
        assertThat(signed.exit()).as(signed.output()).isZero();
        return again(first);
    }

    private static SecretValue secret(String name) {
        SecretValue value = new SecretValue();
        value.name = name;
        value.secret = "shop";
        value.key = "token";
        return value;
    }

    @Test
    void the_printed_commands_lead_from_observing_to_an_imported_state() throws IOException {
        open(stack -> {
            stack.secrets = new StackSecrets();
            stack.secrets.planEnv = List.of(secret("STATE_BACKEND_TOKEN"), secret("DNS_TOKEN"));
        });
        Files.writeString(shop.file(), "\uFEFF" + Files.readString(shop.file()).replace("\n", "\r\n"));
        String before = Files.readString(shop.file());

        expect(
                Exit.HUMANS,
                shop.cutover("", Shop.STACK),
                "cloud: plans sign in",
                "applies get none",
                "1 resource",
                "still observes",
                " --yes");
        assertThat(Files.readString(shop.file())).isEqualTo(before);

        Cli opened = expect(
                Exit.HUMANS,
                signedByBoth(),
                "now enforces",
                "holdpoint approve",
                "holdpoint wait",
                "arn:aws:s3:::shop-state/prod.tfstate.tflock");
        StackSpec enforcing = shop.stack().getSpec();
        assertThat(enforcing.observes()).isFalse();
        assertThat(enforcing.existingState).isEqualTo("s3 shop-state/prod.tfstate");
        assertThat(enforcing.secrets.planEnv).extracting(it -> it.name).containsExactly("DNS_TOKEN");
        assertThat(shop.file()).content().contains("# Our shop.\r\n");

        // A pull encodes the same state anew.
        Files.writeString(
                shop.ada.home().resolve("backend"), ObservedShop.state(7).replace("1.11.4", "1.11.5"));
        expect(Exit.HUMANS, again(opened), "holdpoint approve");
        assertThat(shop.imports()).singleElement().matches(it -> it.getSpec().withdrawal == null);

        shop.world.stored(ObservedShop.state(7));
        expect(Exit.DONE, again(opened), "is complete", "was not written since the import; it has serial 7");

        shop.backendHas(8);
        expect(
                Exit.REFUSED,
                again(opened),
                "was written after the import",
                "began with serial 7",
                "now has serial 8",
                "`import` block");

        Files.writeString(
                shop.ada.home().resolve("backend"), ObservedShop.state(9).replace("\"managed\"", "\"data\""));
        expect(Exit.REFUSED, again(opened), "was written after the import", "serial 9", "without any resource");
    }

    @Test
    void a_write_before_the_approval_replaces_the_import() throws IOException {
        open(stack -> {});
        Cli opened = signedByBoth();
        String first = shop.imports().getFirst().getMetadata().getName();
        shop.backendHas(8);

        expect(Exit.HUMANS, again(opened), "was written after the import holdpoint-agents/" + first, "serial 8");

        assertThat(shop.imports()).hasSize(2).allSatisfy(it -> {
            boolean earlier = it.getMetadata().getName().equals(first);
            assertThat(it.getSpec().withdrawal != null).isEqualTo(earlier);
            assertThat(it.getSpec().reasoning).contains(earlier ? "serial 7" : "serial 8");
        });

        Files.writeString(shop.ada.home().resolve("backend"), "");
        expect(Exit.BAD_INPUT, again(opened), "has none now");
        assertThat(shop.imports()).allMatch(it -> it.getSpec().withdrawal != null);
    }

    @Test
    void a_run_that_broke_off_after_the_switch_is_continued_without_the_folder() throws IOException {
        open(stack -> {});
        shop.world.kube.whenFailing(request -> request.startsWith("POST") && request.endsWith("/secrets") ? 403 : 0);
        expect(Exit.STALLED, signedByBoth(), "now enforces", "It continues where it stopped");
        assertThat(shop.imports()).isEmpty();
        shop.world.kube.whenFailing(request -> 0);
        Files.delete(shop.file());

        expect(Exit.HUMANS, shop.cutover("", Shop.STACK), "holdpoint approve");

        assertThat(shop.imports()).hasSize(1);
    }

    @Test
    void an_empty_backend_needs_no_import() throws IOException {
        open(stack -> {
            stack.secrets = new StackSecrets();
            stack.secrets.planEnv = List.of(secret("STATE_BACKEND_TOKEN"));
        });
        Files.writeString(shop.ada.home().resolve("backend"), "");

        expect(Exit.BAD_INPUT, shop.cutover("", Shop.STACK, "--yes"), "would create everything", "--allow-empty");
        expect(Exit.DONE, signedByBoth("--allow-empty"), "nothing will be imported", "is complete");

        assertThat(shop.stack().getSpec())
                .matches(it -> !it.observes() && it.existingState == null && it.secrets == null);
        assertThat(shop.imports()).isEmpty();
    }

    @Test
    void every_obstacle_is_named_while_the_stack_still_observes() throws IOException {
        open(stack -> {
            CloudVariable region = new CloudVariable();
            region.name = "AWS_REGION";
            region.value = "eu-central-1";
            stack.cloud = new CloudSpec();
            stack.cloud.plan = List.of(region);
            stack.staging = new StagingSpec();
            stack.staging.stack = "shop-staging";
        });
        shop.world.neighbour("shop-staging");
        shop.kubernetesUser = "dan";
        Path roles = Files.createDirectory(shop.folder.root().resolve("aws-roles"));
        Files.writeString(roles.resolve("stack-shop-prod.tf"), "");
        Files.writeString(roles.resolve("terraform.tfstate"), rolesState("plan"));

        expect(
                Exit.STALLED,
                shop.cutover("", Shop.STACK, "--yes"),
                "holdpoint cutover shop-staging",
                "!!   dan may not request the import",
                "!!   the stack has a cloud identity for plans, and none for applies",
                "is not created yet",
                "tofu -chdir=");
        assertThat(shop.file()).content().contains("version: 1");

        Files.writeString(roles.resolve("terraform.tfstate"), rolesState("apply"));
        expect(Exit.STALLED, shop.cutover("", Shop.STACK, "--yes"), "ok   the apply role is in the state");
    }

    private static String rolesState(String role) {
        return """
                {"resources": [{"type": "aws_iam_role", "name": "stack_shop-prod", "instances": [{"index_key": "%s"}]}]}""".formatted(role);
    }

    @Test
    void the_forge_is_audited_again_before_its_protection_fails_the_check() throws IOException {
        shop = new ObservedShop(folder, settings -> {
            if (settings instanceof ChangeRepository repository) {
                repository.getSpec().forge = new ForgeSpec();
                repository.getSpec().forge.type = ForgeType.Gitea;
                repository.getSpec().forge.branchRules = BranchRules.All;
            }
        });
        shop.audit = audited(1, "cannot merge, as of old");
        shop.auditForge();
        shop.audit = audited(2, "the account cannot merge into main");
        Cli blocked = expect(
                Exit.STALLED, shop.cutover("", Shop.STACK), "operator account: the account cannot merge into main");

        assertThat(blocked.output()).doesNotContain("exists only in this cluster");

        shop.audit = audited(3);
        shop.checkRun = StackCheck.failed("cloud: AWS denies the plan's token", "correct the trust policy");
        expect(
                Exit.STALLED,
                again(blocked),
                "operator account: no problem found",
                "!!   cloud: AWS denies",
                "--skip-check-run");
        expect(
                Exit.HUMANS,
                shop.cutover("", Shop.STACK, "--skip-check-run"),
                "Nothing is broken.",
                "main requires these checks: atlantis/plan",
                "exists only in this cluster");
    }

    private static Consumer<ChangeRepository> audited(int second, String... blockers) {
        return repository -> repository.getStatus().forgeAudits = Stream.of("operator", "attestor", "reader")
                .map(account -> {
                    ForgeAuditStatus audit = new ForgeAuditStatus();
                    audit.account = account;
                    audit.requiredChecks = List.of("atlantis/plan");
                    audit.checkedAt = Shop.NOW.plusSeconds(second).toString();
                    audit.observedGeneration = repository.getMetadata().getGeneration();
                    audit.problems = Stream.of(blockers)
                            .map(message -> {
                                ForgeProblemStatus problem = new ForgeProblemStatus();
                                problem.fatal = true;
                                problem.blocksMerge = true;
                                problem.message = message;
                                return problem;
                            })
                            .toList();
                    return audit;
                })
                .toList();
    }

    @Test
    void bad_input_changes_nothing() throws IOException {
        open(stack -> {});
        String before = Files.readString(shop.file());
        expect(Exit.BAD_INPUT, shop.cutover("", "shop"), "no InfrastructureStack shop;");
        expect(
                Exit.BAD_INPUT,
                shop.cutover("", Shop.STACK, "--dir", shop.world.clone.toString()),
                "name the folder with the settings");

        StateCli.Result imported = StateCli.on(shop.world.kube, folder)
                .state("import", Shop.STACK, shop.ada.home().resolve("backend").toString());
        assertThat(imported.messages()).contains("only observes", "holdpoint cutover shop-prod");
        assertThat(imported.exit()).isEqualTo(Exit.REFUSED);
        assertThat(shop.world.kube.writes()).isEmpty();

        Path denied = Files.createFile(shop.ada.home().resolve("denied"));
        expect(
                Exit.STALLED,
                shop.cutover("", Shop.STACK),
                "cannot read s3 shop-state/prod.tfstate",
                "init got AccessDenied",
                "--state");
        expect(
                Exit.HUMANS,
                shop.cutover(
                        "",
                        Shop.STACK,
                        "--state",
                        shop.ada.home().resolve("backend").toString()),
                "serial 7",
                "still observes");
        Files.delete(denied);
        assertThat(shop.file()).hasContent(before);

        Files.writeString(shop.file(), before.replace("Production", "Staging"));
        expect(Exit.BAD_INPUT, shop.cutover("", Shop.STACK, "--yes"), "differs from version 1");

        shop.world.stored(ObservedShop.state(5));
        expect(Exit.REFUSED, shop.cutover("", Shop.STACK, "--yes"), "still stores serial 5", "imports only once");
        assertThat(shop.stack().getSpec().version).isEqualTo(1);
    }

    @Test
    void later_applies_do_not_move_the_serial_that_the_backend_is_compared_with() throws IOException {
        open(stack -> {});
        InfrastructureStack enforcing = shop.world.shop.stack(2);
        enforcing.getSpec().observe = null;
        shop.world.git.append(shop.world.shop.settings(enforcing, "ada", "ben"));
        applied(1, 7);
        assertThat(StackHistory.of(applied(2, 9), Shop.STACK).handedOver())
                .contains(new StateMark(ObservedShop.LINEAGE, 7));

        History observingAgain =
                shop.world.git.append(shop.world.shop.settings(shop.world.shop.stack(3), "ada", "ben"));
        assertThat(StackHistory.of(observingAgain, Shop.STACK).handedOver())
                .contains(new StateMark(ObservedShop.LINEAGE, 9));
        assertThat(StackHistory.of(observingAgain, "another").backend()).isEmpty();
    }

    private History applied(long order, long serial) {
        Shop people = shop.world.shop;
        ApprovalStatement template = people.template("change-" + order, "uid-" + order, 1);
        PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, order);
        return shop.world.git.append(
                people.vote("ada", "approve", template),
                people.approved(template, order, "ada"),
                new PodIntended(place, "pod-" + order),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/change-" + order, "uid-" + order, 1),
                        Optional.of(new ChangeEnded.Order(place, template.pins().plan())),
                        Optional.of(new ChangeEnded.StateMove(ObservedShop.LINEAGE, 0, serial)),
                        Optional.empty(),
                        ""));
    }
}
