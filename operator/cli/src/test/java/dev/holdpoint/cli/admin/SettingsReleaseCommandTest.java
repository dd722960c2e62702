package dev.holdpoint.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsReleaseCommandTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."));
    private static final String IMAGE = "registry.example/holdpoint@sha256:" + "a".repeat(64);
    private static final PolicyValues VALUES =
            new PolicyValues(List.of("ada"), List.of(), List.of(IMAGE), "b".repeat(64), List.of(), List.of());

    @TempDir
    Path folder;

    private String kinds;
    private String deployments;

    @BeforeEach
    void render() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(ROOT.resolve("crds"))) {
            for (Path file : files.toList()) {
                all.append("---\n").append(Files.readString(file));
            }
        }
        kinds = all.toString();
        deployments = "---\n"
                + Files.readString(ROOT.resolve("manifests/base/deployments.yaml"))
                        .replace("${image}", IMAGE);
    }

    private Cli run(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("all.yaml"), text);
        return Cli.run(new SettingsReleaseCommand(), "-f", file.toString());
    }

    @Test
    void it_prints_what_a_policy_names() throws IOException {
        Cli said = run(PolicyText.yaml(VALUES, Profile.API) + kinds + deployments);
        assertThat(said.output())
                .isEqualTo("releases:\n- image: " + IMAGE + "\n  rules: "
                        + RuleText.digest(RuleText.objects(VALUES, Profile.API)).hex()
                        + "\n# agent: none\n# controllerManager: none\n# image: '" + IMAGE
                        + "'\n# installer: 'ada'\n# joiner: none\n# keys: 'secrets'\n# mutator: none\n"
                        + "# outbound: none\n# rosterPin: '" + "b".repeat(64)
                        + "'\n# runPlacement: none\n# scheduler: none\n# statesKey: none\n");
        assertThat(said.exit()).isZero();
    }

    /** There the rules are files beside the API server, which the installer does not write. */
    @Test
    void in_the_static_profile_the_kinds_alone_are_signed_for() throws IOException {
        assertThat(run(kinds + deployments).output())
                .contains(
                        RuleText.digest(RuleText.objects(VALUES, Profile.STATIC))
                                .hex(),
                        "# Kinds alone");
    }

    @Test
    void what_is_no_release_of_this_version_is_bad_input() throws IOException {
        String rules = PolicyText.yaml(VALUES, Profile.API);
        refuses(
                run(rules.replace("failurePolicy: Fail", "failurePolicy: Ignore") + kinds + deployments),
                "was changed");
        refuses(run(rules + deployments), "the kind stackstates.holdpoint.dev is missing");
        refuses(run(rules + kinds), "needs the Deployment canary");
        refuses(
                run(rules + kinds + deployments.replaceFirst("(?s)(name: canary.*?)image: " + IMAGE, "$1image: other")),
                "with one image");
        refuses(run("a: b: c"), "is no YAML: line 1: expected one field");
    }

    private static void refuses(Cli said, String why) {
        assertThat(said.output()).contains(why);
        assertThat(said.exit()).isEqualTo(2);
    }
}
