package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What nobody would notice where nobody reads. */
final class BlindSpotsTest {
    private static final String RESOURCE = "resource \"db\" \"a\" {}\n";

    private static List<String> between(List<String> before, List<String> after) {
        return BlindSpots.between(
                Scans.tree(before.toArray(String[]::new)),
                Scans.tree(after.toArray(String[]::new)),
                new Loading("", false, Scans.NO_JSON, new SharedModules("", List.of())));
    }

    private static List<String> main(String text) {
        return between(List.of("main.tf", RESOURCE), List.of("main.tf", RESOURCE + text));
    }

    /** On both sides. */
    private static List<String> always(String text) {
        return between(List.of("main.tf", RESOURCE + text), List.of("main.tf", RESOURCE + text));
    }

    @Test
    void configuration_and_its_variables_may_change() {
        assertThat(main("locals { a = 1 }\n")).isEmpty();
        assertThat(between(
                        List.of("main.tf", RESOURCE, "old.tf", "locals {}\n", "terraform.tfvars", "a = 1\n"),
                        List.of("main.tf", RESOURCE, "terraform.tfvars", "a = 2\n")))
                .isEmpty();
    }

    @Test
    void a_file_that_no_engine_loads_is_somebody_elses_to_read() {
        assertThat(between(
                        List.of("main.tf", RESOURCE, "gone.sh", "a"),
                        List.of("main.tf", RESOURCE, "deploy.sh", "b", "unused/main.tf", RESOURCE)))
                .containsExactly(
                        "\"deploy.sh\" changes, which is no configuration",
                        "\"gone.sh\" changes, which is no configuration",
                        "\"unused/main.tf\" changes, which is no configuration");
    }

    @Test
    void a_provider_is_told_its_place_by_what_stands_written() {
        assertThat(always("locals { r = \"eu-west-1\" }\nprovider \"db\" {\n  region = local.r\n}\n"))
                .isEmpty();
        String data = "data \"db_region\" \"now\" {}\n";
        assertThat(always(data + "provider \"db\" {\n  max_retries = data.db_region.now.id\n}\n"))
                .as("it names no place")
                .isEmpty();
        assertThat(always(data + "provider \"db\" {\n  alias = \"west\"\n  region = data.db_region.now.id\n}\n"))
                .containsExactly("\"region\" of the provider \"db.west\" does not stand written");
    }

    @Test
    void so_is_one_in_a_module_and_one_that_stands_beside_another_of_its_name() {
        String hidden = "provider \"db\" {\n  assume_role {\n    role_arn = data.x.y.id\n  }\n}\n";
        String call = "module \"m\" {\n  source = \"./m\"\n}\n";
        List<String> called = List.of("main.tf", call, "m/main.tf", hidden);
        assertThat(between(called, called))
                .containsExactly("\"assume_role.role_arn\" of the provider \"db\" does not stand written");
        assertThat(always("provider \"db\" {\n  region = \"a\"\n}\n" + hidden)).hasSize(1);
    }

    /** A thing that is made through another provider is made in another place, and the plan looks the same. */
    @Test
    void who_manages_a_thing_and_how_is_somebodys_to_read() {
        String west = "provider \"db\" {\n  alias = \"west\"\n  region = \"%s\"\n}\n";
        String there =
                "resource \"db\" \"b\" {\n  provider = db.west\n  lifecycle {\n    ignore_changes = [size]\n  }\n}\n";
        assertThat(main(west.formatted("w") + there))
                .containsExactly(
                        "the lifecycle of \"db.b\" is new",
                        "the provider \"db.west\" is new",
                        "the provider of \"db.b\" is new");
        assertThat(between(List.of("main.tf", west.formatted("w")), List.of("main.tf", west.formatted("e"))))
                .containsExactly("the provider \"db.west\" changes");
        assertThat(between(List.of("main.tf", there), List.of("main.tf", there.replace("size", "name"))))
                .containsExactly("the lifecycle of \"db.b\" changes");
        assertThat(between(List.of("main.tf", "check \"a\" {}\n"), List.of("main.tf", RESOURCE)))
                .containsExactly("the block \"check\" is gone");
    }

    @Test
    void so_is_what_a_module_has_for_providers() {
        String call = "module \"m\" {\n  source = \"./m\"\n  providers = { db = db.%s }\n}\n";
        assertThat(between(
                        List.of("main.tf", call.formatted("a"), "m/main.tf", RESOURCE),
                        List.of("main.tf", call.formatted("b"), "m/main.tf", RESOURCE)))
                .containsExactly("what \"module.m\" has for providers changes");
    }

    @Test
    void what_cannot_be_read_may_hold_anything() {
        assertThat(main("locals {")).containsExactly("a file of the configuration cannot be read");
    }
}
