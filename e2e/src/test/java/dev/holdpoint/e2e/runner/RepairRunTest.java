package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.RefreshMode;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.testing.Shop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Targets, refresh-only plans and unreadable resources, with the real roles, engine and provider. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RepairRunTest {
    private static final String SERVERS = MaintainedShop.SERVERS;

    @TempDir
    Path folder;

    @Test
    void a_targeted_apply_merges_nothing_and_the_next_plan_says_what_it_undoes() throws Exception {
        try (MaintainedShop team = new MaintainedShop(folder, stack -> {})) {
            team.plan(SERVERS);
            team.apply();
            String main = team.shop.world.git.atServer("rev-parse", "main");
            String more = SERVERS
                    + "resource \"terraform_data\" \"fix\" { count = 6 }\nresource \"terraform_data\" \"later\" {}\n";

            assertThat(team.plan(Shop.STACK, more, spec -> spec.targets = List.of("terraform_data.fi")))
                    .startsWith("Refused")
                    .contains("matches the target");
            assertThat(team.plan(Shop.STACK, more, spec -> spec.targets = List.of("terraform_data.fix")))
                    .startsWith("AwaitingApproval High");
            team.apply();

            assertThat(team.shop.status().nextActor).isEqualTo("nobody");
            assertThat(team.shop.state()).contains("\"fix\"").doesNotContain("later");
            assertThat(team.shop.world.git.atServer("rev-parse", "main")).isEqualTo(main);
            assertThat(team.plan(""))
                    .startsWith("AwaitingApproval High")
                    .contains("ask partly-applied", "agents/change-3", "terraform_data.fix[0] (delete)");
            assertThat(team.plan(more)).startsWith("AwaitingApproval Normal");
            team.apply();
            assertThat(team.plan(SERVERS))
                    .as("the revert")
                    .startsWith("AwaitingApproval High")
                    .contains("ask mass-destroy")
                    .doesNotContain("partly-applied");
        }
    }

    @Test
    void a_plan_file_of_another_kind_than_requested_is_forged() throws Exception {
        try (MaintainedShop team = new MaintainedShop(folder, stack -> {})) {
            for (String flag : List.of("-target=terraform_data.server[0]", "-refresh-only")) {
                team.ask(Shop.STACK, SERVERS, spec -> {});
                team.shop.roles.plan(
                        given -> team.shop.product(
                                RunKind.PLAN, given.with(given.inputs().withPlanFlags(List.of(flag)))),
                        given -> team.shop.product(RunKind.RENDER, given));

                assertThat(team.shop.status().findings)
                        .as(flag)
                        .anyMatch(it -> it.rule.equals("plan-forged") && it.saw.endsWith("than the change."));
            }
        }
    }

    @Test
    void missing_and_unreadable_resources_leave_the_state_and_the_stack_plans_again() throws Exception {
        Cache cache = Cache.ofThisMachine();
        ProviderPackage local = new ProviderPackage(
                new CondaProvider("local", "2.9.0").install(cache, new Progress(System.err, cache)));
        ProviderSpec provider = new ProviderSpec();
        provider.source = local.source();
        provider.version = local.version();
        provider.h1 = PackageHash.of(local.folder());
        try (MaintainedShop team = new MaintainedShop(folder, stack -> stack.providers = List.of(provider))) {
            team.shop.mirror = Optional.of(local.mirror());
            team.plan(SERVERS + file("missing") + file("broken"));
            team.apply();

            Files.delete(folder.resolve("missing"));
            String moved = SERVERS.replace("server", "web") + file("broken")
                    + "moved {\n  from = terraform_data.server\n  to = terraform_data.web\n}\n";
            assertThat(team.plan(Shop.STACK, moved, spec -> spec.refresh = RefreshMode.Only))
                    .contains("refuse plan-partial")
                    .doesNotContain("plan-forged");
            assertThat(team.plan(Shop.STACK, "", spec -> spec.refresh = RefreshMode.Only))
                    .startsWith("AwaitingApproval Normal")
                    .contains("local_file.missing");
            assertThat(team.shop.review())
                    .contains("# local_file.missing has been deleted")
                    .doesNotContain("No changes");
            team.apply();
            assertThat(team.shop.state()).doesNotContain("\"missing\"");

            Files.delete(folder.resolve("broken"));
            Files.createDirectory(folder.resolve("broken"));
            assertThatThrownBy(() -> team.plan("")).hasMessageContainingAll("Unplanned", "Read local file error");
            String removed = SERVERS + "removed {\n  from = local_file.broken\n  lifecycle { destroy = false }\n}\n";
            assertThat(team.plan(Shop.STACK, removed + file("missing"), spec -> spec.refresh = RefreshMode.Skip))
                    .contains("refuse plan-partial");
            assertThat(team.plan(Shop.STACK, removed, spec -> spec.refresh = RefreshMode.Skip))
                    .startsWith("AwaitingApproval High");
            team.apply();
            assertThat(team.shop.status().message).isEqualTo("applied and merged");
            assertThat(team.plan(SERVERS + file("missing"))).startsWith("AwaitingApproval");
        }
    }

    private String file(String name) {
        return "resource \"local_file\" \"" + name + "\" {\n  filename = \"" + folder.resolve(name)
                + "\"\n  content = \"x\"\n}\n";
    }
}
