package dev.holdpoint.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.ports.Stalled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForgeAddressTest {
    private static ForgeAddress of(String url, String page) {
        return of(ForgeType.Gitea, url, page);
    }

    private static ForgeAddress of(ForgeType type, String url, String page) {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = url;
        repository.getSpec().forge = new ForgeSpec();
        repository.getSpec().forge.type = type;
        repository.getSpec().forge.url = page;
        return ForgeAddress.of(repository);
    }

    @ParameterizedTest
    @CsvSource({
        "https://git.example.com/shop/infra.git,,git.example.com",
        "https://Git.Example.com:443/shop/infra/,,git.example.com",
        "https://example.com:3000/git/shop/infra,,example.com:3000/git",
        "ssh://git.example.com:22/shop/infra.git,https://git.example.com/shop/infra,git.example.com"
    })
    void the_forge_and_the_repository_follow_from_the_url(String url, String page, String forge) {
        assertThat(of(url, page).forge()).isEqualTo(forge);
        assertThat(of(url, page).path()).isEqualTo("shop/infra");
    }

    @ParameterizedTest
    @CsvSource({
        "ssh://git.example.com/shop/infra.git,,spec.url",
        "https://git.example.com/infra.git,,spec.url",
        "ssh://git.example.com/shop/infra.git,https://git.example.com,spec.forge.url"
    })
    void a_url_that_names_no_repository_page_says_which_field_to_set(String url, String page, String field) {
        assertThatThrownBy(() -> of(url, page))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("ChangeRepository infra: " + field + " is not", "set spec.forge.url");
    }

    @ParameterizedTest
    @CsvSource({
        "https://gitlab.com/shop/infra.git,gitlab.com,shop/infra",
        "https://gitlab.com/shop/platform/eu/infra.v2/,gitlab.com,shop/platform/eu/infra.v2",
        "https://example.com:8443/tools/gitlab//shop/platform/infra,example.com:8443/tools/gitlab,shop/platform/infra"
    })
    void gitlab_has_nested_groups_and_two_slashes_end_its_own_path(String url, String forge, String path) {
        assertThat(of(ForgeType.GitLab, url, null).forge()).isEqualTo(forge);
        assertThat(of(ForgeType.GitLab, url, null).path()).isEqualTo(path);
    }

    @ParameterizedTest
    @CsvSource({
        "https://gitlab.com/infra",
        "https://gitlab.com/shop/infra/-/tree/main",
        "https://example.com/gitlab//infra"
    })
    void another_page_of_gitlab_is_no_project(String page) {
        assertThatThrownBy(() -> of(ForgeType.GitLab, "ssh://gitlab.com/shop/infra.git", page))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("https://HOST/GROUP/NAME");
    }
}
