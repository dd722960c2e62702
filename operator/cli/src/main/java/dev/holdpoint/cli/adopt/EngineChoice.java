package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.EngineUpgrades;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.review.scan.EngineReleases;
import dev.holdpoint.review.scan.ToolVersions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Chooses a stack's engine: the one that the repository pins, else the bundled OpenTofu if {@code required_version} allows it. */
final class EngineChoice {
    private static final String OLDEST_TERRAFORM = "1.5.7";

    private static final Pattern EXACT = Pattern.compile("[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}");

    private final ToolVersions pins;
    private final Optional<EngineSpec> given;

    EngineChoice(ToolVersions pins, Optional<EngineSpec> given) {
        this.pins = pins;
        this.given = given;
    }

    /** The engine that the command line or the repository names; empty if neither does. */
    Optional<EngineSpec> pinned(Deployment deployment) {
        Optional<String> tofu = pins.version(deployment.path, "opentofu");
        Optional<String> terraform = pins.version(deployment.path, "terraform");
        Optional<String> atlantis = deployment.engineVersion.flatMap(ToolVersions::exact);
        EngineName name = deployment.engine.orElse(
                tofu.isPresent() && (terraform.isEmpty() || atlantis.isEmpty())
                        ? EngineName.OpenTofu
                        : EngineName.Terraform);
        return given.or(() -> atlantis.or(() -> name == EngineName.OpenTofu ? tofu : terraform)
                .map(version -> engine(name, version)));
    }

    /** Sets the engine of a stack whose modules are known. */
    void choose(StackDraft draft, LoadedModules modules, boolean hasTofuFiles) {

        List<String> constraints = EngineReleases.constraints(modules);
        EngineSpec engine = pinned(draft.deployment)
                .or(() -> ofState(draft, constraints))
                .orElseGet(() -> derived(draft, constraints, hasTofuFiles));
        engine.upgrades = EngineUpgrades.Allow;

        draft.spec.engine = engine;
        String version = Objects.requireNonNullElse(engine.version, EngineReleases.BUNDLED);
        String oldest = engine.name == EngineName.OpenTofu ? "1.6.0" : OLDEST_TERRAFORM;
        if (VersionRange.compare(version, oldest) < 0) {
            draft.refuse(
                    "adopt-engine",
                    "the root module needs " + engine.name + " " + version + ", and Holdpoint supports " + oldest
                            + " and later. Upgrade it first.");
        } else if (!VersionRange.allowsEngine(constraints, version)) {
            draft.need(
                    NeedKind.TOOL,
                    engine.name.name().toLowerCase(Locale.ROOT),
                    "Set engine.version to a release that fits required_version " + String.join(", ", constraints)
                            + ".");
        }
    }

    /** The release that wrote the local state. If that one cannot be used, the stack still keeps its engine. */
    private static Optional<EngineSpec> ofState(StackDraft draft, List<String> constraints) {
        Optional<EngineName> name = draft.localState.flatMap(LocalState::engine);
        draft.deployment.engine = name.or(() -> draft.deployment.engine);
        Optional<EngineSpec> kept = name.flatMap(it -> draft.localState
                .flatMap(LocalState::version)
                .map(version -> VersionRange.compare(version, OLDEST_TERRAFORM) < 0 ? OLDEST_TERRAFORM : version)
                .filter(version -> VersionRange.allowsEngine(constraints, version))
                .map(version -> engine(it, version)));
        kept.ifPresent(it -> draft.notes.add("The engine is " + it.name + " " + it.version + ", because " + it.name
                + " " + draft.localState.flatMap(LocalState::version).orElseThrow() + " wrote the local state."));
        return kept;
    }

    private static EngineSpec derived(StackDraft draft, List<String> constraints, boolean hasTofuFiles) {
        EngineName name = draft.deployment.engine.orElse(
                hasTofuFiles || VersionRange.allowsEngine(constraints, EngineReleases.BUNDLED)
                        ? EngineName.OpenTofu
                        : EngineName.Terraform);
        if (name == EngineName.OpenTofu && VersionRange.allowsEngine(constraints, EngineReleases.BUNDLED)) {
            draft.notes.add(
                    "The repository pins no engine version, so the stack uses the bundled OpenTofu. To keep Terraform, pass --engine terraform@VERSION.");
            return engine(name, null);
        }
        Optional<String> version = EngineReleases.newest(name, constraints);
        version.ifPresent(any -> draft.notes.add(
                "engine.version is derived from required_version. Set it to the version that last wrote the state."));
        return version.isPresent() ? engine(name, version.get()) : engine(EngineName.OpenTofu, null);
    }

    /** Parses {@code terraform@1.9.8}, {@code opentofu@1.10.6} or {@code opentofu}. */
    static EngineSpec parse(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("@v?", 2);
        boolean tofu = parts[0].equals("opentofu") || parts[0].equals("tofu");
        if (parts.length == 1
                ? !tofu
                : !(tofu || parts[0].equals("terraform"))
                        || !EXACT.matcher(parts[1]).matches()) {
            throw new AdoptionException("--engine is " + text
                    + "; write terraform@VERSION or opentofu@VERSION, such as terraform@1.9.8, or opentofu");
        }
        return engine(tofu ? EngineName.OpenTofu : EngineName.Terraform, parts.length == 1 ? null : parts[1]);
    }

    static EngineSpec engine(EngineName name, String version) {
        EngineSpec engine = new EngineSpec();
        engine.name = name;
        engine.version = version;
        return engine;
    }
}
