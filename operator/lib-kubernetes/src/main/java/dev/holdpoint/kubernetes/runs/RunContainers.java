package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.RunVariables;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.ArrayList;
import java.util.List;

/** The containers of a run pod. */
final class RunContainers {
    private static final String PROVIDER = "provider-";

    private final RunRequest order;
    private final Installation installation;
    private final RunVolumes volumes;
    private final RunResources resources;

    RunContainers(RunRequest order, Installation installation) {
        this.order = order;
        this.installation = installation;
        this.volumes = new RunVolumes(order);
        this.resources = new RunResources(order, RunPodSettings.of(installation));
    }

    /** In the order in which they start. */
    List<Container> init() {
        List<Container> all = new ArrayList<>();
        // First, because it starts while the others copy.
        all.add(sidecar());
        if (order.kind() == RunKind.APPLY && volumes.hasEngineImage()) {
            all.add(engine());
        }
        List<ProviderSpec> providers = volumes.providerImages();
        for (int i = 0; i < providers.size(); i++) {
            all.add(provider(i, providers.get(i)));
        }
        if (volumes.hasTools()) {
            all.add(tools());
        }
        if (order.kind() == RunKind.APPLY) {
            all.add(engineUser(RunPaths.RENDER_CONTAINER, "render"));
        }
        return all;
    }

    /**
     * The wrapper, and beside it what brings the engine. Only an apply pod has a container that must have come to its
     * end before the wrapper; nobody waits for its seconds.
     */
    List<Container> main() {
        Container wrapper = engineUser(RunPaths.WRAPPER_CONTAINER, "wrapper");
        return order.kind() == RunKind.APPLY || !volumes.hasEngineImage()
                ? List.of(wrapper)
                : List.of(wrapper, engine());
    }

    /** Names of the containers with foreign images. */
    static List<String> bringers(RunRequest order) {
        RunVolumes volumes = new RunVolumes(order);
        List<ProviderSpec> providers = volumes.providerImages();
        List<String> names = new ArrayList<>(List.of(RunPaths.ENGINE_CONTAINER));
        for (int i = 0; i < providers.size(); i++) {
            names.add(PROVIDER + i);
        }
        if (volumes.hasTools()) {
            names.add(RunPaths.TOOLS_CONTAINER);
        }
        return names;
    }

    private Container tools() {
        return bringer(
                RunPaths.TOOLS_CONTAINER,
                order.spec().tools.image,
                List.of("/bin/cp", "-R", RunPaths.TOOLS + "/.", RunPaths.TOOLS + "-volume/"),
                RunVolumes.toolsTarget());
    }

    private Container engine() {
        String program = order.spec().engine.name == EngineName.OpenTofu ? "tofu" : "terraform";
        return bringer(
                RunPaths.ENGINE_CONTAINER,
                order.spec().engine.image,
                RunPaths.copyEngine(program),
                RunVolumes.engineTarget());
    }

    private Container provider(int index, ProviderSpec provider) {
        if (provider.image == null) {
            throw new Stalled(
                    "stack " + order.stack() + " names the provider " + provider.source
                            + " without an image that holds its mirror; add `image`, or `providerDownloads` to the stack, and sign the stack again");
        }
        return bringer(
                PROVIDER + index,
                provider.image,
                List.of("/bin/cp", "-R", RunPaths.PROVIDERS + "/.", RunPaths.PROVIDERS + "-volume/"),
                RunVolumes.providerTarget());
    }

    /** A foreign image that copies files: no token, no environment, no Secret; what it brings is compared before use. */
    private Container bringer(
            String name, String image, List<String> command, io.fabric8.kubernetes.api.model.VolumeMount target) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(image)
                .withImagePullPolicy(installation.pullPolicy().word())
                .withCommand(command)
                .withResources(resources.copier())
                .withSecurityContext(restricted())
                .withVolumeMounts(target)
                .build();
    }

    private Container sidecar() {
        return ours(RunPaths.COMPANION_CONTAINER, "companion")
                .withRestartPolicy("Always")
                .withEnv(companionEnvironment())
                .withResources(resources.sidecar())
                .withVolumeMounts(volumes.sidecar())
                .build();
    }

    private Container engineUser(String name, String as) {
        return ours(name, as)
                .withEnv(
                        name.equals(RunPaths.WRAPPER_CONTAINER) && order.kind() != RunKind.RENDER
                                ? outbound()
                                : List.of())
                .withResources(resources.engine())
                .withVolumeMounts(volumes.engineUser(name))
                .build();
    }

    /** Only for containers that connect beyond the role that started the run. */
    private List<EnvVar> outbound() {
        return installation.outbound().environment().entrySet().stream()
                .map(variable -> new EnvVar(variable.getKey(), variable.getValue(), null))
                .toList();
    }

    private ContainerBuilder ours(String name, String as) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(installation.image())
                .withImagePullPolicy(installation.pullPolicy().word())
                .withArgs(RunPaths.arguments(order.kind(), as))
                .withSecurityContext(restricted());
    }

    /** All by reference to the pod itself: the words of the Job are the same for every run of a kind. */
    private List<EnvVar> companionEnvironment() {
        List<EnvVar> all = new ArrayList<>();
        all.add(annotation(RunPaths.DESK, RunLabels.DESK));
        all.add(annotation(RunPaths.DESK_PIN, RunLabels.DESK_PIN));
        all.add(field(RunPaths.POD_UID, "metadata.uid"));
        all.add(field(RunPaths.POD_NAME, "metadata.name"));
        all.add(field(RunPaths.POD_NAMESPACE, "metadata.namespace"));
        if (order.kind() == RunKind.APPLY) {
            all.add(annotation(RunLabels.CHANGE_ENV, RunLabels.CHANGE));
            all.add(label(RunLabels.CHANGE_UID_ENV, RunLabels.CHANGE_UID));
            all.add(label(RunLabels.ROUND_ENV, RunLabels.ROUND));
            all.add(label(RunLabels.STACK_ENV, RunLabels.STACK));
            all.add(annotation(RunLabels.ORDER_ENV, RunLabels.ORDER));
            all.add(annotation(RunLabels.PLAN_DIGEST_ENV, RunLabels.PLAN_DIGEST));
            all.add(new EnvVar(Installation.ROSTER_PIN, installation.rosterPin(), null));
            all.add(new EnvVar(Installation.STATES_KEY, installation.statesKey(), null));
            all.addAll(outbound());
        } else if (volumes.hasDownloads()) {
            all.add(label(RunLabels.STACK_ENV, RunLabels.STACK));
        }
        if (volumes.hasTools()) {
            all.add(annotation(RunVariables.TOOLS, RunLabels.TOOLS));
        }
        return all;
    }

    private static EnvVar annotation(String name, String annotation) {
        return field(name, "metadata.annotations['" + annotation + "']");
    }

    private static EnvVar label(String name, String label) {
        return field(name, "metadata.labels['" + label + "']");
    }

    private static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", path)
                .endValueFrom()
                .build();
    }

    private static SecurityContext restricted() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }
}
