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
    private WriteBackArguments() {}

    /** The address, locking and encryption of a drafted stack; empty for a backend of another type. */
    static Map<String, String> of(StackDraft draft) {
        Map<String, String> arguments =
                new TreeMap<>(draft.backendType.equals("s3") ? draft.backendSettings : Map.of());
        arguments.keySet().removeIf(name -> !S3Backend.isArgument(name));
        return arguments;
    }

    /** The same for each state of a checkout, by its address. */
    public static Map<String, Map<String, String>> in(Path checkout) {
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
                            Map.of()),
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
    public static BackendSpec spec(Map<String, String> arguments) {
        arguments.forEach((name, value) -> {
            if (value.matches("(?s).*[${}].*") || !value.equals(SecretHints.withoutCredentials(value))) {
                throw new Stalled("the backend's " + name + " has no plain value");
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
