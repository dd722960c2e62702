package dev.holdpoint.forge.github;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.http.RestClient;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitHubApiTest {
    @ParameterizedTest
    @CsvSource({
        "https://github.com,https://api.github.com",
        "https://www.github.com,https://api.github.com",
        "https://shop.ghe.com,https://api.shop.ghe.com",
        "https://github.shop.example:8443,https://github.shop.example:8443/api/v3",
        "https://github.com.example,https://github.com.example/api/v3"
    })
    void the_api_root_follows_from_the_address(String forge, String root) {
        assertThat(GitHubApi.root(new ForgeAddress(forge, "shop", "infra"))).isEqualTo(root);
    }

    @Test
    void a_link_to_the_next_page_cannot_change_host_or_path() {
        String link =
                "<https://other.example/x?page=1>; rel=\"prev\", <https://other.example/x?per_page=100&after=Y3V%3D>; rel=\"next\"";
        HttpHeaders headers = HttpHeaders.of(Map.of("Link", List.of(link)), (name, value) -> true);

        assertThat(new RestClient.Response(200, null, headers).nextPage("/repos/shop/infra/activity?ref=main"))
                .contains("/repos/shop/infra/activity?per_page=100&after=Y3V%3D");
    }
}
