package dev.holdpoint.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PullRequestNameTest {
    @ParameterizedTest
    @CsvSource({
        "7,",
        "'#7',",
        "!7,",
        "https://github.com/Shop/infra/pull/7, github.com/shop/infra",
        "www.github.com/shop/infra/pull/7/files?w=1#diff-1, github.com/shop/infra",
        "https://github.com/shop/pull/pull/7#issuecomment-9, github.com/shop/pull",
        "https://git.example:3000/gitea/shop/infra/pulls/7.diff, git.example:3000/gitea/shop/infra",
        "https://gitlab.com:443/shop/a/pull/3/-/merge_requests/7/diffs, gitlab.com/shop/a/pull/3"
    })
    void a_number_or_any_page_names_the_pull_request(String text, String repository) {
        assertThat(PullRequestName.parse(text)).contains(new PullRequestName(7, Optional.ofNullable(repository)));
    }

    @Test
    void names_are_left_alone_and_other_urls_are_refused() {
        assertThat(Stream.of("07", "7a", "pull/7", "pr-7-1-0a1b2c3d"))
                .allMatch(text -> PullRequestName.parse(text).isEmpty());
        assertThatThrownBy(() -> PullRequestName.parse("https://github.com/shop/infra/issues/7"))
                .hasMessageContaining("not that of a pull request");
    }
}
