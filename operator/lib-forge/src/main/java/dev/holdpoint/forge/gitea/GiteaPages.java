package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Stalled;
import java.util.ArrayList;
import java.util.List;

/** Reads Gitea's paged lists. */
final class GiteaPages {
    static final int SIZE = 50;
    static final int MAX_PAGES = 100;

    private GiteaPages() {}

    /**
     * Every page of a list. A short page does not prove the end: an administrator can lower the page size, and Gitea drops other
     * people's draft reviews from a page after it has cut it.
     */
    static List<JsonNode> all(RestClient api, String path) {
        List<JsonNode> rows = new ArrayList<>();
        long largest = 0;
        long before = -1;
        for (int page = 1; page <= MAX_PAGES; page++) {
            RestClient.Response response =
                    api.get(path + (path.contains("?") ? "&" : "?") + "limit=" + SIZE + "&page=" + page);
            JsonNode list = GiteaJson.list(response.body());
            list.forEach(rows::add);
            largest = Math.max(largest, list.size());
            long total = response.headers().firstValueAsLong("X-Total-Count").orElse(-1);
            if (page > 1 && total != before) {
                // Rows have moved between pages, so one may have been skipped.
                throw new Lagging("the forge's list changed while it was read; Holdpoint retries");
            }
            before = total;
            long covered = page * (largest == 0 ? SIZE : largest);
            if (total < 0 ? list.isEmpty() : covered >= total && (rows.size() >= total || list.isEmpty())) {
                return rows;
            }
        }
        throw new Stalled("the forge's list " + path + " has more than " + MAX_PAGES
                + " pages; withdraw the change and open a new one");
    }
}
