package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The validation that the fake GitHub relies on does refuse what differs from the description. */
class GitHubDescriptionTest {
    private GitHubDescription description;

    @BeforeEach
    void load() {
        assumeTrue(GitHubDescriptionFiles.available(), "npm is not on the PATH");
        description = GitHubDescription.of(GitHubDescriptionFiles.GITHUB_COM);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET   | /pull                 |            |                               | no operation
            GET   | /pulls                | since=1    |                               | no query parameter since
            GET   | /pulls                | sort=title |                               | long-running
            POST  | /pulls                |            | {"head":"a"}                  | base
            POST  | /pulls                |            | {"head":"a","base":1}         | string expected
            POST  | /labels               |            | {"name":"a","colour":"ededed"}| colour is not declared
            """)
    void a_wrong_request_is_refused(String method, String path, String query, String body, String error) {
        Request request = new Request(
                method,
                URI.create(query == null ? "/" : "/?" + query),
                Map.of(),
                body == null ? new byte[0] : body.getBytes(UTF_8));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> description.validate(FakeGitHubCall.REPO + path, request))
                .withMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            202 | []                             | no response 202
            200 | [{"commit":"a"}]               | commit is not declared
            200 | [{"user":{"id":"7"}}]          | integer expected
            200 | [{"submitted_at":"yesterday"}] | pattern
            """)
    void a_wrong_response_is_refused(int status, String body, String error) {
        Request holder = new Request("GET", URI.create("/"), Map.of(), body.getBytes(UTF_8));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> description.response(
                        "GET", FakeGitHubCall.REPO + "/pulls/{pull_number}/reviews", status, holder.json()))
                .withMessageContaining(error);
    }
}
