package dev.holdpoint.cli.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BucketPolicyTest {
    private static final Optional<String> ATTESTOR = Optional.of("111111111111");

    /** In three folders of 100. */
    private final List<StateUse> states = new ArrayList<>(IntStream.range(0, 300)
            .mapToObj(i -> state("team" + i / 100 + "/" + "x".repeat(60) + i, ATTESTOR.get(), true))
            .toList());

    private static StateUse state(String key, String account, boolean writtenBack) {
        S3Backend backend = new S3Backend(
                Map.of("bucket", "states", "key", key, "region", "eu-west-1"), "default", Optional.empty());
        return new StateUse(
                backend.path(),
                backend.config(),
                Optional.of(account),
                Optional.of(backend).filter(any -> writtenBack));
    }

    private List<String> denied(String... otherKeys) {
        List<String> keys = Stream.concat(
                        states.stream().map(it -> it.path().substring("states/".length())), Stream.of(otherKeys))
                .toList();
        ResourcePolicy policy =
                BucketPolicy.of(states, ATTESTOR, any -> Optional.of(keys)).orElseThrow();
        assertThat(policy.text()).hasSizeLessThan(20_480);
        return policy.statements().stream()
                .flatMap(it -> it.path("Resource").valueStream())
                .map(it -> it.asText().replace("arn:aws:s3:::states/", ""))
                .toList();
    }

    @Test
    void a_folder_is_named_only_if_every_state_in_it_is_written_back() {
        assertThat(denied("other-repository/state", "team0/", "team0/" + "x".repeat(60) + "1.tflock"))
                .containsExactly("team0/*", "team1/*", "team2/*");
        assertThat(denied("team1/other-repository"))
                .hasSize(102)
                .contains("team0/*")
                .doesNotContain("team1/*");
    }

    @Test
    void a_stack_that_is_handed_back_narrows_the_policy() {
        String key = states.removeFirst().path().substring("states/".length());
        states.add(state(key, ATTESTOR.get(), false));

        assertThat(denied()).hasSize(101).doesNotContain("team0/*", "*", key);
    }

    @Test
    void a_policy_that_cannot_fit_is_refused_with_the_limit() {
        assertThatThrownBy(() -> denied("team0/a", "team1/a", "team2/a"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("300 states within S3's limit of 20 KB");
        assertThatThrownBy(() -> BucketPolicy.of(states, ATTESTOR, any -> Optional.empty()))
                .hasMessageContaining("holdpoint cutover");
    }

    @Test
    void a_bucket_of_several_accounts_admits_each_to_its_own_states() {
        List<StateUse> shared = List.of(state("dev", "111111111111", false), state("prod", "222222222222", false));

        assertThat(BucketPolicy.of(shared.subList(0, 1), ATTESTOR, any -> Optional.empty()))
                .isEmpty();
        assertThat(BucketPolicy.of(shared, ATTESTOR, any -> Optional.empty())
                        .orElseThrow()
                        .statements()
                        .getLast()
                        .toString())
                .contains("222222222222:root", "states/prod")
                .doesNotContain("states/dev", "PutObject");
    }
}
