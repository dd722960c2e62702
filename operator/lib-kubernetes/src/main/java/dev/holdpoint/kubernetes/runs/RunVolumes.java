package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.StackPrograms;
import dev.holdpoint.review.scan.NewProviders;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The volumes and mounts of a run pod. Only the sidecar mounts tokens, and no container mounts a Secret. */
final class RunVolumes {
    private static final String ENGINE = "engine";
    private static final String ENGINE_SIZE = "512Mi";
    private static final String PROVIDERS = "providers";
    private static final String DOWNLOADS = "provider-downloads";
    private static final String TOOLS = "tools";
    private static final String WORK = "work";
    private static final String COMPANION = "companion";
    private static final String TOKEN = "handover-token";
    private static final String API_TOKEN = "api-token";
    private static final String CLOUD_TOKEN = "cloud-token";
    private static final String GIT_OBJECTS = "git-objects";

    /** Where the Kubernetes client looks for its token, by convention of every cluster. */
    private static final String API_FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount";

    /** The kubelet renews tokens at 80 % of their life; for the API server and our desks a deleted pod's dies at once. */
    private static final long TOKEN_SECONDS = 3600;

    /** The kubelet also renews a token that is a day old. */
    private static final long RENEWED_AFTER_SECONDS = 86_400;

    /** The kubelet renews a token at the pod's next sync, which comes about once a minute. */
    private static final long RENEWAL_DELAY_SECONDS = 120;

    /** Read by owner and group: the pod's group is the containers' own. */
    private static final int TOKEN_MODE = 0440;

    private final RunRequest order;

    RunVolumes(RunRequest order) {
        this.order = order;
    }

    List<Volume> all() {
        List<Volume> all = new ArrayList<>();
        if (hasEngineImage()) {
            all.add(disk(ENGINE, ENGINE_SIZE));
        }
        all.add(disk(own(RunPaths.WRAPPER_CONTAINER), ENGINE_SIZE));
        if (hasProviderImages()) {
            all.add(disk(PROVIDERS, "4Gi"));
        }
        if (hasDownloads()) {
            all.add(disk(DOWNLOADS, "8Gi"));
        }
        if (hasTools()) {
            all.add(disk(TOOLS, "4Gi"));
        }
        all.add(memory(WORK, "1Gi"));
        all.add(memory(COMPANION, "256Mi"));
        all.add(memory(scratch(RunPaths.COMPANION_CONTAINER), "64Mi"));
        all.add(memory(scratch(RunPaths.WRAPPER_CONTAINER), "64Mi"));
        if (order.kind() == RunKind.APPLY) {
            all.add(disk(own(RunPaths.RENDER_CONTAINER), ENGINE_SIZE));
            all.add(memory(scratch(RunPaths.RENDER_CONTAINER), "64Mi"));
        }
        all.add(handoverToken());
        cloudAudience().ifPresent(audience -> all.add(cloudToken(audience)));
        if (order.kind() == RunKind.APPLY) {
            all.add(apiToken());
            all.add(disk(GIT_OBJECTS, RunPaths.GIT_OBJECTS_MIB + "Mi"));
        }
        return all;
    }

    /** The init containers that bring files get the volume they fill, and nothing else. */
    static VolumeMount engineTarget() {
        return mount(ENGINE, RunPaths.ENGINE_TARGET, false);
    }

    static VolumeMount providerTarget() {
        return mount(PROVIDERS, RunPaths.PROVIDERS + "-volume", false);
    }

    static VolumeMount toolsTarget() {
        return mount(TOOLS, RunPaths.TOOLS + "-volume", false);
    }

    List<VolumeMount> sidecar() {
        List<VolumeMount> mounts = new ArrayList<>();
        mounts.add(mount(WORK, RunPaths.WORK, false));
        mounts.add(mount(COMPANION, RunPaths.COMPANION, false));
        mounts.add(mount(scratch(RunPaths.COMPANION_CONTAINER), "/tmp", false));
        mounts.add(mount(TOKEN, RunPaths.TOKEN_FOLDER, true));
        if (hasDownloads()) {
            mounts.add(mount(DOWNLOADS, RunPaths.DOWNLOADS, false));
        }
        if (order.kind() == RunKind.APPLY) {
            mounts.add(mount(API_TOKEN, API_FOLDER, true));
            mounts.add(mount(GIT_OBJECTS, RunPaths.GIT_OBJECTS, false));
        }
        return mounts;
    }

    /** For a container that starts the engine. */
    List<VolumeMount> engineUser(String container) {
        List<VolumeMount> mounts = new ArrayList<>();
        if (hasEngineImage()) {
            mounts.add(mount(ENGINE, RunPaths.ENGINE, true));
        }
        mounts.add(mount(own(container), RunPaths.OWN_ENGINE, false));
        if (hasProviderImages()) {
            mounts.add(mount(PROVIDERS, RunPaths.PROVIDERS, true));
        }
        if (hasDownloads()) {
            mounts.add(mount(DOWNLOADS, RunPaths.DOWNLOADS, true));
        }
        mounts.add(mount(WORK, RunPaths.WORK, false));
        mounts.add(mount(scratch(container), "/tmp", false));
        if (container.equals(RunPaths.WRAPPER_CONTAINER) && hasTools()) {
            mounts.add(mount(TOOLS, RunPaths.TOOLS, true));
        }
        if (container.equals(RunPaths.WRAPPER_CONTAINER) && cloudAudience().isPresent()) {
            mounts.add(mount(CLOUD_TOKEN, RunPaths.CLOUD_FOLDER, true));
        }
        return mounts;
    }

    boolean hasEngineImage() {
        return order.spec().engine.image != null;
    }

    /** Rendering starts no tool. */
    boolean hasTools() {
        return order.spec().tools != null && order.kind() != RunKind.RENDER;
    }

    boolean hasDownloads() {
        return !StackPrograms.versions(order.spec()).isEmpty()
                || EngineUpgrade.isAllowed(order.spec())
                || NewProviders.areAsked(order.spec())
                || providers().size() > providerImages().size();
    }

    /** The providers that are not downloaded. */
    List<ProviderSpec> providerImages() {
        return providers().stream()
                .filter(provider -> provider.image != null || order.spec().providerDownloads == null)
                .toList();
    }

    private boolean hasProviderImages() {
        return !providerImages().isEmpty();
    }

    private List<ProviderSpec> providers() {
        return Objects.requireNonNullElse(order.spec().providers, List.of());
    }

    /** Of one container: nobody changes what it has hashed. */
    private static String own(String container) {
        return "own-" + container;
    }

    /** Not shared between containers: what one leaves in it, the other never reads. */
    private static String scratch(String container) {
        return "tmp-" + container;
    }

    private static Volume handoverToken() {
        return new VolumeBuilder()
                .withName(TOKEN)
                .withNewProjected()
                .withDefaultMode(TOKEN_MODE)
                .addNewSource()
                .withNewServiceAccountToken()
                .withAudience(RunPaths.AUDIENCE)
                .withExpirationSeconds(TOKEN_SECONDS)
                .withPath("token")
                .endServiceAccountToken()
                .endSource()
                .endProjected()
                .build();
    }

    /** Rendering reaches no cloud. */
    private Optional<String> cloudAudience() {
        return CloudEnvironment.audience(order.stack(), order.kind(), order.spec());
    }

    private static Volume cloudToken(String audience) {
        return new VolumeBuilder()
                .withName(CLOUD_TOKEN)
                .withNewProjected()
                .withDefaultMode(TOKEN_MODE)
                .addNewSource()
                .withNewServiceAccountToken()
                .withAudience(audience)
                .withExpirationSeconds(RunLabels.CLOUD_TOKEN_SECONDS)
                .withPath("token")
                .endServiceAccountToken()
                .endSource()
                .endProjected()
                .build();
    }

    /** The kubelet renews no token of a terminating pod, so the remainder of the oldest token must cover the grace period. */
    private long apiTokenSeconds() {
        long needed = RunJob.grace(order) + RENEWAL_DELAY_SECONDS;
        return Math.max(TOKEN_SECONDS, Math.min(5 * needed, RENEWED_AFTER_SECONDS + needed));
    }

    private Volume apiToken() {
        return new VolumeBuilder()
                .withName(API_TOKEN)
                .withNewProjected()
                .withDefaultMode(TOKEN_MODE)
                .addNewSource()
                .withNewServiceAccountToken()
                .withExpirationSeconds(apiTokenSeconds())
                .withPath("token")
                .endServiceAccountToken()
                .endSource()
                .addNewSource()
                .withNewConfigMap()
                .withName("kube-root-ca.crt")
                .addNewItem()
                .withKey("ca.crt")
                .withPath("ca.crt")
                .endItem()
                .endConfigMap()
                .endSource()
                .addNewSource()
                .withNewDownwardAPI()
                .addNewItem()
                .withPath("namespace")
                .withNewFieldRef("v1", "metadata.namespace")
                .endItem()
                .endDownwardAPI()
                .endSource()
                .endProjected()
                .build();
    }

    private static Volume memory(String name, String limit) {
        return new VolumeBuilder()
                .withName(name)
                .withNewEmptyDir()
                .withMedium("Memory")
                .withSizeLimit(new Quantity(limit))
                .endEmptyDir()
                .build();
    }

    private static Volume disk(String name, String limit) {
        return new VolumeBuilder()
                .withName(name)
                .withNewEmptyDir()
                .withSizeLimit(new Quantity(limit))
                .endEmptyDir()
                .build();
    }

    private static VolumeMount mount(String name, String path, boolean readOnly) {
        return new VolumeMountBuilder()
                .withName(name)
                .withMountPath(path)
                .withReadOnly(readOnly ? true : null)
                .build();
    }
}
