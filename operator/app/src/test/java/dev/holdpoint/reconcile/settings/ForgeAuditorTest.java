package dev.holdpoint.reconcile.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForgeAuditorTest {
    private final List<Account> asked = new ArrayList<>();
    private Supplier<List<Problem>> problems = List::of;
    private ShopWorld world;
    private ForgeAuditor operator;

    @BeforeEach
    void world(@TempDir Path folder) {
        world = new ShopWorld(folder);
        operator = auditor(Account.OPERATOR, Account.READER);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ForgeAuditor auditor(Account... accounts) {
        return new ForgeAuditor(
                world.kube.client(),
                Lister.uncached(world.kube.client()),
                world.ports(),
                List.of(accounts),
                (repository, any) -> (account, base, spec, style) -> {
                    asked.add(account);
                    return problems.get();
                });
    }

    private void nameForge(String... signers) {
        ChangeRepository next = world.shop.repository(2, "attestor");
        next.getSpec().forge = new ForgeSpec();
        next.getSpec().forge.type = ForgeType.Gitea;
        ChangeRepository stored = world.repository();
        stored.setSpec(world.shop.signed(next, signers).getSpec());
        world.kube.client().resource(stored).update();
    }

    private List<ForgeAuditStatus> audits() {
        return world.repository().getStatus().forgeAudits;
    }

    private boolean auditsAfter(Duration wait) {
        asked.clear();
        world.now = world.now.plus(wait);
        operator.run();
        return !asked.isEmpty();
    }

    @Test
    void no_token_is_used_without_a_forge_or_for_settings_that_are_not_in_force() {
        operator.run();
        nameForge();
        operator.run();

        assertThat(asked).isEmpty();
        assertThat(world.repository().getStatus()).isNull();
    }

    @Test
    void the_three_writers_of_the_status_keep_each_others_parts() {
        nameForge("ada", "ben");
        operator.run();
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
        ForgeAuditor attestor = auditor(Account.ATTESTOR);
        attestor.run();
        String version = world.repository().getMetadata().getResourceVersion();
        operator.run();
        attestor.run();

        assertThat(audits()).extracting(audit -> audit.account).containsExactly("attestor", "operator", "reader");
        assertThat(world.repository().getStatus().inForce).isEqualTo(2);
        assertThat(world.repository().getMetadata().getResourceVersion()).isEqualTo(version);
    }

    @Test
    void a_failed_write_is_repeated_without_asking_the_forge_again() {
        nameForge("ada", "ben");
        world.kube.whenFailing(request -> request.startsWith("PUT") ? 409 : 0);
        operator.run();
        world.kube.whenFailing(request -> 0);

        assertThat(auditsAfter(Duration.ofSeconds(5))).isFalse();
        assertThat(audits()).hasSize(2);
    }

    @Test
    void audits_are_rare_unless_one_is_requested_or_the_last_one_failed() {
        nameForge("ada", "ben");
        operator.run();
        assertThat(auditsAfter(Duration.ofMinutes(29))).isFalse();
        assertThat(auditsAfter(Duration.ofMinutes(1))).isTrue();

        ChangeRepository annotated = world.repository();
        annotated.getMetadata().setAnnotations(Map.of(ForgeAuditStatus.REQUEST, "1"));
        world.kube.client().resource(annotated).update();
        problems = () -> {
            throw new Stalled("HTTP 401\n" + "x".repeat(5000));
        };
        assertThat(auditsAfter(Duration.ofSeconds(29))).isFalse();
        assertThat(auditsAfter(Duration.ofSeconds(1))).isTrue();
        assertThat(audits().getFirst().problems).singleElement().satisfies(problem -> {
            assertThat(problem.fatal).isTrue();
            assertThat(problem.message).startsWith("not checked: HTTP 401 x").hasSize(1024);
        });

        for (int seconds : List.of(30, 60, 120, 240, 480, 480)) {
            assertThat(auditsAfter(Duration.ofSeconds(seconds - 1))).isFalse();
            assertThat(auditsAfter(Duration.ofSeconds(1))).isTrue();
        }
    }
}
