package dev.holdpoint.devtools.node;

import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The downward API. */
final class PodFields {
    static final String ADDRESS = "127.0.0.1";
    private static final Pattern ENTRY = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)'\\]");

    private PodFields() {}

    static String value(Pod pod, ObjectFieldSelector field) {
        if (field == null) {
            throw new IllegalStateException("the process node resolves only references to a pod's fields");
        }
        ObjectMeta metadata = pod.getMetadata();
        Matcher entry = ENTRY.matcher(field.getFieldPath());
        if (entry.matches()) {
            return (entry.group(1).equals("labels") ? metadata.getLabels() : metadata.getAnnotations())
                    .getOrDefault(entry.group(2), "");
        }
        return switch (field.getFieldPath()) {
            case "metadata.name" -> metadata.getName();
            case "metadata.namespace" -> metadata.getNamespace();
            case "metadata.uid" -> metadata.getUid();
            case "status.podIP" -> ADDRESS;
            default -> throw new IllegalStateException("the process node has no value for " + field.getFieldPath());
        };
    }
}
