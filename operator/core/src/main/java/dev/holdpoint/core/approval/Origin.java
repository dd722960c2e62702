package dev.holdpoint.core.approval;

import java.util.Set;

/**
 * The requester and the authors of a change. Neither they nor their owners may vote on it.
 *
 * @param requester the account that asked: a user name in the cluster, or the reserved form of a forge account
 * @param emails of every author and co-author of the change's commits, any case; the change can only add to them. An
 *     entry may also be the user name of an account that pushed or requested these commits.
 */
public record Origin(String requester, Set<String> emails) {
    /** Copies its collections. */
    public Origin {
        emails = Set.copyOf(emails);
    }
}
