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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses a stack's engine: the one that the repository pins, else the bundled OpenTofu if {@code required_version} allows it. */
final class EngineChoice {
    private static final String OLDEST_TERRAFORM = "1.5.7";

    private static final Pattern EXACT = Pattern.compile("[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}");

    private static final Pattern SERIES =
            Pattern.compile("(?:latest:\\^?|prefix:|v)?([0-9]{1,4}(?:\\.[0-9]{1,4})?)(?:\\.[x*]?|\\.\\.[*+]\\$?)?");

    private final ToolVersions pins;
    private final Optional<EngineSpec> given;

    EngineChoice(ToolVersions pins, Optional<EngineSpec> given) {
        this.pins = pins;
        this.given = given;
    }

    private record Request(EngineName name, ToolVersions.Pin pin) {}

    /** The engine that the command line or the repository names; empty if neither does. An inexact pin gives no version. */
    Optional<EngineSpec> pinned(Deployment deployment) {
        return given.or(() -> request(deployment)
                .map(it ->
                        engine(it.name(), ToolVersions.exact(it.pin().version()).orElse(null))));
    }

    private Optional<Request> request(Deployment deployment) {
        Optional<ToolVersions.Pin> tofu =
                pins.pins(deployment.path, "opentofu").stream().findFirst();
        Optional<ToolVersions.Pin> terraform =
                pins.pins(deployment.path, "terraform").stream().findFirst();
        Optional<ToolVersions.Pin> atlantis =
                deployment.engineVersion.map(version -> new ToolVersions.Pin("atlantis.yaml", version));
        boolean tofuIsNearer = tofu.isPresent()
                && (terraform.isEmpty() || (atlantis.isEmpty() && depth(tofu.get()) >= depth(terraform.get())));
        EngineName name = deployment.engine.orElse(tofuIsNearer ? EngineName.OpenTofu : EngineName.Terraform);
        return atlantis.or(() -> name == EngineName.OpenTofu ? tofu : terraform).map(pin -> new Request(name, pin));
    }

    private static int depth(ToolVersions.Pin pin) {
        return RepoPaths.segments(pin.file()).size();
    }

    private Optional<EngineSpec> requested(StackDraft draft, List<String> constraints) {
        Optional<Request> request = request(draft.deployment);
        if (request.isPresent()
                && draft.deployment.engine.isEmpty()
                && Stream.of("opentofu", "terraform")
                        .noneMatch(
                                tool -> pins.pins(draft.deployment.path, tool).isEmpty())) {
            draft.notes.add("The repository pins both Terraform and OpenTofu, and the stack uses "
                    + request.get().name() + ". To choose, pass --engine.");
        }
        return request.map(it -> engine(
                it.name(), ToolVersions.exact(it.pin().version()).orElseGet(() -> resolved(draft, it, constraints))));
    }

    /** A release for a pin such as {@code 1.9}, {@code latest:^1.9} or {@code ~> 1.9}. A misfit with the modules is reported later. */
    private static String resolved(StackDraft draft, Request request, List<String> constraints) {
        String written = request.pin().version();
        Matcher series = SERIES.matcher(written.replace("\\", ""));
        List<String> pinned = series.matches()
                ? List.of("~> " + series.group(1) + ".0")
                : VersionRange.isValid(written) ? List.of(written) : List.of();
        List<String> all = Stream.concat(pinned.stream(), constraints.stream()).toList();
        String version = draft.localState
                .filter(state -> state.engine().equals(Optional.of(request.name())))
                .flatMap(LocalState::version)
                .filter(it -> VersionRange.allowsEngine(all, it) && VersionRange.compare(it, OLDEST_TERRAFORM) >= 0)
                .or(() -> written.equals("min-required")
                        ? EngineReleases.after("1.0.0", request.name(), all)
                        : EngineReleases.newest(request.name(), all))
                .or(() -> EngineReleases.newest(request.name(), pinned))
                .or(() -> EngineReleases.newest(request.name(), List.of()))
                .orElseThrow();
        draft.notes.add(request.pin().file() + " pins " + request.name() + " " + written
                + ", which is no exact release, so the stack uses " + version
                + ". Set engine.version to the release that last wrote the state.");
        return version;
    }

    /** Sets the engine of a stack whose modules are known. */
    void choose(StackDraft draft, LoadedModules modules, boolean hasTofuFiles) {

        List<String> constraints = EngineReleases.constraints(modules);
        EngineSpec engine = given.or(() -> requested(draft, constraints))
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
