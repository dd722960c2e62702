package dev.holdpoint.core.verdict.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The catalog's protections under the names of CloudFormation's properties, for templates and for the {@code awscc}
 * provider.
 *
 * @param sides property path → its safe values
 * @param backups those of them that make recovery possible
 * @param standards those whose loss destroys nothing
 */
public record PropertyProtections(Map<String, SafeSide> sides, Set<String> backups, Set<String> standards) {
    /** The regions of a global table, each of which has a copy of the data. */
    public static final String REPLICAS = "Replicas.Region";

    private static final SafeSide ON = new SafeSide.Ranked(List.of("ACTIVE", "Enabled", "true"));

    private static final Map<String, SafeSide> PROTECTIONS = Map.of(
            "DeletionProtection",
            ON,
            "DeletionProtectionEnabled",
            ON,
            "Replicas.DeletionProtectionEnabled",
            new SafeSide.Only("true"),
            REPLICAS,
            new SafeSide.Same());

    private static final Map<String, SafeSide> BACKUPS = Map.of(
            "BackupRetentionPeriod", new SafeSide.Rising(1, false),
            "MessageRetentionPeriod", new SafeSide.Rising(1, false),
            "RetentionInDays", new SafeSide.Rising(1, true),
            "PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled", ON,
            "Replicas.PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled", new SafeSide.Only("true"),
            "VersioningConfiguration.Status", ON);

    /**
     * @param entry the catalog's entry for the type
     * @param mayStoreData whether the properties that protect any store apply
     * @param properties the top-level properties of the resource
     * @param entries looks up the catalog's other types
     */
    public static PropertyProtections of(
            TemplateType type,
            TypeFacts entry,
            boolean mayStoreData,
            Set<String> properties,
            Function<String, TypeFacts> entries) {
        Map<String, SafeSide> sides = new TreeMap<>();
        if (mayStoreData) {
            sides.putAll(PROTECTIONS);
            sides.putAll(BACKUPS);
        }
        Set<String> backups = new HashSet<>(BACKUPS.keySet());
        Set<String> standards = new HashSet<>();
        watched(type, entry, properties).forEach((property, protection) -> {
            int slash = protection.indexOf('/');
            TypeFacts source = slash < 0 ? entry : entries.apply(protection.substring(0, slash));
            String path = protection.substring(slash + 1);
            sides.putIfAbsent(
                    property, Objects.requireNonNull(source.protections().get(path), protection));
            if (source.traits().backups().contains(path)) {
                backups.add(property);
            } else if (source.traits().standards().contains(path)) {
                standards.add(property);
            }
        });
        return new PropertyProtections(sides, backups, standards);
    }

    /** Property → protection in the catalog. Most have the same name in another spelling. */
    private static Map<String, String> watched(TemplateType type, TypeFacts entry, Set<String> properties) {
        Map<String, String> watched = new TreeMap<>(type.watched());
        entry.protections()
                .forEach((path, side) -> properties.stream()
                        // Any new value would count for these, also a reference to a replaced resource.
                        .filter(name -> !(side instanceof SafeSide.Same)
                                && name.replace("_", "").equalsIgnoreCase(path.replace("_", "")))
                        .forEach(name -> watched.putIfAbsent(name, path)));
        return watched;
    }
}
