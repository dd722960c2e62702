package dev.holdpoint.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeEnded.End;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.ChangeSummary;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One ledger with a month of an observing and an enforcing stack. No cluster exists, and a checkpoint has dropped the changes. */
@Tag("slow")
final class ReportCommandTest {
    private static final String DEV = "shop-dev";

    @TempDir
    private static Path folder;

    private static GitShop git;
    private static Path clone;

    @BeforeAll
    static void record() {
        git = new GitShop(folder);
        // Cloned before the ledger exists, so the command must fetch.
        clone = git.clone("people");
        git.append(at("10-01T00:00"), git.shop.founding().toArray(Fact[]::new));
        git.append(at("10-01T00:00"), dev(1, true), observed("long-ago", End.MERGED, Tier.LOW, null));

        git.append(at("11-02T10:00"), refused("pr-1-1", 1, "guarded"), refused("pr-1-1", 2, "data-loss"));
        git.append(
                at("11-03T10:00"),
                observed("pr-1-1", End.SUPERSEDED, Tier.CRITICAL, null),
                observed("pr-1-2", End.MERGED, Tier.NORMAL, null),
                refused("pr-2-1", 2, "guarded"),
                observed("pr-2-1", End.WITHDRAWN, Tier.CRITICAL, null),
                observed("pr-3-1", End.MERGED, Tier.HIGH, waited(14)),
                observed("pr-4-1", End.MERGED, Tier.HIGH, waited(120)),
                observed(
                        "pr-5-1",
                        End.WITHDRAWN,
                        null,
                        new ChangeSummary.Permission(at("11-03T08:00"), Optional.empty())));
        git.append(at("11-10T10:00"), dev(2, false), refused("pr-6-1", 1, "guarded"));

        applied("first", 1, at("11-17T09:00"), Optional.of(Duration.ofMinutes(10)));
        applied("second", 2, at("11-18T09:00"), Optional.of(Duration.ofHours(26)));
        applied("of-an-earlier-release", 3, at("11-19T09:00"), Optional.empty());
        git.append(
                at("11-19T11:00"),
                new ChangeEnded(
                        End.EXPIRED, subject("nameless", 1), Optional.empty(), Optional.empty(), Optional.empty(), ""));
        git.checkpoint(at("11-20T11:00"));
    }

    private static Instant at(String time) {
        return Instant.parse("2026-" + time + ":00Z");
    }

    private static Fact dev(long version, boolean observes) {
        InfrastructureStack stack = git.shop.stack(version);
        stack.getMetadata().setName(DEV);
        if (observes) {
            stack.getSpec().observe = new ObserveSpec();
            stack.getSpec().observe.backend = "s3";
        }
        return git.shop.settings(stack, "ada", "ben");
    }

    private static ChangeEnded.Subject subject(String name, int round) {
        return new ChangeEnded.Subject("agents/" + name, "uid-" + name, round);
    }

    private static Fact refused(String name, int round, String rule) {
        return new ChangeRefused(subject(name, round), DEV, Optional.empty(), List.of(rule), Optional.empty());
    }

    private static ChangeSummary.Permission waited(int minutes) {
        return new ChangeSummary.Permission(
                at("11-03T07:00"), Optional.of(at("11-03T07:00").plusSeconds(60L * minutes)));
    }

    private static Fact observed(String name, End end, Tier tier, ChangeSummary.Permission permission) {
        return new ChangeEnded(
                end,
                subject(name, 2),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.of(new ChangeSummary(
                        DEV, true, at("10-01T00:00"), Optional.ofNullable(tier), Optional.ofNullable(permission))));
    }

    /** The order comes an hour after the vote, as after a wait for the branch rules. */
    private static void applied(String name, long order, Instant voted, Optional<Duration> afterOpening) {
        ApprovalStatement template = git.shop.template(name, "uid-" + name, 1);
        PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, order);
        git.append(voted, git.shop.vote("ada", "approve", template));
        git.append(
                voted.plus(Duration.ofHours(1)),
                git.shop.approved(template, order, "ada"),
                new PodIntended(place, "pod-" + order),
                new ChangeEnded(
                        End.APPLIED,
                        subject(name, 1),
                        Optional.of(new ChangeEnded.Order(place, template.pins().plan())),
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        afterOpening.map(it -> new ChangeSummary(
                                Shop.STACK, false, voted.minus(it), Optional.of(Tier.NORMAL), Optional.empty()))));
    }

    private static synchronized Cli report(String... arguments) {
        return Cli.run(
                new ReportCommand(InstantSource.fixed(Shop.NOW)),
                Stream.concat(Stream.of("--repo", clone.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void the_last_thirty_days_are_summed_up() {
        Cli cli = report("--root", git.shop.root().hex());

        assertThat(cli.output().lines()).containsExactlyElementsOf("""
                From 2026-10-21T12:00:00Z to 2026-11-20T12:00:00Z

                Finished changes, by tier: 8
                  STACK      MODE      CHANGES  NONE  LOW  NORMAL  HIGH  CRITICAL  REFUSED  NO PLAN  APPLIED  FAILED
                  shop-dev   observed  5        0     0    1       2     0         1        1        -        -
                  shop-prod  enforced  3        0     0    3       0     0         0        0        3        0
                  Not counted: 1 that a later push or proposal replaced.
                  Not counted: 1 that an earlier release recorded without their stack.

                Would have been refused: 2
                  TIME                  STACK     CHANGE         RULES
                  2026-11-02T10:00:00Z  shop-dev  agents/pr-1-1  data-loss, guarded
                  2026-11-03T10:00:00Z  shop-dev  agents/pr-2-1  guarded

                Refused: 1
                  TIME                  STACK     CHANGE         RULES
                  2026-11-10T10:00:00Z  shop-dev  agents/pr-6-1  guarded

                Waited for permission to plan: 3
                  Allowed: 2, after a median of 1 h 7 min and at most 2 h 0 min.
                  Ended without it: 1.

                Approved by people: 3
                  Time from opening a change to its last approval:
                  TIER    CHANGES  MEDIAN      LONGEST
                  normal  2        13 h 5 min  1 d 2 h
                  all     2        13 h 5 min  1 d 2 h
                  Without a time: 1 that an earlier release recorded.
                """.lines().toList());
        assertThat(cli.exit()).isZero();
    }

    @Test
    void json_has_the_figures_of_one_stack_and_a_date_covers_its_whole_day() throws IOException {
        JsonNode report = new ObjectMapper()
                .readTree(report("-o", "json", "--stack", DEV, "--since", "2026-11-03", "--until", "2026-11-03")
                        .output());

        assertThat(report).isEqualTo(new ObjectMapper().readTree("""
                {"format": "holdpoint.dev/report/v1", "since": "2026-11-03T00:00:00Z", "until": "2026-11-03T23:59:59Z",
                 "stacks": [{"stack": "shop-dev", "observed": true, "changes": 5,
                   "tiers": {"none": 0, "low": 0, "normal": 1, "high": 2, "critical": 0},
                   "refused": 1, "unplanned": 1, "applied": 0, "failed": 0}],
                 "superseded": 1, "unattributed": 0,
                 "refusals": [{"time": "2026-11-03T10:00:00Z", "change": "agents/pr-2-1", "stack": "shop-dev", "observed": true, "rules": ["guarded"]}],
                 "permissions": {"asked": 3, "allowed": 2, "waited": {"changes": 2, "medianSeconds": 4020, "longestSeconds": 7200}},
                 "approvals": {"byPeople": 0, "automatic": 0, "waitedByTier": {}}}"""));
    }

    @Test
    void the_period_takes_other_spellings_of_a_time() {
        assertThat(report("--since", "2026/11/3", "--until", "2026-11-20 12:30 +0100")
                        .output())
                .contains("From 2026-11-03T00:00:00Z", "2026-11-20T11:30:00Z");
    }

    @Test
    void a_quiet_period_says_so() {
        assertThat(report("--since", "2h").output())
                .contains("From 2026-11-20T10:00:00Z", "Finished changes, by tier: none")
                .doesNotContain("STACK");
    }

    @Test
    void bad_input_and_a_foreign_ledger_give_no_figures() {
        assertError(report("--since", "last week"), Exit.BAD_INPUT, "--since last week is not a time");
        assertError(report("--since", "2026-11-03T10:00"), Exit.BAD_INPUT, "a time with a zone");
        assertError(report("--since", "1d", "--until", "2d"), Exit.BAD_INPUT, "is after the end");
        assertError(report("--stack", "shop"), Exit.BAD_INPUT, "no stack shop; it has: shop-dev, shop-prod");
        assertError(report("--root", "0".repeat(64)), Exit.REFUSED, "does not verify");
        assertError(report("--remote", "elsewhere"), Exit.UNAVAILABLE, "add --offline");
        assertError(report("--remote", "elsewhere", "--offline"), Exit.BAD_INPUT, "has no branch holdpoint-ledger");
        assertError(Cli.run(new ReportCommand(), "--repo", folder.toString()), Exit.BAD_INPUT, "is not a clone");
    }

    private static void assertError(Cli cli, int exit, String message) {
        assertThat(cli.output()).contains(message).doesNotContain("Finished changes");
        assertThat(cli.exit()).isEqualTo(exit);
    }
}
