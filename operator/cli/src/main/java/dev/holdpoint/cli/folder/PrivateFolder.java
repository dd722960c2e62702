package dev.holdpoint.cli.folder;

import java.nio.file.Path;
import java.util.Map;

/** Where private keys and forge tokens wait between {@code init} and {@code install}, outside the folder that goes to Git. */
public record PrivateFolder(Path root) {
    private static final int PIN_DIGITS = 16;

    /** The default place for the installation whose first roster has this fingerprint. */
    public static PrivateFolder of(String rosterPin, Map<String, String> environment) {
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        Path base = state.isEmpty()
                ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".local", "state")
                : Path.of(state);
        return new PrivateFolder(base.resolve("holdpoint").resolve(rosterPin.substring(0, PIN_DIGITS)));
    }

    /** The Secret manifests. {@code install} deletes this file once they are in the cluster. */
    public Path secrets() {
        return root.resolve("secrets.yaml");
    }

    /** The values for a stack's Secret, one file for each key. {@code install} deletes those that are in the cluster. */
    public Path stackSecrets(String stack) {
        return root.resolve("stack-secrets").resolve(stack);
    }

    /** A file of one line: the absolute path of the local state that {@code init} found for a stack. */
    public Path statePointer(String stack) {
        return root.resolve("states").resolve(stack);
    }

    /** The copy of the state key that the user must back up. */
    public Path statesKey() {
        return root.resolve("states.key");
    }
}
