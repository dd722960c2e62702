package dev.holdpoint.core.approval;

import dev.holdpoint.core.intake.Requester;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A valid roster: who may vote, with which keys and on what. {@link SignaturePolicy} decides whether it is in force.
 *
 * <p>Two rosters are equal if their content is.
 */
public final class Roster {
    /** What {@link #humansUnproven()} means, in a clause. */
    public static final String HUMANS_UNPROVEN =
            "no key lives on a FIDO2 device, so a vote does not show that a human was there";

    /** What {@link #isSolo()} means, in a clause. */
    public static final String SOLO =
            "no second person looks at changes: the roster sets `solo`, so its only member approves alone";

    /** What {@link #isEvaluation()} means, in a clause. */
    public static final String EVALUATION = "profile `evaluation`: one person's signature brings settings into force";

    private final RosterContent content;

    private Roster(RosterContent content) {
        this.content = content;
    }

    /** The roster, or all that is wrong with it, joined by {@code "; "}. */
    public static Parsed<Roster> of(RosterContent content) {
        List<String> problems = RosterRules.problems(content);
        return problems.isEmpty()
                ? new Parsed.Ok<>(new Roster(content))
                : new Parsed.Bad<>(String.join("; ", problems));
    }

    public RosterContent content() {
        return content;
    }

    public long version() {
        return content.version();
    }

    /** The person with this name. */
    public Optional<Person> person(String name) {
        return content.people().stream().filter(p -> p.name().equals(name)).findFirst();
    }

    /** Whose key this is; a valid roster gives a key to one person at most. */
    Optional<Holder> holderOf(SshPublicKey key) {
        for (Person person : content.people()) {
            for (Person.Key held : person.keys()) {
                if (held.key().equals(key)) {
                    return Optional.of(new Holder(person, held));
                }
            }
        }
        return Optional.empty();
    }

    /** The name of the person with this key. */
    public Optional<String> nameOf(SshPublicKey key) {
        return holderOf(key).map(holder -> holder.person().name());
    }

    /** Whether this is a key of a settings signer. */
    public boolean signsSettings(SshPublicKey key) {
        return nameOf(key).filter(content.settingsSigners()::contains).isPresent();
    }

    /** Whose forge account this is; a valid roster gives an account to one person at most. */
    public Optional<Person> holderOf(ForgeAccount account) {
        return content.people().stream()
                .filter(p -> p.forgeAccounts().contains(account))
                .findFirst();
    }

    /** The agent that opens pull requests with this account. */
    public Optional<Agent> agentOf(ForgeAccount account) {
        return content.agents().stream()
                .filter(a -> a.forgeAccounts().contains(account))
                .findFirst();
    }

    /** The person with this account, or the owners of the agent with it; empty if it is not on the roster. */
    public Set<String> behind(ForgeAccount account) {
        return holderOf(account)
                .map(p -> Set.of(p.name()))
                .or(() -> agentOf(account).map(Agent::owners))
                .orElse(Set.of());
    }

    /** A person and one key of theirs. */
    record Holder(Person person, Person.Key key) {}

    /** How many distinct signers a document of this kind needs. */
    public int signaturesFor(String kind) {
        return content.settingsQuorum()
                .getOrDefault(
                        kind,
                        switch (content.profile()) {
                            case STANDARD -> 2;
                            case EVALUATION -> 1;
                        });
    }

    /**
     * The names of the people who may not vote on what comes from there: the requester, the owners of the requesting
     * agent, every author and co-author, and the owners of agents among these. An account that nobody answers for is
     * refused. A {@linkplain #isSolo() solo} roster bars nobody.
     */
    public Parsed<Set<String>> barred(Origin origin) {
        Optional<Set<String>> asked = behindAccount(origin.requester());
        if (asked.isEmpty()) {
            return new Parsed.Bad<>("nobody on the roster answers for the account " + origin.requester());
        }
        if (isSolo()) {
            return new Parsed.Ok<>(Set.of());
        }
        Set<String> barred = new TreeSet<>(asked.get());
        for (String email : origin.emails()) {
            barred.addAll(behindEmail(email.toLowerCase(Locale.ROOT)));
            behindAccount(email).ifPresent(barred::addAll);
        }
        return new Parsed.Ok<>(barred);
    }

    private Optional<Set<String>> behindAccount(String account) {
        if (account.equals(Requester.OPERATOR)) {
            return Optional.of(Set.of());
        }
        for (Agent agent : content.agents()) {
            if (agent.account().equals(account)) {
                return Optional.of(agent.owners());
            }
        }
        return content.people().stream()
                .filter(p -> p.accounts().contains(account))
                .map(p -> Set.of(p.name()))
                .findFirst()
                // A forge account that is not on the roster bars nobody. Its pull request needs an approver's
                // permission.
                .or(() -> ForgeAccount.ofUserName(account).map(this::behind));
    }

    /** Whether anybody on the roster stands behind this address: a person, or the owners of an agent. */
    public boolean answersFor(String email) {
        return !behindEmail(email.toLowerCase(Locale.ROOT)).isEmpty();
    }

    private Set<String> behindEmail(String email) {
        Set<String> people = new HashSet<>();
        content.people().stream().filter(p -> p.emails().contains(email)).forEach(p -> people.add(p.name()));
        content.agents().stream().filter(a -> a.emails().contains(email)).forEach(a -> people.addAll(a.owners()));
        if (email.endsWith(Requester.DOMAIN)) {
            accounts()
                    .filter(account -> Requester.isAuthorEmail(account, email))
                    .forEach(account -> behindAccount(account).ifPresent(people::addAll));
        }
        return people;
    }

    /** Every requester name that somebody answers for. */
    private Stream<String> accounts() {
        return Stream.concat(
                content.agents().stream()
                        .flatMap(agent -> Stream.concat(
                                Stream.of(agent.account()),
                                agent.forgeAccounts().stream().map(ForgeAccount::userName))),
                content.people().stream()
                        .flatMap(person -> Stream.concat(
                                person.accounts().stream(),
                                person.forgeAccounts().stream().map(ForgeAccount::userName))));
    }

    /** No key here lives on a device, so no vote can show that a human was there ({@code HumansUnproven}). */
    public boolean humansUnproven() {
        return content.people().stream()
                .flatMap(p -> p.keys().stream())
                .noneMatch(k -> k.key().type().onDevice());
    }

    /** Whether one person tries it out: one signature brings settings into force. */
    public boolean isEvaluation() {
        return content.profile() == RosterContent.Profile.EVALUATION;
    }

    /** Whether the only person approves alone, including changes that they or their agents requested. */
    public boolean isSolo() {
        return content.solo();
    }

    /**
     * The quorum that applies under this roster. A solo roster needs one person at most, who must still sign a tag or
     * touch a security key where the policies require it.
     */
    public Quorum effective(Quorum byPolicy) {
        return isSolo()
                ? new Quorum(
                        Math.min(1, byPolicy.required()), Math.min(1, byPolicy.signedTags()), byPolicy.hardwareTouch())
                : byPolicy;
    }

    /** What everyone should be told about this roster, though it is valid. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (isSolo()) {
            remarks.add(SOLO);
        }
        if (humansUnproven()) {
            remarks.add(HUMANS_UNPROVEN);
        }
        if (isEvaluation()) {
            remarks.add(EVALUATION);
        }
        return remarks;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Roster that && content.equals(that.content);
    }

    @Override
    public int hashCode() {
        return content.hashCode();
    }
}
