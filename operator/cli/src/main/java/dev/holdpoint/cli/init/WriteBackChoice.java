package dev.holdpoint.cli.init;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which new stacks get {@code spec.backend}. A script gets none unless it asks, or all earlier stacks have one. */
final class WriteBackChoice {
    private static final int MAX_COMMANDS = 2;

    private final InitContext context;
    private final boolean usual;
    private Boolean wanted;

    /** @param earlier the repository's stacks that have a trusted signature */
    WriteBackChoice(InitContext context, List<StackSpec> earlier) {
        this.context = context;
        this.wanted = context.options().writeBack;
        this.usual = context.asks() || (!earlier.isEmpty() && earlier.stream().allMatch(it -> it.backend != null));
    }

    /** @param s3 the arguments of the stack's backend; empty unless that is S3 */
    void applyTo(StackSpec spec, Map<String, String> s3) {
        if (s3.isEmpty() || spec.observes() || (wanted == null ? !usual : !wanted)) {
            return;
        }
        try {
            BackendSpec backend = WriteBackArguments.spec(WriteBackArguments.kept(s3));
            if (wanted == null) {
                wanted = context.yesOrNo(
                        "Keep the states current and locked in your S3 bucket? The attestor then needs access to it",
                        true);
            }
            spec.backend = wanted ? backend : null;
        } catch (Stalled e) {
            context.warn("The state of " + Objects.requireNonNullElse(spec.path, "the root folder")
                    + " is not written back: " + e.getMessage()
                    + ". Add spec.backend to its stack yourself (docs/operate/state-backend.md).");
        }
    }

    /** The backends of those stacks that have one. */
    static Map<String, S3Backend> backends(List<Adoption.DraftedStack> stacks) {
        Map<String, S3Backend> all = new TreeMap<>();
        stacks.forEach(draft ->
                S3Backend.of(draft.spec()).ifPresent(it -> all.put(draft.stack().name(), it)));
        return all;
    }

    /** The steps that follow the installation. */
    static List<String> steps(List<Adoption.DraftedStack> stacks, InstallFolder folder) {
        Map<String, S3Backend> backends = backends(stacks);
        if (backends.isEmpty()) {
            return List.of();
        }
        List<AwsModule> modules = AwsModule.all(folder);
        String page = " (docs/operate/state-backend.md)";
        return List.of(
                modules.stream()
                        .limit(1)
                        .flatMap(it -> it.account().stream())
                        .findFirst()
                        .map(account -> "Unless the attestor has an identity already" + page + ", give it its role: "
                                + WriteBackFiles.signInStep(
                                        account, backends.values().iterator().next()))
                        .orElse(
                                "Let the attestor write the states and their locks, and deny the states to every plan role"
                                        + page + "."),
                "Show that plans cannot read the states, which starts write-back: "
                        + backends.keySet().stream()
                                .limit(MAX_COMMANDS)
                                .map(it -> "holdpoint doctor --stack " + it)
                                .collect(Collectors.joining("; "))
                        + (backends.size() > MAX_COMMANDS ? ", and so on" : ""));
    }
}
