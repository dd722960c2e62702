package dev.holdpoint.reconcile.modules;

import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.ports.git.Repository;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The downloaded modules that a change commit pins in its trailers. An approval names the commit, and so their content.
 *
 * @param own the modules that the changed configuration calls
 * @param earlier those that only the base commit or the baseline calls, and that no applied change pins
 */
public record ModulePins(Map<ModuleRequest, ModulePin> own, Map<ModuleRequest, ModulePin> earlier) {
    public static final ModulePins NONE = new ModulePins(Map.of(), Map.of());

    private static final String OWN = "Holdpoint-Module: ";
    private static final String EARLIER = "Holdpoint-Base-Module: ";

    /** A requester's text is quoted line by line, so it cannot be a trailer. */
    public static ModulePins of(Repository repository, String commit) {
        return of(new String(repository.commit(commit), StandardCharsets.UTF_8));
    }

    public static ModulePins of(String message) {
        return new ModulePins(read(message, OWN), read(message, EARLIER));
    }

    /** A pin whose request has other content in these later pins. */
    public Optional<ModulePin> movedIn(ModulePins later) {
        return all().stream()
                .filter(pin ->
                        later.find(pin.request()).filter(it -> !it.equals(pin)).isPresent())
                .min(Comparator.comparing(ModulePin::text));
    }

    private static Map<ModuleRequest, ModulePin> read(String commit, String trailer) {
        return commit.lines()
                .filter(line -> line.startsWith(trailer))
                .flatMap(line -> ModulePin.parse(line.substring(trailer.length())).stream())
                .collect(Collectors.toMap(ModulePin::request, pin -> pin, (first, second) -> first));
    }

    /** The lines that end the commit's message, each after a line break. */
    public String trailers() {
        return lines(OWN, own) + lines(EARLIER, earlier);
    }

    private static String lines(String trailer, Map<ModuleRequest, ModulePin> pins) {
        return pins.values().stream()
                .map(pin -> "\n" + trailer + pin.text())
                .sorted()
                .collect(Collectors.joining());
    }

    public Optional<ModulePin> find(ModuleRequest request) {
        return Optional.ofNullable(own.getOrDefault(request, earlier.get(request)));
    }

    public List<ModulePin> all() {
        return Stream.concat(own.values().stream(), earlier.values().stream()).toList();
    }
}
