package dev.holdpoint.core.intake;

/**
 * A change's requester, by Kubernetes user name. As a commit author it cannot be mistaken for a person, because its
 * address is in a domain that receives no mail ({@code .invalid}, RFC 2606).
 *
 * @param user user name in the cluster, at most 253 characters
 */
public record Requester(String user) {
    /** The operator's own user name. It requests the changes for unapplied commits, and no person stands behind it. */
    public static final String OPERATOR = "system:serviceaccount:holdpoint-system:controller";

    /** Ends the author address of every change commit. */
    public static final String DOMAIN = "@requester.holdpoint.invalid";

    private static final int MAX = 253;

    /** Checks the length. */
    public Requester {
        if (user.isBlank() || user.length() > MAX) {
            throw new IllegalArgumentException("a user name has 1 to " + MAX + " characters");
        }
    }

    /** The name as an author: printable ASCII without angle brackets. */
    public String authorName() {
        String plain = user.codePoints()
                .map(c -> c > ' ' && c < 0x7f && c != '<' && c != '>' ? c : '?')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return plain;
    }

    /** The address as an author. */
    public String authorEmail() {
        return authorEmail(user);
    }

    /** Whether a change commit by this user has this author address. */
    public static boolean isAuthorEmail(String user, String email) {
        return authorEmail(user).equalsIgnoreCase(email);
    }

    private static String authorEmail(String user) {
        String local = user.codePoints()
                .map(c -> isAtom(c) ? c : '-')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return local + DOMAIN;
    }

    private static boolean isAtom(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    }
}
