package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The scan judges the files and arguments that the engine loads. */
class LoadedFilesTest {

    private static final String VERSIONS =
            "terraform {\n required_providers {\n a = { source = \"acme/a\", version = \"1.0.0\" }\n}\n}";

    private static List<String> refused(CapabilitySettings settings, String... files) {
        return Scans.rules(Scans.scan(
                        new ScanPolicy(
                                "",
                                Optional.empty(),
                                ScanPolicy.Permit.REFUSE,
                                ScanPolicy.Permit.REFUSE,
                                Set.of(),
                                SharedModules.none(""),
                                VariableSources.NONE,
                                settings),
                        files)
                .refused());
    }

    private static Loading loading(boolean openTofu) {
        return new Loading(
                "", openTofu, Scans.NO_JSON, SharedModules.none(""), VariableSources.NONE, CapabilitySettings.ON);
    }

    @Test
    void an_override_may_replace_a_version_and_nothing_else() {
        String[] files = {"main.tf", VERSIONS, "a_override.tf", VERSIONS.replace("1.0.0", "2.0.0")};
        assertThat(refused(CapabilitySettings.ON, files)).isEmpty();
        assertThat(ProviderRequirement.of(Scans.tree(files), loading(true)))
                .containsExactly(new ProviderRequirement("acme/a", "2.0.0", ""));

        assertThat(List.of(
                        refused(CapabilitySettings.OFF, files),
                        refused(
                                CapabilitySettings.ON,
                                "main.tf",
                                VERSIONS,
                                "override.tf",
                                VERSIONS.replace("acme", "other")),
                        refused(CapabilitySettings.ON, "override.tf", "terraform {\n backend \"local\" {}\n}"),
                        refused(CapabilitySettings.ON, "override.tf", "locals { a = 1 }"),
                        refused(CapabilitySettings.ON, "holdpoint_override.tofu", VERSIONS)))
                .containsOnly(List.of("scan-override-file"));
    }

    @Test
    void each_engine_reads_its_own_twin() {
        String[] files = {"x.tf", VERSIONS, "x.tofu", VERSIONS, "x.tf.json", "{}"};

        assertThat(EngineSnapshot.of(Scans.tree(files), loading(true))
                        .modules()
                        .get("")
                        .files())
                .containsOnlyKeys("x.tofu", "x.tf.json");
        assertThat(EngineSnapshot.of(Scans.tree(files), loading(false))
                        .modules()
                        .get("")
                        .files())
                .containsOnlyKeys("x.tf", "x.tf.json");
        assertThat(refused(new CapabilitySettings(true, false, List.of(), Set.of(), true), "x.tf", "", "x.tofu", ""))
                .containsExactly("scan-shadowed-file");
    }

    @Test
    void the_module_of_a_constant_source_is_scanned() {
        String[] files = {
            "main.tf",
            "module \"m\" { source = \"./${local.name}\" }",
            "names.tf",
            "locals { name = \"m\" }",
            "m/main.tf",
            "data \"external\" \"x\" {}"
        };

        assertThat(refused(CapabilitySettings.ON, files)).containsExactly("scan-external-program");
        assertThat(Scans.rules(Capabilities.between(Optional.empty(), Scans.tree(files), loading(true))))
                .containsExactly("capability-program");
        assertThat(refused(CapabilitySettings.OFF, files)).containsExactly("scan-module-source");
    }

    @Test
    void names_outside_ascii_need_capabilities() {
        String code = "locals { пример = { Zuständig = 1, 名前 = 2 } }";

        assertThat(refused(CapabilitySettings.ON, "main.tf", code)).isEmpty();
        assertThat(refused(CapabilitySettings.OFF, "main.tf", code)).containsExactly("scan-unreadable");
    }

    @Test
    void an_escape_block_hides_no_argument() {
        Scans.refuses("scan-unknown-block", "main.tf", "data \"local_file\" \"x\" {\n _ { filename = \"/x\" }\n}");
        Scans.refuses(
                "scan-unknown-block",
                "main.tf",
                "module \"m\" {\n source = \"./m\"\n _ { alias = 1 }\n}",
                "m/main.tf",
                "");
        Scans.allows("main.tf", "resource \"aws_x\" \"x\" {\n _ { count = 1 }\n}");
    }
}
