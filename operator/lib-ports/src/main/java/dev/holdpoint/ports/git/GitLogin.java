package dev.holdpoint.ports.git;

/**
 * A credential for Git and the one repository that it is for: an unsigned spec must not send it anywhere else. Never prints the
 * secret.
 *
 * @param secret password or token; for an ssh URL an OpenSSH private key
 */
public record GitLogin(String url, String user, String secret) {
    @Override
    public String toString() {
        return "login of " + user + " at " + url;
    }
}
