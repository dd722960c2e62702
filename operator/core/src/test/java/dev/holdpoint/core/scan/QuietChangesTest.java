package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a change of configuration does and no plan shows. */
final class QuietChangesTest {
    private static final String GUARDED =
            "resource \"db\" \"orders\" {\n  lifecycle {\n    prevent_destroy = true\n  }\n}\n";
    private static final String PLAIN = "resource \"db\" \"orders\" {}\n";

    @Test
    void a_thing_that_stays_and_may_be_destroyed_from_now_on_is_told() {
        assertThat(main(GUARDED, PLAIN)).containsExactly(new QuietChange.Unprotected("db.orders"));
        assertThat(main(GUARDED, GUARDED.replace("true", "false")))
                .containsExactly(new QuietChange.Unprotected("db.orders"));
    }

    @Test
    void a_thing_that_goes_without_protection_is_the_plans_to_tell() {
        assertThat(main(PLAIN, "locals {}\n")).isEmpty();
        assertThat(main(PLAIN, GUARDED)).isEmpty();
    }

    @Test
    void things_of_modules_carry_the_modules_address() {
        String call = "module \"data\" {\n  source = \"./data\"\n}\n";
        assertThat(between(
                        List.of("main.tf", call, "data/main.tf", GUARDED),
                        List.of("main.tf", call, "data/main.tf", PLAIN)))
                .containsExactly(new QuietChange.Unprotected("module.data.db.orders"));
    }

    @Test
    void a_protection_that_was_never_one_is_none() {
        for (String off : List.of("\"false\"", "(false)", "!true", "var.off")) {
            assertThat(main(GUARDED, GUARDED.replace("= true", "= " + off)))
                    .as(off)
                    .containsExactly(new QuietChange.Unprotected("db.orders"));
        }
        assertThat(main(GUARDED, GUARDED.replace("= true", "= \"true\""))).isEmpty();
    }

    @Test
    void a_rename_does_not_hide_it() {
        String renamed = PLAIN.replace("orders", "sales") + "moved {\n  from = db.orders\n  to = db.sales\n}\n";
        assertThat(main(GUARDED, renamed)).containsExactly(new QuietChange.Unprotected("db.sales"));
        assertThat(between(
                        List.of("main.tf", call("old"), "data/main.tf", GUARDED),
                        List.of(
                                "main.tf",
                                call("new") + "moved {\n  from = module.old\n  to = module.new\n}\n",
                                "data/main.tf",
                                PLAIN)))
                .containsExactly(new QuietChange.Unprotected("module.new.db.orders"));
    }

    @Test
    void a_file_that_the_engine_does_not_load_hides_nothing() {
        assertThat(between(
                        List.of("main.tf", GUARDED),
                        List.of("main.tf", PLAIN, "z.tofu", GUARDED.replace("orders", "z"))))
                .containsExactly(new QuietChange.Unprotected("db.orders"));
    }

    @Test
    void a_provider_that_points_elsewhere_is_told_with_the_setting() {
        assertThat(main(provider("region = \"eu-west-1\""), provider("region = \"us-east-1\"")))
                .containsExactly(sure("db", "region"));
        assertThat(main(
                        RESOURCE.replace("{}", "{\n provider = db.west\n}")
                                + provider("alias = \"west\"\n assume_role {\n role_arn = \"one\"\n }"),
                        RESOURCE.replace("{}", "{\n provider = db.west\n}")
                                + provider("alias = \"west\"\n assume_role {\n role_arn = \"two\"\n }")))
                .containsExactly(sure("db.west", "assume_role.role_arn"));
    }

    @Test
    void what_the_environment_decided_may_be_the_same_place() {
        QuietChange perhaps = new QuietChange.Retargeted("db", "region", false, 1);
        assertThat(main(provider(""), provider("region = \"us-east-1\""))).containsExactly(perhaps);
        assertThat(main(RESOURCE, provider("region = \"us-east-1\""))).containsExactly(perhaps);
    }

    @Test
    void what_does_not_name_a_place_or_manages_nothing_may_change() {
        assertThat(main(provider("max_retries = 1"), provider("max_retries = 2")))
                .isEmpty();
        assertThat(main(provider("region = \"a\""), "# moved down\n\n" + provider("region   =   \"a\"")))
                .isEmpty();
        assertThat(main(
                        provider("region = \"a\""),
                        provider("region = \"a\"") + "provider \"db\" {\n alias = \"b\"\n region = \"b\"\n}\n"))
                .isEmpty();
        assertThat(main(provider("region = \"a\""), provider("region = local.a") + "locals {\n a = \"a\"\n}\n"))
                .isEmpty();
    }

    @Test
    void a_thing_that_another_configuration_manages_is_told() {
        assertThat(main(RESOURCE, RESOURCE.replace("{}", "{\n provider = db.west\n}")))
                .containsExactly(new QuietChange.Rebound("db_thing.a", "db", "db.west", false));
        String passed = call("data").replace("}\n", "  providers = {\n db = db.west\n }\n}\n");
        assertThat(between(
                        List.of("main.tf", call("data"), "data/main.tf", RESOURCE),
                        List.of("main.tf", passed, "data/main.tf", RESOURCE)))
                .containsExactly(new QuietChange.Rebound("module.data.db_thing.a", "db", "db.west", false));
    }

    @Test
    void a_place_is_followed_through_variables_locals_and_their_files() {
        String named =
                provider("region = local.env.place") + "locals {\n  env = {\n place = var.where\n size = 1\n }\n}\n";
        String variable = "variable \"where\" {\n  default = \"here\"\n}\n";
        assertThat(main(named + variable, named + variable.replace("\"here\"", "\"there\"")))
                .containsExactly(sure("db", "region"));
        assertThat(main(named + variable, named.replace("size = 1", "size = 2") + variable))
                .isEmpty();
        String tree = named + variable;
        assertThat(between(
                        List.of("main.tf", tree, "terraform.tfvars", "where = \"here\"\n"),
                        List.of("main.tf", tree, "terraform.tfvars", "where = \"there\"\n")))
                .containsExactly(sure("db", "region"));
        assertThat(between(
                        List.of(
                                "main.tf",
                                tree,
                                "terraform.tfvars",
                                "where = \"here\"\n",
                                "a.auto.tfvars",
                                "where = \"b\"\n"),
                        List.of(
                                "main.tf",
                                tree,
                                "terraform.tfvars",
                                "where = \"there\"\n",
                                "a.auto.tfvars",
                                "where = \"b\"\n")))
                .isEmpty();
    }

    @Test
    void what_is_calculated_is_compared_by_all_that_goes_into_it() {
        String chosen =
                provider("region = var.a == \"x\" ? \"eu\" : \"us\"") + "variable \"a\" {\n default = \"x\"\n}\n";
        QuietChange perhaps = new QuietChange.Retargeted("db", "region", false, 1);
        assertThat(main(chosen, chosen.replace("==", "!="))).containsExactly(perhaps);
        assertThat(main(chosen, chosen.replace("default = \"x\"", "default = \"y\"")))
                .containsExactly(perhaps);
        assertThat(main(chosen, chosen)).isEmpty();
        String read = provider("region = yamldecode(file(\"${path.module}/env.yaml\")).region");
        assertThat(between(
                        List.of("main.tf", read, "env.yaml", "region: a"),
                        List.of("main.tf", read, "env.yaml", "region: b")))
                .containsExactly(perhaps);
        assertThat(between(
                        List.of("main.tf", read, "env.yaml", "region: a"),
                        List.of("main.tf", read, "env.yaml", "region: a", "other.yaml", "b")))
                .isEmpty();
    }

    @Test
    void what_is_read_to_find_a_place_is_part_of_it() {
        String read =
                provider("host = data.db_cluster.main.endpoint") + "data \"db_cluster\" \"main\" {\n name = \"a\"\n}\n";
        assertThat(main(read, read.replace("name = \"a\"", "name = \"b\"")))
                .containsExactly(new QuietChange.Retargeted("db", "host", false, 1));
        String output = "output \"where\" {\n value = \"a\"\n}\n";
        String main = provider("host = module.data[0].where") + call("data");
        assertThat(between(
                        List.of("main.tf", main, "data/main.tf", output),
                        List.of("main.tf", main, "data/main.tf", output.replace("a\"\n", "b\"\n"))))
                .containsExactly(new QuietChange.Retargeted("db", "host", false, 1));
        String typed = provider("region = var.at.region")
                + "variable \"at\" {\n default = {}\n type = object({region = optional(string, \"a\")})\n}\n";
        assertThat(main(typed, typed.replace("string, \"a\"", "string, \"b\"")))
                .containsExactly(new QuietChange.Retargeted("db", "region", false, 1));
    }

    /** Apply deletes through the provider as it is now. */
    @Test
    void what_goes_does_not_take_the_place_of_its_provider_with_it() {
        assertThat(main(provider("region = \"a\""), provider("region = \"b\"").replace(RESOURCE, "")))
                .containsExactly(sure("db", "region"));
        assertThat(main(provider("region = \"a\""), provider("region = \"a\"").replace(RESOURCE, "")))
                .isEmpty();
    }

    @Test
    void a_move_of_an_instance_that_nobody_has_hides_nothing() {
        String moved = "moved {\n from = db.orders[99]\n to = db.none\n}\n";
        assertThat(main(GUARDED, PLAIN + moved)).containsExactly(new QuietChange.Unprotected("db.orders"));
    }

    @Test
    void protection_that_goes_with_the_whole_thing_is_told() {
        assertThat(main(GUARDED, "")).containsExactly(new QuietChange.Unprotected("db.orders"));
    }

    @Test
    void another_name_for_the_same_place_is_told_apart() {
        String both = provider("region = \"a\"") + "provider \"db\" {\n alias = \"b\"\n region = \"a\"\n}\n";
        assertThat(main(both, both.replace("\"a\" {}", "\"a\" {\n provider = db.b\n}")))
                .containsExactly(new QuietChange.Rebound("db_thing.a", "db", "db.b", true));
    }

    @Test
    void a_setting_that_nobody_knows_may_name_a_place() {
        assertThat(main(provider("galaxy = \"a\""), provider("galaxy = \"b\"")))
                .containsExactly(new QuietChange.Retargeted("db", "galaxy", false, 1));
    }

    /** The last one of two equal keys counts. */
    @Test
    void a_second_key_of_the_same_name_is_not_overlooked() {
        String one = provider("region = local.env.region") + "locals {\n env = { region = \"a\" }\n}\n";
        assertThat(main(one, one.replace("region = \"a\"", "region = \"a\", region = \"b\"")))
                .containsExactly(sure("db", "region"));
    }

    @Test
    void what_cannot_be_read_is_not_judged() {
        assertThat(between(List.of("main.tf", "resource {{"), List.of("main.tf", RESOURCE)))
                .containsExactly(new QuietChange.Unread());
        assertThat(between(List.of("main.tf", RESOURCE), List.of("main.tf", RESOURCE, "z.auto.tfvars", "a = [")))
                .containsExactly(new QuietChange.Unread());
    }

    /** One provider is told where to look by what another one reads. */
    @Test
    void a_provider_through_which_data_is_read_counts_too() {
        String main = provider("host = data.cloud_cluster.main.endpoint") + "data \"cloud_cluster\" \"main\" {}\n"
                + "provider \"cloud\" {\n region = \"a\"\n}\n";
        assertThat(main(main, main.replace("\"a\"\n", "\"b\"\n")))
                .containsExactly(new QuietChange.Retargeted("cloud", "region", true, 0));
        assertThat(main(main, main)).isEmpty();
    }

    @Test
    void an_instance_that_moves_to_a_place_without_protection_is_told() {
        String moved = GUARDED + "resource \"db\" \"sales\" {}\nmoved {\n from = db.orders[0]\n to = db.sales\n}\n";
        assertThat(main(GUARDED, moved)).containsExactly(new QuietChange.Unprotected("db.sales"));
    }

    @Test
    void what_a_provider_spares_when_it_deletes_is_told() {
        String on = provider("features {\n group {\n spares = true\n }\n }");
        assertThat(main(on, on.replace("true", "false")))
                .containsExactly(new QuietChange.Loosened("db", "features.group.spares"));
    }

    /** Another environment's values stand beside this one's. */
    @Test
    void only_the_member_that_an_index_names_counts() {
        String main = provider("region = local.envs[var.env].region")
                + "variable \"env\" {\n default = \"prod\"\n}\n"
                + "locals {\n envs = {\n  prod = { region = \"a\" }\n  dev = { region = \"c\", size = 1 }\n }\n}\n";
        assertThat(main(main, main.replace("size = 1", "size = 2"))).isEmpty();
        assertThat(main(main, main.replace("region = \"a\"", "region = \"b\""))).containsExactly(sure("db", "region"));
        String place = provider("region = var.regions[1]") + "variable \"regions\" {\n default = [\"a\", \"b\"]\n}\n";
        assertThat(main(place, place.replace("\"a\"", "\"c\""))).isEmpty();
        assertThat(main(place, place.replace("\"b\"", "\"c\""))).containsExactly(sure("db", "region"));
    }

    @Test
    void an_output_of_one_instance_of_a_module_changes_with_it() {
        String output = "output \"where\" {\n value = \"a\"\n}\n";
        String main = provider("host = module.data[\"eu\"].where") + call("data");
        assertThat(between(
                        List.of("main.tf", main, "data/main.tf", output),
                        List.of("main.tf", main, "data/main.tf", output.replace("a\"\n", "b\"\n"))))
                .containsExactly(new QuietChange.Retargeted("db", "host", false, 1));
    }

    @Test
    void settings_that_are_written_alike_are_the_same_place_whatever_they_mean() {
        String both = provider("region = \"a\"\n allowed = [\"1\"]")
                + "provider \"db\" {\n alias = \"b\"\n region = \"a\"\n allowed = [\"1\"]\n}\n";
        assertThat(main(both, both.replace("\"a\" {}", "\"a\" {\n provider = db.b\n}")))
                .containsExactly(new QuietChange.Rebound("db_thing.a", "db", "db.b", true));
    }

    /** The engine thinks nothing of it; expanding it would take longer than the universe has. */
    @Test
    void a_value_that_names_another_one_very_often_ends() {
        StringBuilder text = new StringBuilder(provider("region = local.l99"));
        text.append("locals {\n l0 = \"a\"\n");
        for (int i = 1; i < 100; i++) {
            text.append(" l")
                    .append(i)
                    .append(" = \"")
                    .append(("${local.l" + (i - 1) + "}").repeat(50))
                    .append("\"\n");
        }
        String main = text.append("}\n").toString();
        assertThat(main(main, main)).isEmpty();
        assertThat(main(main, main.replace("l0 = \"a\"", "l0 = \"b\""))).hasSize(1);
    }

    @Test
    void indexes_in_indexes_end() {
        String deep = "local.r[".repeat(30) + "0" + "]".repeat(30);
        String main = provider("region = " + deep) + "locals {\n r = [0]\n}\n";
        assertThat(main(main, main.replace("r = [0]", "r = [1]"))).hasSize(1);
    }

    private static final String RESOURCE = "resource \"db_thing\" \"a\" {}\n";

    private static String call(String name) {
        return "module \"" + name + "\" {\n  source = \"./data\"\n}\n";
    }

    private static QuietChange sure(String provider, String setting) {
        return new QuietChange.Retargeted(provider, setting, true, 1);
    }

    private static String provider(String body) {
        return (body.contains("alias") ? "" : RESOURCE) + "provider \"db\" {\n  " + body + "\n}\n";
    }

    private static List<QuietChange> main(String before, String after) {
        return between(List.of("main.tf", before), List.of("main.tf", after));
    }

    private static List<QuietChange> between(List<String> before, List<String> after) {
        return QuietChanges.between(
                Scans.tree(before.toArray(String[]::new)),
                Scans.tree(after.toArray(String[]::new)),
                new Loading("", false, Scans.NO_JSON, SharedModules.none("")));
    }
}
