package dev.holdpoint.app.credentials;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.git.GitLogin;

/** A process's Git credentials. Both methods throw {@code Stalled} if it has none for exactly the repository's URL. */
public interface GitLogins {
    /** Checks that there is a credential, without asking the forge for a token. */
    void check(ChangeRepository repository);

    /** The credential for the next fetch or push. */
    GitLogin login(ChangeRepository repository);
}
