package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.Agent;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.intake.Requester;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a requester's user name into the name that people know from the roster. For display only. */
public final class RosterNames {
    private static final Pattern SERVICE_ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):([^:]+)");

    private RosterNames() {}

    /**
     * Returns {@code ada} for a person, {@code claude (agent)} for an agent, {@code Holdpoint} for the operator, and a name such
     * as {@code account 7 on git.example.com (not on the roster)} for anyone else. The suffixes keep an account from passing for
     * a person. The result is one line, and is not escaped for Markdown.
     *
     * @param requester a Kubernetes user name or a {@link ForgeAccount#userName()}
     */
    public static String of(Roster roster, String requester) {
        if (requester.equals(Requester.OPERATOR)) {
            return withoutRoster(requester);
        }
        Optional<ForgeAccount> forge = ForgeAccount.ofUserName(requester);
        Optional<Agent> agent = roster.content().agents().stream()
                .filter(it -> it.account().equals(requester))
                .findFirst();
        Optional<Person> person = roster.content().people().stream()
                .filter(it -> it.accounts().contains(requester))
                .findFirst();
        return person.or(() -> forge.flatMap(roster::holderOf))
                .map(Person::name)
                .or(() -> agent.or(() -> forge.flatMap(roster::agentOf)).map(it -> name(roster, it) + " (agent)"))
                .orElseGet(() -> withoutRoster(requester) + " (not on the roster)");
    }

    /** A readable form of the user name, for a caller that has no roster. */
    public static String withoutRoster(String requester) {
        if (requester.equals(Requester.OPERATOR)) {
            return "Holdpoint";
        }
        Matcher account = SERVICE_ACCOUNT.matcher(requester);
        return MarkdownText.line(
                account.matches()
                        ? account.group(1) + "/" + account.group(2)
                        : ForgeAccount.ofUserName(requester)
                                .map(ForgeAccount::toString)
                                .orElse(requester));
    }

    /** A service account keeps its namespace only if another agent has the same name. */
    private static String name(Roster roster, Agent agent) {
        String name = shortName(agent);
        boolean shared = roster.content().agents().stream()
                .anyMatch(other -> !other.equals(agent) && shortName(other).equals(name));
        return shared ? withoutRoster(agent.account()) : name;
    }

    private static String shortName(Agent agent) {
        Matcher account = SERVICE_ACCOUNT.matcher(agent.account());
        return account.matches() ? MarkdownText.line(account.group(2)) : withoutRoster(agent.account());
    }
}
