package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.forge.setup.ForgeDirectory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A person on the roster.
 *
 * @param keys empty for a person who only reviews on the forge
 * @param skipped why some of the keys on the forge are left out
 */
record Approver(ForgeDirectory.Profile profile, List<SshPublicKey> keys, List<String> skipped) {
    private static final int MAX_KEYS = 8;

    /** @param given {@code LOGIN} or {@code LOGIN=FILE} */
    static Approver find(InitContext context, ForgeDirectory forge, String given) {
        String[] parts = given.strip().split("=", 2);
        ForgeDirectory.Profile profile = ForgeLogin.find(forge, parts[0]);
        if (profile.bot()) {
            throw UserError.badInputLine(profile.login() + " is a bot; an approver must be a person");
        }
        if (parts.length == 2) {
            return new Approver(
                    profile, List.of(Team.read(context.path(parts[1])).key()), List.of());
        }
        Set<SshPublicKey> keys = new LinkedHashSet<>();
        List<String> skipped = new ArrayList<>();
        for (String line : forge.keys(profile)) {
            switch (SshPublicKey.parseLine(line)) {
                case Parsed.Ok<SshPublicKey>(var key) -> keys.add(key);
                case Parsed.Bad<SshPublicKey>(var reason) -> skipped.add(reason);
            }
        }
        return new Approver(profile, List.copyOf(keys), skipped);
    }

    /** The same person with this key first. */
    Approver with(SshPublicKey key) {
        return new Approver(
                profile, Stream.concat(Stream.of(key), keys.stream()).distinct().toList(), skipped);
    }

    /** The keys that fit on the roster. */
    List<SshPublicKey> listedKeys() {
        return keys.stream().limit(MAX_KEYS).toList();
    }

    boolean is(String login) {
        return profile.login().equalsIgnoreCase(login.strip().replaceFirst("^@", ""));
    }

    /** The name on the roster. */
    String name() {
        return ForgeLogin.rosterName(profile);
    }
}
