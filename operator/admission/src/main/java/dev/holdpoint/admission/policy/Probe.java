package dev.holdpoint.admission.policy;

/**
 * A dry-run request that a specific policy must deny. RBAC allows it for the sender, so a denial can come only from
 * admission.
 *
 * @param rule id as in {@link AdmissionPolicy#id()}
 * @param method POST, PATCH (a JSON merge patch) or DELETE
 * @param path without options; {@link #ANY} stands for the name of an object that is there
 * @param body JSON
 */
public record Probe(String rule, String method, String path, String body) {
    /** In a path. */
    public static final String ANY = "*";

    /**
     * Whether nobody but us has rules about such requests. Of several that deny the API server names one, so elsewhere a
     * denial by somebody else's says nothing about ours. A platform may still deny every deletion on a Friday.
     */
    public boolean isOursAlone() {
        return path.startsWith("/apis/holdpoint.dev/") || path.contains("/" + Cel.APPROVALS + "/");
    }
}
