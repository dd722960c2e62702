package dev.holdpoint.admission.policy;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Labels that a namespace of ours may have: its own, and those that tools put on whatever they install. Rule N1 keeps all
 * others away, so that a webhook for namespaces with another label is for none of ours: no rule can look up what a namespace
 * is labelled with (docs/security/admission-policies.md).
 */
public final class NamespaceLabels {
    static final String NAME = "kubernetes.io/metadata.name";
    static final String PART_OF = "app.kubernetes.io/part-of";

    /** What {@code helm install --create-namespace} writes. */
    static final String HELMS_NAME = "name";

    /** Kubernetes and Helm, Argo CD, Flux, Rancher, kapp and Config Sync. As CEL and Java both read it. */
    private static final String KEYS = "^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io"
            + "|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$";

    private static final Pattern PATTERN = Pattern.compile(KEYS);

    private NamespaceLabels() {}

    /** Whether a namespace of ours may have a label with this key. */
    static boolean mayHave(String key) {
        return PATTERN.matcher(key).find();
    }

    /** The same as CEL, of an expression that gives the key. */
    static String asked(String key) {
        return key + ".matches('" + KEYS + "')";
    }

    /** By which of its labels a namespace of ours could be chosen although the rules take such a choice for another one's. */
    public static List<String> strange(Map<String, String> labels) {
        return labels.keySet().stream().filter(key -> !mayHave(key)).sorted().toList();
    }
}
