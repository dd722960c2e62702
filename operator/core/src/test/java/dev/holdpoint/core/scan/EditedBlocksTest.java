package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class EditedBlocksTest {
    private static final String MAIN = """
    locals { zones = ["a", "b"] }
    resource "x_network" "main" { cidr = "10.0.0.0/16" }
    resource "x_subnet" "zone" {
      for_each = toset(local.zones)
      network  = x_network.main.id
    }
    resource "x_route" "zone" { for_each = x_subnet.zone }
    resource "x_user" "team" { for_each = data.x_team.all.names }
    module "jobs" {
      source = "./jobs"
      count  = 2
    }
    """;

    private static EditedBlocks edit(String from, String to, String... replaced) {
        String module = "resource \"x_job\" \"one\" {}\n";
        return EditedBlocks.between(
                Scans.tree("main.tf", MAIN, "jobs/main.tf", module),
                Scans.tree("main.tf", MAIN.replace(from, to), "jobs/main.tf", module),
                new Loading("", false, Scans.NO_JSON, SharedModules.none("")),
                Set.of(replaced));
    }

    @Test
    void instances_follow_locals_other_resources_and_modules() {
        assertThat(edit(", \"b\"", "").instances()).containsExactlyInAnyOrder("x_subnet.zone", "x_route.zone");
        assertThat(edit("= 2", "= 1").instances()).containsExactly("module.jobs.x_job.one");
        assertThat(edit("resource \"x_user", "# ").instances()).containsExactly("x_user.team");
    }

    @Test
    void an_edited_or_replaced_resource_explains_the_replacement_of_its_users_but_no_removal() {
        EditedBlocks expected = new EditedBlocks(Set.of(), Set.of("x_network.main", "x_subnet.zone", "x_route.zone"));

        assertThat(edit("/16", "/20")).isEqualTo(expected);
        assertThat(edit("", "", "x_network.main")).isEqualTo(expected);
    }

    @Test
    void a_comment_explains_nothing() {
        assertThat(edit("locals", "# Zones\nlocals")).isEqualTo(EditedBlocks.NONE);
    }
}
