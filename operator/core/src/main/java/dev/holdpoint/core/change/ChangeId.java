package dev.holdpoint.core.change;

import java.util.Optional;

/** The name of a change, which is written as {@code NAMESPACE/NAME}. */
public record ChangeId(String namespace, String name) {

    /** Empty unless the text has exactly these two parts. */
    public static Optional<ChangeId> parse(String text) {
        String[] parts = text.split("/", -1);
        return parts.length == 2 && !parts[0].isEmpty() && !parts[1].isEmpty()
                ? Optional.of(new ChangeId(parts[0], parts[1]))
                : Optional.empty();
    }

    /** The folder of the review's files on the change's branch, with its last slash. */
    public String folder() {
        return ".holdpoint/changes/" + this + "/";
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
