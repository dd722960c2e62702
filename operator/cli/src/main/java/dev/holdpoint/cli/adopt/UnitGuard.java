package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.util.List;

/** The guard that takes the place of a Terragrunt unit's {@code prevent_destroy}. */
final class UnitGuard {
    private UnitGuard() {}

    /** Terragrunt protects the whole unit, so the guard covers every type. */
    static GuardSpec of(String stack) {
        GuardSpec guard = new GuardSpec();
        guard.version = 1L;
        guard.stack = stack;
        guard.types = List.of("*");
        guard.reason = "The Terragrunt unit sets prevent_destroy.";
        return guard;
    }

    static String text(GuardSpec guard) {
        return SettingsYaml.document(
                List.of(
                        "Written by `holdpoint adopt` for the unit's prevent_destroy. Sign and apply it with the stack.",
                        "A guard also refuses replacements, moves and imports. To allow those of some resources, narrow `types`."),
                "DeletionGuard",
                guard.stack,
                guard);
    }
}
