package dev.holdpoint.review.derive;

import dev.holdpoint.api.DeclaredIntent;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a change when its plan is judged.
 *
 * @param title the requester's words: a claim
 * @param reasoning the requester's words: a claim
 * @param requester the name that the review shows
 * @param intent what the requester expects; empty: no delete, replace or forget
 * @param replace addresses whose replacement is requested
 * @param base commit of the base branch that the change stands on
 * @param changeCommit commit with the edits
 * @param branch short name of its branch
 */
public record ChangeFacts(
        String namespace,
        String name,
        String uid,
        int round,
        String title,
        String reasoning,
        String requester,
        Optional<DeclaredIntent> intent,
        List<String> replace,
        String base,
        String changeCommit,
        String branch,
        boolean draft) {}
