package dev.holdpoint.cli.init;

import dev.holdpoint.cli.EksSession;
import dev.holdpoint.cli.UserError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the user names which {@code init} pins will still be valid at the next login.
 *
 * @param sessions the names that depend on an AWS role session
 */
record InstallerNames(List<EksSession> sessions) {
    private static final String DOCS = "docs/install/install.md#people-and-the-installer";

    /** @throws UserError if every installer's name ends with its session, so that nobody could install again */
    static InstallerNames check(List<String> installers, Optional<String> caller) {
        List<EksSession> expiring =
                sessions(installers.stream()).filter(EksSession::isGenerated).toList();
        if (!expiring.isEmpty() && expiring.size() == installers.size()) {
            throw UserError.badInputLine("the installer's user name ends in the generated session name "
                    + expiring.getFirst().session()
                    + ", so the next AWS login could no longer change Holdpoint. Set role_session_name in your AWS profile, or"
                    + " give the role a fixed user name (" + DOCS + "): "
                    + expiring.getFirst().fixedNameCommand());
        }
        return new InstallerNames(sessions(Stream.concat(installers.stream(), caller.stream()))
                .distinct()
                .toList());
    }

    private static Stream<EksSession> sessions(Stream<String> users) {
        return users.flatMap(user -> EksSession.of(user).stream());
    }

    void print(InitContext context) {
        for (EksSession session : sessions) {
            context.warn("The user name " + session.role() + "/" + session.session()
                    + " ends in an AWS session name. A login with another session name is another user to Holdpoint, and anyone who"
                    + " can assume the role may be able to choose this one. If the role is one person's, give it a fixed name first ("
                    + DOCS + "):");
            context.say("    " + session.fixedNameCommand());
        }
    }
}
