package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Adapts a catalog entry to a resource in a template. The content carries over; facts about Terraform's attributes do not. */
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

    private static final Traits USUAL = traits(false);
    private static final Traits CREDENTIAL = traits(true);

    private MemberFacts() {}

    private static Traits traits(boolean credential) {
        return new Traits(
                Map.of(),
                List.of(),
                Map.of(),
                List.of(),
                credential,
                BACKUPS.keySet(),
                Set.of(),
                Set.of(REPLICAS),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                Set.of(),
                false,
                false);
    }

    static TypeFacts of(Catalog catalog, TemplateResource resource, String stack) {
        TypeFacts entry = catalog.facts(resource.catalogType(), resource.address(stack));
        Optional<Holds> stated = resource.schema().holds();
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
        return new TypeFacts(
                resource.catalogType(),
                known,
                holds,
                all,
                protections,
                entry.newVersion(),
                entry.protects(),
                resource.schema().names(),
                entry.traits().credential() ? CREDENTIAL : USUAL,
                entry.restore(),
                Map.of());
    }

    static boolean mayStoreData(TypeFacts facts) {
        return !facts.known() || facts.holds().stateful();
    }
}
