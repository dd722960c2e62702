package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.EngineUpgrades;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.review.scan.EngineReleases;
import dev.holdpoint.review.scan.ToolVersions;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses an engine that a stack's code runs on: the one that its folder pins, that wrote its local state, or that other root modules
 * pin. Else it is Terraform if a lock file or the CI shows that, or the bundled OpenTofu.
 */
final class EngineChoice {
    static final String VERSION_NEED = "engine version";

    private static final String OLDEST_TERRAFORM = "1.5.7";

    private static final String UPGRADE =
            " If an older release wrote the state, the first apply upgrades it, and that release may no longer read it.";
    private static final Pattern EXACT = Pattern.compile("[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}");

    private static final Pattern SERIES =
            Pattern.compile("(?:latest:\\^?|prefix:|v)?([0-9]{1,4}(?:\\.[0-9]{1,4})?)(?:\\.[x*]?|\\.\\.[*+]\\$?)?");

    private static final String TERRAFORM_REGISTRY = "registry.terraform.io/";
    private static final String OPENTOFU_REGISTRY = "registry.opentofu.org/";

    private final RepositoryIndex index;
    private final CiEvidence ci;
    private final EarlierStacks earlier;

    /** Whether lock files or CI show Terraform, and nothing shows OpenTofu. */
    private final boolean usesTerraform;

    private final ToolVersions pins;
    private final Optional<EngineSpec> given;

    /** The exact pins of all root modules, the most common first. */
    private final List<Release> usual;

    private record Release(EngineName name, String version) {}

    EngineChoice(
            ToolVersions pins,
            Optional<EngineSpec> given,
            Collection<Deployment> all,
            RootDiscovery found,
            RepositoryIndex index,
            CiEvidence ci,
            EarlierStacks earlier) {
        this.index = index;
        this.ci = ci;
        this.earlier = earlier;
        this.usesTerraform = (ci.runsTerraform() || all.stream().anyMatch(one -> locks(one, TERRAFORM_REGISTRY)))
                && !ci.runsOpenTofu()
                && all.stream().noneMatch(one -> locks(one, OPENTOFU_REGISTRY));
        this.pins = pins;
        this.given = given;
        if (given.isEmpty()) {
            all.forEach(this::followLockFile);
        }
        this.usual = all.stream()
                .flatMap(one -> exactPin(one, found).stream())
                .filter(it -> isSupported(it.name(), it.version()))
                .collect(Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<Release, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** OpenTofu's lock file outweighs a pin of Terraform, unless the root module's own folder has that pin. */
    private void followLockFile(Deployment deployment) {
        if (!locks(deployment, OPENTOFU_REGISTRY) || deployment.engine.isPresent()) {
            return;
        }
        Optional<String> terraformPin = request(deployment)
                .filter(it -> it.name() == EngineName.Terraform)
                .map(it -> it.pin().file());
        if (terraformPin
                .filter(file -> RepoPaths.parent(file).equals(deployment.path))
                .isEmpty()) {
            deployment.engine = Optional.of(EngineName.OpenTofu);
            terraformPin.ifPresent(file -> deployment.notes.add(file
                    + " pins Terraform, but OpenTofu wrote this root module's lock file. To choose, pass --engine."));
        }
    }

    private boolean locks(Deployment deployment, String registry) {
        return index.body(CommittedLock.path(deployment.path)).stream()
                .flatMap(lock -> lock.blocks("provider").stream())
                .anyMatch(provider -> provider.label(0).startsWith(registry));
    }

    /** Terraform for a root module without a pin. A switch to OpenTofu would change its lock file, and hinder the way back. */
    private Optional<EngineSpec> ofEvidence(StackDraft draft, List<String> constraints, EngineFeatures features) {
        boolean ownLock = locks(draft.deployment, TERRAFORM_REGISTRY);
        if (draft.deployment.engine.equals(Optional.of(EngineName.OpenTofu))
                || !(usesTerraform || (ownLock && !ci.runsOpenTofu()))
                || !features.existIn(EngineName.Terraform)
                || earlier.useOpenTofu(draft.name)) {
            return Optional.empty();
        }
        Optional<String> ofCi = ci.terraformVersion()
                .filter(it ->
                        isSupported(EngineName.Terraform, it) && fits(EngineName.Terraform, it, constraints, features));
        Optional<String> version = ofCi.or(() ->
                EngineReleases.newest(EngineName.Terraform, features.constraints(EngineName.Terraform, constraints)));
        version.ifPresent(
                it -> draft.notes.add(
                        ofCi.isPresent()
                                ? "The engine is Terraform " + it
                                        + ", which the CI files name. To choose, pass --engine."
                                : "Lock files or CI files show Terraform, but no version, so engine.version is the newest that fits. Set it to the one that last wrote the state, or pass --engine."));
        return version.map(it -> engine(EngineName.Terraform, it));
    }

    /** A pin that the code refuses cannot be the one that runs it today. */
    private static EngineSpec fitting(StackDraft draft, EngineSpec pinned, List<String> constraints) {
        Optional<String> other = VersionRange.allowsEngine(constraints, pinned.version)
                ? Optional.empty()
                : EngineReleases.after(pinned.version, pinned.name, constraints)
                        .or(() -> EngineReleases.newest(pinned.name, constraints))
                        .filter(it -> isSupported(pinned.name, it));
        other.ifPresent(it -> draft.notes.add("The repository pins a release of " + pinned.name
                + " that required_version refuses, so the stack uses " + it + ". To choose, pass --engine."));
        return engine(pinned.name, other.orElse(pinned.version));
    }

    private Optional<Release> exactPin(Deployment deployment, RootDiscovery found) {
        return pinned(deployment)
                .filter(it -> it.version != null)
                .map(it -> new Release(it.name, it.version))
                .or(() -> found.module(deployment.path)
                        .flatMap(ModuleSummary::pin)
                        .filter(version -> !version.equals(EngineReleases.BUNDLED))
                        .map(version -> new Release(deployment.engine.orElse(EngineName.Terraform), version)));
    }

    private static String oldest(EngineName name) {
        return name == EngineName.OpenTofu ? "1.6.0" : OLDEST_TERRAFORM;
    }

    private static boolean isSupported(EngineName name, String version) {
        return VersionRange.compare(version, oldest(name)) >= 0;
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
        EngineFeatures features = EngineFeatures.of(modules);
        EngineSpec engine = given.or(() -> requested(draft, constraints)
                        .map(it -> supported(draft, it, features.constraints(it.name, constraints)))
                        .map(it -> fitting(draft, it, constraints)))
                .or(() -> ofState(draft, constraints))
                .or(() -> hasTofuFiles ? Optional.empty() : ofOtherRoots(draft, constraints, features))
                .or(() -> hasTofuFiles ? Optional.empty() : ofEvidence(draft, constraints, features))
                .orElseGet(() -> derived(draft, constraints, features, hasTofuFiles));
        engine.upgrades = EngineUpgrades.Allow;

        draft.spec.engine = engine;
        String version = Objects.requireNonNullElse(engine.version, EngineReleases.BUNDLED);
        if (!isSupported(engine.name, version)) {
            draft.refuse(
                    "adopt-engine",
                    "the root module needs " + engine.name + " " + version + ", and Holdpoint supports "
                            + oldest(engine.name) + " and later. Upgrade it first.");
        } else if (!VersionRange.allowsEngine(constraints, version)) {
            draft.need(
                    NeedKind.TOOL,
                    VERSION_NEED,
                    "Set engine.version to a release that fits required_version " + String.join(", ", constraints)
                            + ".");
        } else if (!fits(engine.name, version, List.of(), features)) {
            draft.need(
                    NeedKind.TOOL,
                    VERSION_NEED,
                    "The code uses " + features.text() + ", so it does not run on " + engine.name + " " + version
                            + ". Pass --engine.");
        }
    }

    private static boolean fits(EngineName name, String version, List<String> constraints, EngineFeatures features) {
        return features.existIn(name) && VersionRange.allowsEngine(features.constraints(name, constraints), version);
    }

    /** Replaces a pin that is too old by the oldest supported series that the code admits. */
    private static EngineSpec supported(StackDraft draft, EngineSpec pinned, List<String> constraints) {
        Optional<String> newer = isSupported(pinned.name, pinned.version)
                ? Optional.empty()
                : EngineReleases.after(pinned.version, pinned.name, constraints)
                        .filter(it -> isSupported(pinned.name, it));
        newer.ifPresent(it -> draft.notes.add("The repository pins " + pinned.name + " " + pinned.version
                + ", which Holdpoint does not support, so the stack uses " + it + "." + UPGRADE
                + (VersionRange.compare(pinned.version, "0.13.0") < 0
                        ? " Apply once with Terraform 0.13 before you import the state."
                        : "")));
        return engine(pinned.name, newer.orElse(pinned.version));
    }

    private Optional<EngineSpec> ofOtherRoots(StackDraft draft, List<String> constraints, EngineFeatures features) {
        Optional<Release> fitting = usual.stream()
                .filter(it -> draft.deployment.engine.orElse(it.name()) == it.name()
                        && fits(it.name(), it.version(), constraints, features))
                .findFirst();
        fitting.ifPresent(
                it -> draft.notes.add(
                        "The engine is " + it.name() + " " + it.version()
                                + ", which a root module of this repository pins. If another release last wrote the state, pass --engine."));
        return fitting.map(it -> engine(it.name(), it.version()));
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
                + " " + draft.localState.flatMap(LocalState::version).orElseThrow() + " wrote the local state."
                + (draft.localState.flatMap(LocalState::version).equals(Optional.of(it.version)) ? "" : UPGRADE)));
        return kept;
    }

    private static EngineSpec derived(
            StackDraft draft, List<String> required, EngineFeatures features, boolean hasTofuFiles) {
        EngineName name = draft.deployment.engine.orElse(
                hasTofuFiles
                                || !features.existIn(EngineName.Terraform)
                                || fits(EngineName.OpenTofu, EngineReleases.BUNDLED, required, features)
                        ? EngineName.OpenTofu
                        : EngineName.Terraform);
        List<String> constraints = features.constraints(name, required);
        if (name == EngineName.OpenTofu && VersionRange.allowsEngine(constraints, EngineReleases.BUNDLED)) {
            draft.notes.add(
                    "The repository pins no engine version, so the stack uses the bundled OpenTofu. The first apply converts a state of Terraform. To keep Terraform, pass --engine terraform@VERSION.");
            return engine(name, null);
        }
        Optional<String> version = EngineReleases.newest(name, constraints);
        version.ifPresent(any -> draft.notes.add("engine.version is derived from "
                + (features.used().isEmpty() ? "required_version" : "the use of " + features.text())
                + ". Set it to the version that last wrote the state." + UPGRADE));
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
            throw UserError.badInputLine("--engine is " + text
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
