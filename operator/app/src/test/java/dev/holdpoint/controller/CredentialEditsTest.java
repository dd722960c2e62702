package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.testing.GitShop;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes with a credential, through the real roles and a real Git repository. */
@Tag("slow")
@Tag("release")
final class CredentialEditsTest {
    private static final String TOKEN = "ghp" + "_" + "q7Zp2LmX9vB4".repeat(3);
    private static final String LEAK = "locals {\n  a = \"" + TOKEN + "\"\n}\n";

    @TempDir
    Path folder;

    private ShopWorld world;
    private ShopAtWork roles;

    private void open(boolean maintenance) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().maintenance = maintenance;
            } else if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().drafts = new DraftsSpec();
            }
        };
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_inline_edit_is_refused_before_any_push(boolean draft) {
        open(true);
        ask(LEAK, spec -> spec.draft = draft);
        settle();

        assertThat(status().phase).isEqualTo(Phase.Refused);
        assertThat(status().findings)
                .extracting(it -> it.rule + " " + it.address)
                .containsExactly("edit-credential shop/more.tf:2");
        assertThat(published()).contains("secrets.variables").doesNotContain(TOKEN);
    }

    @Test
    void the_title_and_the_reason_are_masked() {
        open(false);
        ask("locals {}\n", spec -> {
            spec.title = "Use " + TOKEN;
            spec.reasoning = "Log in with " + TOKEN;
        });
        roles.planRound();

        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(published()).contains("> Log in with (").doesNotContain(TOKEN);
    }

    @Test
    void without_the_option_the_review_only_gains_a_note() {
        open(false);
        ask(LEAK, spec -> {});
        roles.planRound();

        assertThat(status().findings)
                .extracting(it -> it.severity + " " + it.rule)
                .contains("note credential-pushed");
    }

    @Test
    void a_pushed_credential_gets_a_finding() {
        open(true);
        BaseBranchShop people = new BaseBranchShop(world, roles);
        people.commit("ben", "shop/more.tf", LEAK, "More");
        people.git("ben", "push", "-q", "origin", "HEAD:refs/heads/agents/more");
        world.pushed("refs/heads/agents/more", Phase.Pending);
        roles.planRound();

        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(people.review())
                .contains("shop/more.tf:2", "revoke it", "`var.NAME`", "disaster-recovery.md")
                .doesNotContain(TOKEN);
    }

    private void ask(String content, Consumer<ChangeSpec> edit) {
        InfrastructureChange change = world.change(Phase.Pending);
        change.getSpec().source.files.getFirst().content = content;
        edit.accept(change.getSpec());
        world.kube.client().resource(change).update();
    }

    private void settle() {
        roles.control();
        roles.attest();
        roles.control();
    }

    private ChangeStatus status() {
        return roles.change().getStatus();
    }

    /** Every ref with its history, the status, the events and the texts of the pull request. */
    private String published() {
        KubernetesClient client = world.kube.client();
        PullRequestText text = new PullRequestText(roles.change());
        return world.git.atServer("log", "--all", "-p", "--text")
                + client.getKubernetesSerialization()
                        .asJson(List.of(
                                status(),
                                client.v1().events().inNamespace("agents").list()))
                + text.title()
                + text.description(world.context(roles.change()).settings().roster())
                + text.comment("", Optional.empty(), "", "", Review.LIMIT);
    }
}
