package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes {@code spec.backend} from the arguments of a repository's S3 backend. */
public final class WriteBackArguments {
    /** The consequence of {@link #hasTags}. */
    public static final String NO_TAGS = "Holdpoint writes the state without the backend's state_tags and lock_tags";

    private WriteBackArguments() {}

    /** All arguments of a drafted stack's backend; empty unless that is S3. */
    static Map<String, String> of(StackDraft draft) {
        return new TreeMap<>(draft.backendType.equals("s3") ? draft.backendSettings : Map.of());
    }

    /** Those for the address, locking and encryption. Terragrunt has a second name for the table. */
    public static Map<String, String> kept(Map<String, String> written) {
        Map<String, String> arguments = new TreeMap<>(written);
        Optional.ofNullable(written.get("lock_table"))
                .ifPresent(table -> arguments.putIfAbsent("dynamodb_table", table));
        arguments.keySet().removeIf(name -> !S3Backend.isArgument(name));
        return arguments;
    }

    /** Whether the engine tags the state or its lock, which write-back does not. */
    public static boolean hasTags(Map<String, String> written) {
        return written.keySet().stream().anyMatch(name -> name.matches("(state|lock)_tags(\\..*)?"));
    }

    /** All backend arguments of each state of a checkout, by its address. */
    public static Map<String, Map<String, String>> in(Path checkout, Map<String, String> unitEnvironment) {
        Map<String, Map<String, String>> found = new HashMap<>();
        try {
            Adoption.preview(
                    RepositoryIndex.of(checkout, CheckoutStatus.of(checkout).ignored()),
                    new AdoptOptions(
                            "any",
                            List.of("any"),
                            List.of("any"),
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            LocalValues.NONE,
                            false,
                            unitEnvironment),
                    // A preview writes nothing, and only looks for the names of earlier stacks there.
                    checkout,
                    List.of(),
                    "",
                    (spec, state, s3) -> state.ifPresent(address -> found.put(address, s3)),
                    (stack, spec, use) -> Optional.empty(),
                    (stack, spec) -> false);
        } catch (IOException e) {
            throw UserError.badInputLine("cannot read the checkout " + checkout + ": " + e.getMessage());
        }
        return found;
    }

    /** @throws Stalled if an argument is missing, or has no plain value */
    public static BackendSpec spec(Map<String, String> given) {
        Map<String, String> arguments = new TreeMap<>(given);
        // The engines ignore the key without this flag, and the attestor uses a signed one.
        if (!"true".equals(arguments.get("encrypt"))) {
            arguments.remove("kms_key_id");
        }
        arguments.forEach((name, value) -> {
            if (value.matches("(?s).*[${}].*") || !value.equals(SecretHints.withoutCredentials(value))) {
                throw new Stalled("the backend's " + name + " has no plain value");
            }
            if (value.matches("(?s).*[*?].*")) {
                throw new Stalled(
                        "the backend's " + name + " has * or ?, which the roles' policies would read as a wildcard");
            }
        });
        BackendSpec spec = new BackendSpec();
        spec.type = "s3";
        spec.config = arguments(new S3Backend(arguments, "default", Optional.empty()).config());
        return spec;
    }

    /** Sorted by name. */
    public static List<BackendArgument> arguments(Map<String, String> config) {
        return new TreeMap<>(config)
                .entrySet().stream().map(ObservedBackend::argument).toList();
    }
}
