package dev.holdpoint.forge;

import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.PullRequest;
import java.util.Optional;

/** The outcomes of a merge that all forges share. */
public final class MergeResults {
    private MergeResults() {}

    /**
     * The outcome that a pull request's state decides. Asked before a merge and again after it, because the forges report a moved
     * head or a finished merge under several status codes.
     */
    public static Optional<MergeResult> settled(PullRequest pull, String head) {
        return switch (pull.state()) {
            // After a fast-forward, GitLab names no merge commit.
            case Merged -> Optional.of(new MergeResult.Merged(pull.mergeCommit().orElse(pull.headCommit())));
            case Closed, Detached -> Optional.of(new MergeResult.Refused("the pull request is closed"));
            case Open -> pull.headCommit().equals(head) ? Optional.empty() : Optional.of(new MergeResult.HeadMoved());
        };
    }

    public static MergeResult refused(RestClient.Response response) {
        return new MergeResult.Refused(
                response.reason().isEmpty()
                        ? "the forge answers with HTTP " + response.status() + " and gives no reason"
                        : response.reason());
    }
}
