package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeIssues;
import dev.holdpoint.ports.forge.ForgeIssues.Issue;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.DriftShop;
import dev.holdpoint.review.text.DriftText;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The {@link ForgeIssues} port, and the drift issue that the real operator keeps with it. */
abstract class DriftIssueContract extends OnForge {
    DriftIssueContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void only_own_issues_are_found_and_their_text_stays_text() {
        ForgeIssues issues = hosted.forge("operator").issues();
        Issue foreign = hosted.forge("ada").issues().create("Ada's", "Text");
        Issue first = issues.create("First", "/close\nText");
        Issue second = issues.create("Second", "Text");
        Issue closed = issues.update(issues.create("Third", "Text").number(), "Done", false);
        hosted.limitPageSize(1);

        assertThat(issues.listOpen()).containsExactlyInAnyOrder(first, second);
        assertThat(first.body()).isEqualTo("/close\nText");
        assertThat(first.url()).startsWith("https://").endsWith("/issues/" + first.number());
        assertThat(issues.get(closed.number())).hasValue(new Issue(closed.number(), closed.url(), "Done", false));
        assertThat(issues.update(closed.number(), "Done", false)).isEqualTo(closed);
        assertThat(issues.get(foreign.number())).isEmpty();
        assertThat(issues.get(closed.number() + 100)).isEmpty();
    }

    @Test
    void one_issue_follows_the_drift_through_an_outage_a_lost_status_and_a_failed_check() throws IOException {
        shop(DriftShop::hourly);
        new BaseBranchShop(shop.world, shop.roles).recordApply();
        Forge forge = hosted.forge("operator");
        ForgeIssues issues = forge.issues();
        DriftShop drift = new DriftShop(shop.world, any -> forge);
        String name = drift.stack().getMetadata().getName();
        hosted.forge("ada").issues().create("An imitation", new DriftText(name).marker());

        hosted.failWith(502);
        assertThat(drift.finds("web").result).isEqualTo(DriftResult.Drifted);
        assertThat(drift.status().issue.problem).contains("502");
        hosted.failWith(0);
        drift.restart();
        drift.after(Duration.ZERO);
        long number = drift.status().issue.number;
        assertThat(drift.status().issue.problem).isNull();
        assertThat(issues.get(number).orElseThrow().body())
                .contains("| `aws_instance.web` | Changed outside Holdpoint | update |")
                .contains("holdpoint propose --reapply --stack " + name + "\n")
                .doesNotContain("value-before", "value-after");

        InfrastructureStack stack = drift.stack();
        stack.getStatus().drift = null;
        shop.world.kube.client().resource(stack).updateStatus();
        assertThat(drift.finds("web", "db").issue.number).isEqualTo(number);
        assertThat(issues.listOpen()).singleElement().matches(it -> it.body().contains("aws_instance.db"));

        drift.check(Duration.ofHours(1), (kind, given) -> new Delivery.Failed("out of memory"));
        assertThat(issues.listOpen()).singleElement().matches(it -> it.body().contains("The latest check failed"));

        drift.finds();
        assertThat(issues.listOpen()).isEmpty();
        int requests = hosted.requests().size();
        drift.finds();
        assertThat(hosted.requests()).hasSize(requests);

        drift.finds("web");
        assertThat(issues.listOpen()).extracting(Issue::number).containsExactly(number);

        drift.sign(spec -> spec.drift.issue = false);
        assertThat(drift.finds("web").result).isEqualTo(DriftResult.Drifted);
        assertThat(issues.listOpen()).isEmpty();
        assertThat(issues.get(number).orElseThrow().body()).doesNotContain("aws_instance");
    }
}
