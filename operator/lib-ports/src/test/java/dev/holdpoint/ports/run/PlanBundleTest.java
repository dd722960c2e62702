package dev.holdpoint.ports.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.state.UpstreamStates;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanBundleTest {
    private static final byte[] PLAN = {'P', 'K', 3, 4};
    private static final PlanBundle BUNDLE = new PlanBundle(
            PLAN,
            new TreeMap<>(Map.of("app/code.zip", new byte[] {1, 2})),
            new SecretValues(Map.of("password", "hünter2"), Map.of("TOKEN", "a\nb")));

    @Test
    void a_bundle_is_read_as_it_was_packed() {
        assertThat(PlanBundle.read(BUNDLE.pack()).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(BUNDLE);
    }

    @Test
    void a_plan_without_files_and_secrets_is_stored_as_earlier_versions_stored_it() {
        PlanBundle plain = new PlanBundle(PLAN, new TreeMap<>(), SecretValues.NONE);

        assertThat(plain.pack()).isEqualTo(PLAN);
        assertThat(PlanBundle.read(PLAN).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(plain);
    }

    @Test
    void only_a_bundle_with_upstreams_has_the_second_format() {
        UpstreamStates upstreams = new UpstreamStates(Map.of("network", "{}"));
        byte[] stored = new PlanBundle(PLAN, new TreeMap<>(), SecretValues.NONE, upstreams).pack();

        assertThat(stored).asString(StandardCharsets.ISO_8859_1).startsWith("HPB2");
        assertThat(PlanBundle.read(stored).orElseThrow().upstreams()).isEqualTo(upstreams);
        assertThat(PlanBundle.read(Arrays.copyOf(stored, stored.length - 1))).isEmpty();
        assertThat(BUNDLE.pack()).asString(StandardCharsets.ISO_8859_1).startsWith("HPB1");
    }

    @Test
    void knowing_the_content_does_not_give_the_stored_bytes() {
        assertThat(BUNDLE.pack()).isNotEqualTo(BUNDLE.pack());
    }

    @Test
    void a_bundle_that_is_cut_off_or_extended_is_not_read() {
        byte[] whole = BUNDLE.pack();

        for (int length = 4; length < whole.length; length++) {
            assertThat(PlanBundle.read(Arrays.copyOf(whole, length))).isEmpty();
        }
        assertThat(PlanBundle.read(Arrays.copyOf(whole, whole.length + 1))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app/more.tf",
                "app/a.tofu.json",
                "app/a.auto.tfvars",
                "app/errored.tfstate",
                ".terraform.lock.hcl",
                "app/terraform.d/plugins/x",
                "../run/cli.tfrc",
                "/work/data/x"
            })
    void configuration_and_paths_outside_the_tree_never_reach_the_apply(String path) {
        assertThat(PlanBundle.problem(path, false)).isPresent();
    }

    @Test
    void of_the_files_in_git_only_archives_may_be_overwritten() {
        assertThat(PlanBundle.problem("app/code.zip", true)).isEmpty();
        assertThat(PlanBundle.problem("app/run.sh", true)).isPresent();
        assertThat(PlanBundle.problem("app/builds/plan.json", false)).isEmpty();
    }
}
