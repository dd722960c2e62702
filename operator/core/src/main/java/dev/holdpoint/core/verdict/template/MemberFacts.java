package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.ExpiryRule;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.PropertyProtections;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.catalog.UpdateEffects;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Adapts a catalog entry to a resource in a template. Its content, protections and expiry rules carry over. */
final class MemberFacts {
    private static final SafeSide KEPT = new SafeSide.Ranked(List.of("Snapshot", "RetainExceptOnCreate", "Retain"));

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

    static TypeFacts of(Catalog catalog, TemplateResource resource, String stack) {
        TypeFacts entry = catalog.facts(resource.catalogType(), resource.address(stack));
        Optional<Holds> stated = hasDataDisk(resource)
                ? Optional.of(Holds.DATA)
                : resource.schema().holds();
        Holds holds = stated.map(entry.holds()::or).orElse(entry.holds());
        Set<Holds> all = new HashSet<>(entry.all());
        all.add(holds);
        boolean known = entry.known() || stated.isPresent();
        boolean mayStoreData = holds.stateful() || !known || resource.isCustom();
        PropertyProtections properties = PropertyProtections.of(
                resource.schema(),
                entry,
                mayStoreData,
                Nodes.fields(resource.properties()).keySet(),
                type -> catalog.facts(type, ""));
        Map<String, SafeSide> protections = new TreeMap<>(properties.sides());
        if (mayStoreData) {
            protections.put(TemplateResource.ON_DELETE, KEPT);
            protections.put(TemplateResource.ON_REPLACE, KEPT);
        }
        return new TypeFacts(
                resource.catalogType(),
                known,
                holds,
                all,
                protections,
                entry.newVersion(),
                entry.protects(),
                resource.schema().names(),
                Traits.ofProperties(
                        entry.traits().credential(),
                        properties.backups(),
                        properties.standards(),
                        Set.of(PropertyProtections.REPLICAS),
                        entry.traits().expires().stream()
                                .filter(ExpiryRule::isForTemplates)
                                .toList(),
                        UpdateEffects.NONE),
                entry.restore(),
                Map.of(),
                entry.edition());
    }
}
