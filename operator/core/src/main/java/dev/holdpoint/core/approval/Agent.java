package dev.holdpoint.core.approval;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An agent or bot on the roster, with its owners, who may not approve the changes that it requests.
 *
 * @param account its user name in the cluster
 * @param owners names of people on the same roster
 * @param emails addresses that it commits with; kept in lower case
 * @param forgeAccounts with which it opens pull requests
 */
public record Agent(String account, Set<String> owners, Set<String> emails, Set<ForgeAccount> forgeAccounts) {
    /** Copies its collections; addresses become lower case, so that one spelling is one address. */
    public Agent {
        owners = Set.copyOf(owners);
        forgeAccounts = Set.copyOf(forgeAccounts);
        emails = emails.stream().map(e -> e.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    /** An agent without a forge account. */
    public Agent(String account, Set<String> owners, Set<String> emails) {
        this(account, owners, emails, Set.of());
    }
}
