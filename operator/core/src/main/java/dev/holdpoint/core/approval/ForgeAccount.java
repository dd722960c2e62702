package dev.holdpoint.core.approval;

/**
 * An account on a forge.
 *
 * @param forge the forge's address without a scheme, such as {@code git.example.com}
 * @param id never changes and is never reused, unlike a user name
 */
public record ForgeAccount(String forge, long id) {
    @Override
    public String toString() {
        return "account " + id + " on " + forge;
    }
}
