package dev.holdpoint.review.scan;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.VersionRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses an engine release for {@code required_version}. No server is asked, so every role and the CLI choose the same one. */
public final class EngineReleases {
    /** The oldest OpenTofu that Holdpoint's image is built with. */
    public static final String BUNDLED = "1.11.5";

    /** A late release of each series, newest first. An edit can change the engine of an open round, so raise the preview format with it. */
    private static final Map<EngineName, List<String>> LATE = Map.of(
            EngineName.Terraform,
                    List.of(
                            "1.15.5", "1.14.9", "1.13.5", "1.12.2", "1.11.4", "1.10.5", "1.9.8", "1.8.5", "1.7.5",
                            "1.6.6", "1.5.7"),
            EngineName.OpenTofu, List.of("1.11.14", "1.10.6", "1.9.1", "1.8.11", "1.7.3", "1.6.2"));

    private EngineReleases() {}

    /** The valid {@code required_version} constraints of all modules. The engine reports invalid ones. */
    public static List<String> constraints(LoadedModules modules) {
        return modules.blocks("terraform")
                .flatMap(block ->
                        block
                                .body()
                                .attribute("required_version")
                                .flatMap(it -> it.value().literal())
                                .stream())
                .filter(VersionRange::isValid)
                .distinct()
                .toList();
    }

    /** The newest late release that fits, else the oldest version that does. */
    public static Optional<String> newest(EngineName name, List<String> constraints) {
        return late(name, constraints).findFirst().or(() -> oldest(constraints));
    }

    /** The smallest upgrade that fits: the late release of the first such series, else the oldest version that fits. */
    public static Optional<String> after(String version, EngineName name, List<String> constraints) {
        List<String> newer = Stream.concat(constraints.stream(), Stream.of("> " + version, "< 2"))
                .toList();
        return late(name, newer).min(VersionRange::compare).or(() -> oldest(newer));
    }

    private static Stream<String> late(EngineName name, List<String> constraints) {
        return LATE.get(name).stream().filter(one -> VersionRange.allowsEngine(constraints, one));
    }

    private static Optional<String> oldest(List<String> constraints) {
        return VersionRange.bounds(constraints)
                .map(one -> one.replaceFirst("-.*", ""))
                .filter(one -> VersionRange.allowsEngine(constraints, one))
                .min(VersionRange::compare);
    }
}
