package dev.holdpoint.core.flow;

import dev.holdpoint.core.ledger.InputVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The inputs of one plan. A module may be there in several versions. */
public final class InputVersions {

    public static final InputVersions NONE = new InputVersions(List.of());

    private final Map<String, List<InputVersion>> byName;

    public InputVersions(Collection<InputVersion> all) {
        byName = all.stream().collect(Collectors.groupingBy(InputVersion::name, TreeMap::new, Collectors.toList()));
    }

    /** Sorted by name. */
    public Stream<InputVersion> stream() {
        return byName.values().stream().flatMap(List::stream);
    }

    public InputVersions and(Collection<InputVersion> more) {
        return new InputVersions(Stream.concat(stream(), more.stream()).toList());
    }

    /** Whether the input is there in any version. */
    public boolean uses(InputVersion input) {
        return byName.containsKey(input.name());
    }

    /** Whether the input is there with this content; for a deleted file, whether it is absent. */
    public boolean has(InputVersion input) {
        return input.content().equals(InputVersion.DELETED)
                ? !uses(input)
                : byName.getOrDefault(input.name(), List.of()).stream().anyMatch(input::isSameAs);
    }

    /** Whether the input is there in a version that is not known. */
    public boolean lacksVersionOf(InputVersion input) {
        return has(new InputVersion(input.name(), InputVersion.UNKNOWN, ""));
    }
}
