package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.ExpiryRule;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Adapts a catalog entry to a resource in a template. Its content, protections and expiry rules carry over. */
final class MemberFacts {
    private static final SafeSide ON = new SafeSide.Ranked(List.of("ACTIVE", "Enabled", "true"));
    private static final SafeSide KEPT = new SafeSide.Ranked(List.of("Snapshot", "RetainExceptOnCreate", "Retain"));

    private static final Map<String, SafeSide> PROTECTIONS = Map.of(
            TemplateResource.ON_DELETE,
            KEPT,
            TemplateResource.ON_REPLACE,
            KEPT,
            "DeletionProtection",
            ON,
            "DeletionProtectionEnabled",
            ON,
            "Replicas.DeletionProtectionEnabled",
            new SafeSide.Only("true"));

    private static final Map<String, SafeSide> BACKUPS = Map.of(
            "BackupRetentionPeriod", new SafeSide.Rising(1, false),
            "MessageRetentionPeriod", new SafeSide.Rising(1, false),
            "RetentionInDays", new SafeSide.Rising(1, true),
            "PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled", ON,
            "Replicas.PointInTimeRecoverySpecification.PointInTimeRecoveryEnabled", new SafeSide.Only("true"),
            "VersioningConfiguration.Status", ON);

    private static final String REPLICAS = "Replicas.Region";

    private static final Set<String> ROOT_DEVICES = Set.of("/dev/xvda", "/dev/sda", "/dev/sda1");
    static final String DISKS = "BlockDeviceMappings";

    private MemberFacts() {}

    /** Whether it is an instance with a second disk that is deleted with it. */
    static boolean hasDataDisk(TemplateResource resource) {
        return resource.type().equals("AWS::EC2::Instance")
                && Nodes.all(Nodes.get(resource.properties(), DISKS)).stream()
                        .anyMatch(disk -> !Nodes.get(disk, "Ebs").isEmpty()
                                && !ROOT_DEVICES.contains(Nodes.text(disk, "DeviceName"))
                                && !Nodes.same(Nodes.part(disk, "Ebs.DeleteOnTermination"), Nodes.FALSE));
    }

    /** Property → protection in the catalog. Most have the same name in another spelling. */
    private static Map<String, String> watched(TypeFacts entry, TemplateResource resource) {
        Map<String, String> watched = new TreeMap<>(resource.schema().watched());
        entry.protections()
                .forEach((path, side) -> Nodes.fields(resource.properties()).keySet().stream()
                        // Any new value would count for these, also a reference to a replaced resource.
                        .filter(name ->
                                !(side instanceof SafeSide.Same) && name.equalsIgnoreCase(path.replace("_", "")))
                        .forEach(name -> watched.putIfAbsent(name, path)));
        return watched;
    }

    static TypeFacts of(Catalog catalog, TemplateResource resource, String stack) {
        TypeFacts entry = catalog.facts(resource.catalogType(), resource.address(stack));
        Optional<Holds> stated = hasDataDisk(resource)
                ? Optional.of(Holds.DATA)
                : resource.schema().holds();
        Holds holds = stated.map(entry.holds()::or).orElse(entry.holds());
        Set<Holds> all = new HashSet<>(entry.all());
        all.add(holds);
        boolean known = entry.known() || stated.isPresent();
        Map<String, SafeSide> protections = new TreeMap<>();
        if (holds.stateful() || !known || resource.isCustom()) {
            protections.putAll(PROTECTIONS);
            protections.putAll(BACKUPS);
            protections.put(REPLICAS, new SafeSide.Same());
        }
        Set<String> backups = new HashSet<>(BACKUPS.keySet());
        Set<String> standards = new HashSet<>();
        watched(entry, resource).forEach((property, protection) -> {
            int slash = protection.indexOf('/');
            TypeFacts source = slash < 0 ? entry : catalog.facts(protection.substring(0, slash), "");
            String path = protection.substring(slash + 1);
            protections.putIfAbsent(
                    property, Objects.requireNonNull(source.protections().get(path), protection));
            if (source.traits().backups().contains(path)) {
                backups.add(property);
            } else if (source.traits().standards().contains(path)) {
                standards.add(property);
            }
        });
        return new TypeFacts(
                resource.catalogType(),
                known,
                holds,
                all,
                protections,
                entry.newVersion(),
                entry.protects(),
                resource.schema().names(),
                new Traits(
                        Map.of(),
                        List.of(),
                        Map.of(),
                        List.of(),
                        entry.traits().credential(),
                        backups,
                        standards,
                        Set.of(REPLICAS),
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        Set.of(),
                        false,
                        false,
                        entry.traits().expires().stream()
                                .filter(ExpiryRule::isForTemplates)
                                .toList(),
                        Optional.empty()),
                entry.restore(),
                Map.of());
    }
}
