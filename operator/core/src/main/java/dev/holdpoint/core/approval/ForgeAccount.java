package dev.holdpoint.core.approval;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An account on a forge.
 *
 * @param forge the forge's address without a scheme, such as {@code git.example.com}
 * @param id never changes and is never reused, unlike a user name
 */
public record ForgeAccount(String forge, long id) {
    private static final String PREFIX = "forge:";
    private static final Pattern USER_NAME = Pattern.compile(PREFIX + "(.+):([1-9][0-9]{0,17})");

    /** The account that a {@link #userName} stands for; empty for any other text. */
    public static Optional<ForgeAccount> ofUserName(String name) {
        Matcher parts = USER_NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ForgeAccount(parts.group(1), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    /** The account as the requester of a change. An admission policy reserves this form for the operator. */
    public String userName() {
        return PREFIX + forge + ":" + id;
    }

    @Override
    public String toString() {
        return "account " + id + " on " + forge;
    }
}
