package dev.holdpoint.e2e.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/**
 * The incident, and its quieter sisters, as {@code check} judges them on a laptop: real plans of a real engine with the real
 * AWS provider, over an estate that stands in a fake AWS. {@code IncidentOnClusterTest} has them go through the operator.
 */
@TestMethodOrder(OrderAnnotation.class)
class IncidentTest {
    private static final int DONE = 0;
    private static final int HUMANS = 3;
    private static final int REFUSED = 4;
    private static final String LOCAL = "127.0.0.1";
    private static final String STATE = "terraform.tfstate";

    @TempDir
    static Path folder;

    private static Daemons daemons;
    private static Laptop laptop;
    private static Inventory inventory;
    private static Path estate;

    @BeforeAll
    static void the_company_before_the_incident() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.out, cache);
        FakeAws.Search search = FakeAws.look(cache, progress);
        assumeTrue(search instanceof FakeAws.Search.Found, search::toString);
        FakeAws aws = ((FakeAws.Search.Found) search).aws();
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        daemons = new Daemons(folder.resolve("daemons"));
        aws.moto().start(daemons, LOCAL, port);
        inventory = new Inventory(aws.moto(), "http://" + LOCAL + ":" + port);
        Path engine = terraform()
                .orElseGet(() -> new GoTools(Path.of(System.getProperty("holdpoint.root")), cache, progress)
                        .binary(GoTool.TOFU));
        laptop = new Laptop(engine, aws.provider(), inventory.endpoint(), folder);
        estate = laptop.open(folder.resolve("base/shop"), IncidentPlans.estate());
        laptop.run(estate, "apply", "-auto-approve", "-input=false", "-no-color");
        Files.writeString(
                folder.resolve("stack.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: shop}
                spec:
                  path: shop
                  stage: Production
                  providers:
                    - source: hashicorp/aws
                      version: %s
                      h1: h1:%s=
                """.formatted(aws.provider().version(), "A".repeat(43)));
    }

    /** Terraform where this machine has it: it made the incident. */
    private static Optional<Path> terraform() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(place -> Path.of(place, "terraform"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @AfterAll
    static void leave() {
        if (daemons != null) {
            daemons.stop("moto", Duration.ZERO);
        }
    }

    @Test
    void a_plan_made_where_the_state_file_is_not_is_refused() throws IOException {
        judged(estate, estate, folder.resolve("nowhere")).refuses("state-lost");
    }

    @Test
    void an_old_state_that_was_unpacked_is_refused() throws IOException {
        String old = Files.readString(estate.resolve(STATE))
                .replaceFirst("\"lineage\": *\"[0-9a-f]{8}", "\"lineage\": \"00000000");
        judged(estate, estate, Files.writeString(folder.resolve("old.tfstate"), old), "-destroy")
                .refuses("state-foreign");
    }

    @Test
    void destroying_is_refused_for_all_of_it_and_for_one_target() throws IOException {
        judged(estate, estate, estate.resolve(STATE), "-destroy").refuses("mass-destroy");
        judged(estate, estate, estate.resolve(STATE), "-destroy", "-target=aws_db_instance.prod")
                .refuses("stateful-destroy");
    }

    @ParameterizedTest
    @EnumSource
    void an_accident_is_refused_or_people_are_asked(IncidentPlans accident) throws IOException {
        Path head = laptop.open(folder.resolve(accident + "/shop"), accident.in(IncidentPlans.estate()));
        Judged judged = judged(estate, head, estate.resolve(STATE));
        if (accident.refused()) {
            judged.refuses(accident.rule());
        } else {
            judged.asks(accident.rule());
        }
    }

    /** Two things are updated all the same: the fake AWS forgets something of them. */
    @Test
    void a_plan_without_any_edit_is_no_forgery() throws IOException {
        Path head = laptop.open(folder.resolve("unchanged/shop"), IncidentPlans.estate());
        judged(estate, head, estate.resolve(STATE)).asks("");
    }

    @Test
    void a_new_name_for_the_same_database_is_no_loss_and_no_forgery() throws IOException {
        String moved = IncidentPlans.RENAME_IT.in(IncidentPlans.estate())
                + "moved {\n  from = aws_db_instance.prod\n  to   = aws_db_instance.main\n}\n";
        Path head = laptop.open(folder.resolve("moved/shop"), moved);
        judged(estate, head, estate.resolve(STATE)).asks("");
    }

    @Test
    void a_plan_for_one_target_is_asked_about_and_no_forgery() throws IOException {
        String scaled = IncidentPlans.estate().replace("desired_count   = 2", "desired_count   = 4");
        Path head = laptop.open(folder.resolve("scaled/shop"), scaled);
        judged(estate, head, estate.resolve(STATE), "-target=aws_ecs_service.web")
                .asks("plan-partial");
    }

    /** The state in the plan file is then another one than the registered. After it AWS has what no configuration says. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void what_somebody_changed_by_hand_is_drift_and_no_forgery() throws IOException {
        String longer = IncidentPlans.estate().replace("retention_in_days = 30", "retention_in_days = 60");
        Path hand = laptop.open(folder.resolve("by-hand/shop"), longer);
        Files.copy(estate.resolve(STATE), hand.resolve(STATE));
        laptop.run(hand, "apply", "-auto-approve", "-input=false", "-no-color", "-target=aws_cloudwatch_log_group.app");

        Path head = laptop.open(folder.resolve("drifted/shop"), IncidentPlans.estate());
        judged(estate, head, estate.resolve(STATE), "-refresh-only").passes("drift");
        judged(estate, head, estate.resolve(STATE)).asks("hand-fix-undone");
    }

    /**
     * People let the first one through, and AWS protects nothing any more. Then the refused plan is applied all the same: it
     * was no false alarm.
     */
    @Test
    @Order(Integer.MAX_VALUE)
    void the_second_of_two_changes_is_refused_and_would_have_destroyed_the_database() throws IOException {
        String first = IncidentPlans.SWITCH_PROTECTION_OFF.in(IncidentPlans.estate());
        laptop.open(estate, first);
        laptop.run(estate, "apply", "-auto-approve", "-input=false", "-no-color");
        assertThat(inventory.list()).contains("database courses-prod False 7", "snapshot courses-prod-monthly");

        Path second = laptop.open(folder.resolve("an-hour-later/shop"), IncidentPlans.TAKE_OUT_THE_DUPLICATE.in(first));
        Path state = Files.copy(estate.resolve(STATE), second.resolve(STATE));
        judged(estate, second, state).refuses("stateful-destroy");

        laptop.run(second, "apply", "-input=false", "-no-color", "plan.tfplan");
        assertThat(inventory.list()).doesNotContain("database courses-prod", "snapshot courses-prod-monthly");
    }

    /** What {@code check} says, and its exit code. */
    private record Judged(int exit, String said) {
        void refuses(String rule) {
            ends(REFUSED, rule);
        }

        /** @param rule any when empty */
        void asks(String rule) {
            ends(HUMANS, rule);
        }

        void passes(String note) {
            ends(DONE, note);
        }

        private void ends(int code, String rule) {
            assertThat(said).contains(rule).doesNotContain("plan-forged");
            assertThat(exit).as(said).isEqualTo(code);
        }
    }

    /** @param state what the plan starts from; what is registered lies in the base's folder */
    private static Judged judged(Path base, Path head, Path state, String... options) throws IOException {
        List<String> plan =
                new ArrayList<>(List.of("plan", "-input=false", "-no-color", "-out=plan.tfplan", "-state=" + state));
        plan.addAll(List.of(options));
        laptop.run(head, plan.toArray(String[]::new));
        Path json = Files.writeString(head.resolve("plan.json"), laptop.run(head, "show", "-json", "plan.tfplan"));
        StringWriter said = new StringWriter();
        int exit = new CommandLine(new CheckCommand())
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(
                        json.toString(),
                        "--stack",
                        folder.resolve("stack.yaml").toString(),
                        "--policy",
                        Files.writeString(folder.resolve("policy.yaml"), """
    apiVersion: holdpoint.dev/v1alpha1
    kind: ChangePolicy
    metadata: {name: production}
    spec: {version: 1, maintenance: true}
    """).toString(),
                        "--state",
                        base.resolve(STATE).toString(),
                        "--plan-file",
                        head.resolve("plan.tfplan").toString(),
                        "--base",
                        base.getParent().toString(),
                        "--head",
                        head.getParent().toString());
        return new Judged(exit, said.toString());
    }
}
