package dev.holdpoint.cli.init;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The people and bots whose pull requests are planned, and who approve nothing. */
record Contributors(List<PersonSpec> authors, List<AgentSpec> bots, List<String> summary) {
    /**
     * Looks up {@code --author} and {@code --bot}. Accounts that the roster has already are left as they are.
     *
     * @param owner of a bot that is given without one
     * @param own the accounts with which Holdpoint itself pushes
     */
    static Contributors find(
            InitContext context,
            ForgeDirectory forge,
            RosterSpec roster,
            Optional<String> owner,
            List<ForgeDirectory.Profile> own) {
        Contributors found = new Contributors(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (String login : context.options().authors) {
            ForgeDirectory.Profile profile = ForgeLogin.find(forge, login);
            if (profile.bot()) {
                throw UserError.badInputLine(profile.login() + " is a bot; name it with --bot");
            }
            if (found.isNew(forge, profile, roster, own)) {
                found.addAuthor(forge, profile, roster);
            }
        }
        for (String given : context.options().bots) {
            String[] parts = given.strip().split("=", 2);
            ForgeDirectory.Profile profile = ForgeLogin.find(forge, parts[0]);
            if (found.isNew(forge, profile, roster, own)) {
                String name = context.value(
                        parts.length == 2 ? parts[1] : null,
                        "Who is responsible for " + profile.login() + "? They cannot approve its pull requests",
                        owner,
                        "say who is responsible for the bot, with --bot " + ShellWord.of(profile.login() + "=LOGIN"),
                        login -> found.person(roster, login));
                found.addBot(forge, profile, roster, name);
            }
        }
        return found;
    }

    boolean isEmpty() {
        return authors.isEmpty() && bots.isEmpty();
    }

    /** Adds them to the roster. */
    void addTo(RosterSpec roster) {
        roster.people = people(roster).toList();
        roster.agents = agents(roster).findAny().isEmpty()
                ? roster.agents
                : agents(roster).toList();
    }

    private Stream<PersonSpec> people(RosterSpec roster) {
        return Stream.concat(roster.people.stream(), authors.stream());
    }

    private Stream<AgentSpec> agents(RosterSpec roster) {
        return Stream.concat(Stream.ofNullable(roster.agents).flatMap(List::stream), bots.stream());
    }

    private boolean isNew(
            ForgeDirectory forge, ForgeDirectory.Profile profile, RosterSpec roster, List<ForgeDirectory.Profile> own) {
        Predicate<List<ForgeAccountSpec>> has = accounts -> accounts != null
                && accounts.stream().anyMatch(it -> it.forge.equals(forge.forge()) && it.id == profile.id());
        if (people(roster).anyMatch(it -> has.test(it.forgeAccounts))
                || agents(roster).anyMatch(it -> has.test(it.forgeAccounts))) {
            summary.add(profile.login() + " is on the roster already, and stays as listed there");
            return false;
        }
        if (own.stream().anyMatch(it -> it.id() == profile.id())) {
            throw UserError.badInputLine(
                    "Holdpoint itself uses the account " + profile.login() + "; an author or a bot needs another one");
        }
        return true;
    }

    private void addAuthor(ForgeDirectory forge, ForgeDirectory.Profile profile, RosterSpec roster) {
        if (Boolean.TRUE.equals(roster.solo)) {
            throw UserError.badInputLine("the roster of someone who works alone has no room for the author "
                    + profile.login() + "; it needs a second approver first (docs/install/work-alone.md)");
        }
        PersonSpec person = StarterFiles.person(profile, forge.forge());
        if (people(roster).anyMatch(it -> it.name.equals(person.name))) {
            throw UserError.badInputLine("the roster has a person called " + person.name
                    + " without this account. If that is " + profile.login() + ", add {forge: " + forge.forge()
                    + ", id: " + profile.id() + "} to their forgeAccounts with `holdpoint settings edit`");
        }
        // Without this list, the person could approve the changes of every stack.
        person.stacks = List.of();
        authors.add(person);
        summary.add(person.name + ": " + described(profile) + "; opens pull requests, cannot approve");
    }

    /** The bot gets the name of a service account that is never created, so that the stacks' usual requesters include it. */
    private void addBot(ForgeDirectory forge, ForgeDirectory.Profile profile, RosterSpec roster, String owner) {
        AgentSpec bot = new AgentSpec();
        String name = ForgeLogin.rosterName(profile);
        bot.account = StarterFiles.AGENTS + name;
        if (agents(roster).anyMatch(it -> it.account.equals(bot.account))) {
            throw UserError.badInputLine("the roster has an agent called " + name + " without this account. If that is "
                    + profile.login() + ", add {forge: " + forge.forge() + ", id: " + profile.id()
                    + "} to its forgeAccounts with `holdpoint settings edit`");
        }
        bot.owners = List.of(owner);
        bot.emails = profile.emails().isEmpty() ? null : profile.emails();
        bot.forgeAccounts = List.of(StarterFiles.account(profile, forge.forge()));
        bots.add(bot);
        summary.add(name + ": " + described(profile) + "; " + (profile.bot() ? "a bot" : "a user account used as a bot")
                + ", owned by " + owner);
    }

    private static String described(ForgeDirectory.Profile profile) {
        return ("account " + profile.id() + " " + profile.fullName()).strip();
    }

    private String person(RosterSpec roster, String login) {
        String name = login.strip().replaceFirst("^@", "");
        return people(roster)
                .map(it -> it.name)
                .filter(it -> it.equalsIgnoreCase(name) || it.equals(ForgeLogin.simplified(name)))
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine("the owner " + name + " is not on the roster, which has "
                        + people(roster).map(it -> it.name).collect(Collectors.joining(", "))));
    }

    void print(InitContext context, RepositorySpec repository) {
        summary.forEach(line -> context.row("Author", line));
        if (!bots.isEmpty()) {
            context.row("", "Renovate stops updating a branch after Holdpoint's commit, unless its configuration has");
            context.row(
                    "",
                    "  \"gitIgnoredAuthors\": [\""
                            + CommitStyle.of(repository).operatorEmail().orElse(CommitStyle.OPERATOR) + "\"]");
        }
    }
}
