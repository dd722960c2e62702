package dev.holdpoint.cli;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.kubernetes.Namespaces;
import java.util.regex.Pattern;

/** A change as people name it: {@code namespace/name}, or the name alone in the agents' namespace. */
public record ChangeName(String namespace, String name) {
    private static final Pattern PART = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

    /** @throws UserError with what was expected */
    public static ChangeName given(String text) {
        String[] parts = (text.contains("/") ? text : Namespaces.AGENTS + "/" + text).split("/", -1);
        if (parts.length != 2
                || !PART.matcher(parts[0]).matches()
                || !PART.matcher(parts[1]).matches()) {
            throw UserError.badInput(
                    "'" + text
                            + "' names no change; write it as namespace/name, as in payments/chg-7f3a, or give its pull request's number or URL");
        }
        return new ChangeName(parts[0], parts[1]);
    }

    public static ChangeName of(InfrastructureChange change) {
        return new ChangeName(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    public String branch() {
        return "holdpoint/" + namespace + "/" + name;
    }

    public String folder() {
        return ".holdpoint/changes/" + namespace + "/" + name + "/";
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
