package dev.holdpoint.cli.follow;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.InventoryResource;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.StackInventory;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.TextTable;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stack's inventory and drift: the JSON of {@code resources}, and of its MCP tool.
 *
 * @param total the resources in the state, whatever the filter
 * @param drift null if the stack was never checked
 */
public record ResourceListing(
        String format,
        String stack,
        Integer total,
        List<ListedResource> resources,
        List<String> outputs,
        LastDrift drift,
        List<String> notes) {
    /** The id and the name are null where they may be secrets. */
    public record ListedResource(String address, String type, String id, String name, boolean guarded) {}

    /** After a failed check, the resources are those of the last one that succeeded. */
    public record LastDrift(String result, String checkedAt, Integer total, List<DriftedAddress> resources) {}

    /** A resource that an apply would change, with that action. */
    public record DriftedAddress(String address, String cause, String action) {}

    static ResourceListing read(KubernetesClient client, String given, String filter, int most) {
        InfrastructureStack stack = stack(client, given);
        String name = stack.getMetadata().getName();
        InventorySpec inventory = inventory(client, stack);
        List<InventoryResource> all = Objects.requireNonNullElse(inventory.resources, List.of());
        int total = Objects.requireNonNullElse(inventory.total, 0);
        String wanted = Objects.requireNonNullElse(filter, "").toLowerCase(Locale.ROOT);
        List<ListedResource> found = all.stream()
                .filter(it -> Stream.of(it.address, it.id, it.name)
                        .anyMatch(text ->
                                text != null && text.toLowerCase(Locale.ROOT).contains(wanted)))
                .map(it -> new ListedResource(it.address, it.type, it.id, it.name, Boolean.TRUE.equals(it.guarded)))
                .toList();
        List<String> notes = Stream.of(
                        inventory.message,
                        all.size() < total
                                ? "The inventory has only the first " + all.size() + " of " + total + " resources."
                                : null,
                        found.size() > most
                                ? most + " of " + found.size() + " resources are shown. Give a filter for the others."
                                : null)
                .filter(Objects::nonNull)
                .toList();
        return new ResourceListing(
                "holdpoint.dev/resources/v1",
                name,
                total,
                found.stream().limit(most).toList(),
                Objects.requireNonNullElse(inventory.outputs, List.of()),
                Optional.ofNullable(stack.getStatus())
                        .map(it -> it.drift)
                        .filter(it -> it.result != null)
                        .map(ResourceListing::lastDrift)
                        .orElse(null),
                notes);
    }

    private static InfrastructureStack stack(KubernetesClient client, String name) {
        List<InfrastructureStack> all = ClusterObjects.all(client, InfrastructureStack.class);
        return all.stream()
                .filter(it -> name == null
                        ? all.size() == 1
                        : it.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.badInput(
                        all.isEmpty()
                                ? "the cluster has no stacks"
                                : (name == null ? "" : "there is no stack " + Sentences.visible(name) + "; ")
                                        + "name one of these stacks: "
                                        + all.stream()
                                                .map(it -> it.getMetadata().getName())
                                                .collect(Collectors.joining(", "))));
    }

    private static InventorySpec inventory(KubernetesClient client, InfrastructureStack stack) {
        String name = stack.getMetadata().getName();
        if (!Boolean.TRUE.equals(stack.getSpec().publishInventory)) {
            throw new Stalled("the stack " + name
                    + " does not publish its resources; sign `publishInventory: true` in its settings");
        }
        return ClusterObjects.find(client, StackInventory.class, name)
                .orElseThrow(() -> new Unavailable("the operator has not listed the resources of " + name
                        + " yet; it does once the stack's settings are in force"))
                .getSpec();
    }

    private static LastDrift lastDrift(DriftStatus drift) {
        Optional<DriftReport> report = Optional.ofNullable(drift.report);
        return new LastDrift(
                drift.result.name(),
                drift.checkedAt,
                report.map(it -> it.total).orElse(null),
                report.map(it -> it.resources).orElse(List.of()).stream()
                        .map(it -> new DriftedAddress(it.address, it.cause.name(), it.action))
                        .toList());
    }

    List<String> lines() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("ADDRESS", "GUARDED", "NAME", "ID")));
        resources.forEach(it -> rows.add(Stream.of(it.address(), it.guarded() ? "yes" : "no", it.name(), it.id())
                .map(cell -> Objects.requireNonNullElse(cell, "-"))
                .toList()));
        List<String> lines = new ArrayList<>(
                resources.isEmpty()
                        ? List.of(total == 0 ? "No resources." : "No resource matches.")
                        : TextTable.lines(rows));
        lines.add("Outputs: " + (outputs.isEmpty() ? "none" : String.join(", ", outputs)));
        lines.add("Drift: " + (drift == null ? "not checked" : drift.result() + " at " + drift.checkedAt()));
        if (drift != null) {
            drift.resources()
                    .forEach(it -> lines.add(
                            "  " + it.address() + ": " + it.cause() + "; an apply would " + it.action() + " it"));
        }
        lines.addAll(notes);
        return lines.stream().map(Sentences::visible).toList();
    }
}
