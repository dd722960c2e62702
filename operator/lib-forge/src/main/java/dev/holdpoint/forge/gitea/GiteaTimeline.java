package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Stalled;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads the timeline of a pull request on Gitea.
 *
 * @param repo the repository's API path
 */
record GiteaTimeline(RestClient api, String repo) {
    private static final int MAX_PAGES = 100;

    /**
     * The push events, oldest first. Asked without a page, Gitea sends the whole timeline, but does not promise to. Its total count is
     * only that of the page.
     */
    List<JsonNode> pushes(long number) {
        List<JsonNode> pushes = new ArrayList<>();
        String path = repo + "/issues/" + number + "/timeline";
        Supplier<RestClient.Response> second = Concurrently.start(() -> api.get(path + "?page=2"));
        for (int page = 1; page <= MAX_PAGES; page++) {
            RestClient.Response response =
                    page == 2 ? second.get() : api.get(page == 1 ? path : path + "?page=" + page);
            JsonNode rows = GiteaJson.list(response.body());
            if (rows.isEmpty()) {
                return pushes;
            }
            rows.valueStream()
                    .filter(row -> row.path("type").asText().equals("pull_push"))
                    .forEach(pushes::add);
        }
        throw new Stalled("the timeline of pull request " + number + " has more than " + MAX_PAGES
                + " pages; close it and open a new one");
    }
}
