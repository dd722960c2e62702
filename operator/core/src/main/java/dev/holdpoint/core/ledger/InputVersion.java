package dev.holdpoint.core.ledger;

/**
 * One input of a stack with one content: a file, a provider or a module from outside the repository.
 *
 * @param name the same for every version, and in every stack
 * @param content equal for equal contents
 * @param label for people
 */
public record InputVersion(String name, String content, String label) {

    /** The content of a file that was deleted. */
    public static final String DELETED = "deleted";

    /** The content of a provider whose version nothing pinned or recorded. */
    public static final String UNKNOWN = "unknown";

    public boolean isSameAs(InputVersion other) {
        return name.equals(other.name) && content.equals(other.content);
    }
}
