package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The requests and limits of a run's containers. There is no CPU limit by default: a throttled engine keeps its lock for longer. */
final class RunResources {
    private static final String MEMORY = "memory";
    private static final String STORAGE = "ephemeral-storage";

    /** For the engine and its providers, unless the stack or the installation sets a limit. */
    private static final String ENGINE_LIMIT = "3Gi";

    /** The AWS provider alone was seen to take 644 MiB. */
    private static final String PROVIDER_MEMORY = "1024Mi";

    private static final String ENGINE_ALONE = "256Mi";
    private static final String SIDECAR_LIMIT = "1Gi";

    /** Its writes to memory volumes are charged to it: the tree, the plan and states. */
    private static final String APPLY_SIDECAR_LIMIT = "2Gi";

    /** The page cache of the packages that it writes is charged to it; if that is evicted, the engine waits for the disk. */
    private static final String DOWNLOADS_SIDECAR_LIMIT = "3Gi";

    /** For logs. Without a request, GKE Autopilot gives each container 1 GiB of the 10 that a pod may have. */
    private static final String LOG_STORAGE = "32Mi";

    private static final int ENGINE_STORAGE_MIB = 512;
    private static final int PACKAGES_STORAGE_MIB = 1536;
    private static final int GIT_STORAGE_MIB = 512;

    private final RunRequest order;
    private final RunPodSettings settings;
    private final RunVolumes volumes;

    RunResources(RunRequest order, RunPodSettings settings) {
        this.order = order;
        this.settings = settings;
        this.volumes = new RunVolumes(order);
    }

    /** For a container that starts the engine. It requests the storage of the pod's volumes too. */
    ResourceRequirements engine() {
        boolean providers =
                order.spec().providers != null && !order.spec().providers.isEmpty();
        int storage = ENGINE_STORAGE_MIB
                + (providers || volumes.hasDownloads() || volumes.hasTools() ? PACKAGES_STORAGE_MIB : 0)
                + (isApply() ? GIT_STORAGE_MIB : 0);
        ResourceRequirements all = merged(
                defaults("250m", providers ? PROVIDER_MEMORY : ENGINE_ALONE, storage + "Mi", ENGINE_LIMIT),
                settings.resources());
        Optional.ofNullable(order.spec().limits)
                .map(limits -> limits.engineMemoryMiB)
                .ifPresent(signed -> all.getLimits().put(MEMORY, new Quantity(signed + "Mi")));
        return finished(all);
    }

    ResourceRequirements sidecar() {
        String limit =
                isApply() ? APPLY_SIDECAR_LIMIT : volumes.hasDownloads() ? DOWNLOADS_SIDECAR_LIMIT : SIDECAR_LIMIT;
        return finished(merged(defaults("100m", "160Mi", LOG_STORAGE, limit), settings.sidecarResources()));
    }

    /** For a container that only copies files. */
    ResourceRequirements copier() {
        return finished(defaults("50m", "32Mi", LOG_STORAGE, "256Mi"));
    }

    private boolean isApply() {
        return order.kind() == RunKind.APPLY;
    }

    private static ResourceRequirements defaults(String cpu, String memory, String storage, String memoryLimit) {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity(cpu))
                .addToRequests(MEMORY, new Quantity(memory))
                .addToRequests(STORAGE, new Quantity(storage))
                .addToLimits(MEMORY, new Quantity(memoryLimit))
                .build();
    }

    /** An installed request raises a default limit, as the chart's {@code _numbers.tpl} does for the Deployments. */
    private static ResourceRequirements merged(ResourceRequirements defaults, ResourceRequirements installed) {
        Map<String, Quantity> limits = new TreeMap<>(defaults.getLimits());
        limits.replaceAll(
                (name, limit) -> Optional.ofNullable(installed.getRequests().get(name))
                        .filter(asked -> asked.compareTo(limit) > 0)
                        .orElse(limit));
        return new ResourceRequirementsBuilder(defaults)
                .addToRequests(installed.getRequests())
                .addToLimits(limits)
                .addToLimits(installed.getLimits())
                .build();
    }

    private ResourceRequirements finished(ResourceRequirements all) {
        Map<String, Quantity> requests = new TreeMap<>(all.getRequests());
        // The API server refuses a request above its limit.
        all.getLimits()
                .forEach((name, limit) ->
                        requests.computeIfPresent(name, (same, asked) -> asked.compareTo(limit) > 0 ? limit : asked));
        // Under memory pressure the kubelet first evicts pods that use more than they request, and a killed apply
        // orphans
        // resources.
        if (isApply()) {
            requests.put(MEMORY, all.getLimits().get(MEMORY));
        }
        // A node without storage accounting, such as a rootless one, fits no pod that requests any.
        Quantity storage = settings.resources().getRequests().get(STORAGE);
        if (storage != null && storage.getNumericalAmount().signum() == 0) {
            requests.remove(STORAGE);
        }
        all.setRequests(requests);
        return all;
    }
}
