package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.ProcessImages;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The process that replaces a container: Holdpoint's JVM, or a {@code cp} out of an image. It inherits no variable
 * of the node.
 *
 * @param port the first of the pod's ports
 */
record ContainerCommand(
        Pod pod, Container container, ProcessImages.Image image, PodFolder folder, int port, URL apiServer) {
    private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    /** In a container, a JVM takes this part of the memory limit as its heap. */
    private static final int HEAP_DIVISOR = 4;

    /** The process starts a session, by which all its descendants are found. */
    ProcessBuilder builder() throws IOException {
        List<String> words = new ArrayList<>(List.of("setsid"));
        Map<String, String> environment = environment();
        if (container.getCommand().isEmpty() && !image.entrypoint().isEmpty()) {
            folder.link(image.root());
            words.addAll(jvm(environment.containsKey("JDK_JAVA_OPTIONS")));
        } else if (container.getCommand().indexOf("/bin/cp") == 0) {
            words.addAll(copy());
        } else {
            throw new IllegalStateException("the process node runs only Holdpoint and /bin/cp");
        }
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(folder.root().toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    private List<String> jvm(boolean hasOwnHeap) {
        List<String> words = new ArrayList<>(List.of(
                image.entrypoint().getFirst(),
                "-Djava.io.tmpdir=" + temporary(),
                "-Duser.home=" + temporary(),
                "-Dkubernetes.auth.tryKubeConfig=false",
                "-Dkubernetes.auth.serviceAccount.token=" + resolve(ACCOUNT + "/token"),
                "-Dkubernetes.certs.ca.file=" + resolve(ACCOUNT + "/ca.crt"),
                "-Dkubenamespace=" + resolve(ACCOUNT + "/namespace")));
        Quantity limit = container.getResources().getLimits().get("memory");
        if (!hasOwnHeap && limit != null) {
            words.addAll(List.of("-Xms32m", "-Xmx" + limit.getNumericalAmount().longValue() / HEAP_DIVISOR));
        }
        image.entrypoint().stream().skip(1).forEach(words::add);
        words.addAll(List.of(folder.root().toString(), Integer.toString(port)));
        words.addAll(container.getArgs());
        return words;
    }

    /** An image's files are links, so {@code cp} must follow them. */
    private List<String> copy() {
        return Stream.concat(
                        Stream.of("cp", "-L"),
                        container.getCommand().stream()
                                .skip(1)
                                .map(word -> word.startsWith("/") ? resolve(word) : word))
                .toList();
    }

    private Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(Map.of(
                "PATH", System.getenv("PATH"),
                "HOME", temporary(),
                "TMPDIR", temporary(),
                "LANG", "C.UTF-8",
                "HOSTNAME", pod.getMetadata().getName(),
                "KUBERNETES_SERVICE_HOST", apiServer.getHost(),
                "KUBERNETES_SERVICE_PORT", Integer.toString(apiServer.getPort()),
                "GIT_CONFIG_NOSYSTEM", "1",
                "AWS_EC2_METADATA_DISABLED", "true"));
        for (EnvVar variable : container.getEnv()) {
            String value = variable.getValueFrom() == null
                    ? Objects.requireNonNullElse(variable.getValue(), "")
                    : PodFields.value(pod, variable.getValueFrom().getFieldRef());
            variables.put(
                    variable.getName(),
                    folder.resolve(container, value).map(Path::toString).orElse(value));
        }
        return variables;
    }

    private String temporary() {
        return folder.resolve(container, "/tmp").orElse(folder.root()).toString();
    }

    private String resolve(String path) {
        return folder.resolve(container, path).map(Path::toString).orElse(image.root() + path);
    }
}
