package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.List;

/**
 * Waits until Gitea has processed a push to a pull request. Its API reports the new head at once, but it records the push and checks
 * for conflicts in the background. If the base branch takes in the head before that check ends, Gitea stores the head as the merge
 * base, and the merged pull request shows no files.
 *
 * @param repo the repository's API path
 */
record GiteaPushWait(RestClient api, String repo) {
    /** Polling here for up to five seconds saves a merge a retry and its status message. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private static final int POLLS = 20;

    /** Returns false if Gitea is still busy after a few seconds. */
    boolean await(long number, String head) {
        for (int poll = 0; poll < POLLS; poll++) {
            if (isRecorded(number, head) && isChecked(number)) {
                return true;
            }
            pause();
        }
        return false;
    }

    /** The body of a push event is JSON text that ends with the list of its commits, the new head last. */
    private boolean isRecorded(long number, String head) {
        List<JsonNode> pushes = new GiteaTimeline(api, repo).pushes(number);
        return !pushes.isEmpty() && pushes.getLast().path("body").asText().contains('"' + head + "\"]");
    }

    /** {@code mergeable} is false during the check, and always for a draft. */
    private boolean isChecked(long number) {
        JsonNode pull = api.get(repo + "/pulls/" + number).body();
        return pull.path("mergeable").asBoolean() || pull.path("draft").asBoolean();
    }

    private static void pause() {
        try {
            Thread.sleep(INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the forge");
        }
    }
}
