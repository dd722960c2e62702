package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.forge.setup.ForgeDirectory;
import java.util.Locale;

/** Looks up a login that the user typed, and derives its name on the roster. */
final class ForgeLogin {
    private static final int MAX_NAME = 63;

    private ForgeLogin() {}

    /** @param given also {@code @LOGIN}, and a GitHub App as {@code NAME[bot]} or {@code app/NAME} */
    static ForgeDirectory.Profile find(ForgeDirectory forge, String given) {
        String login = given.strip().replaceFirst("^@", "").replaceFirst("^app/(.+)", "$1[bot]");
        if (!login.matches("\\w[-\\w.]{0,254}(\\[bot])?")) {
            throw UserError.badInputLine("'" + login + "' is not a login; give the user name on " + forge.forge());
        }
        return forge.user(login)
                .orElseThrow(() -> UserError.badInputLine(forge.forge() + " has no user " + login
                        + " that the token can see; check the spelling"
                        + (login.matches("(?i)renovate|dependabot")
                                ? ". On GitHub, the App is '" + login + "[bot]'"
                                : "")));
    }

    /** A person's name is also part of tag names. */
    static String rosterName(ForgeDirectory.Profile profile) {
        String name = simplified(profile.login());
        return name.isEmpty() ? "user-" + profile.id() : name;
    }

    static String simplified(String login) {
        String name = login.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("^-|-$", "");
    }
}
