package dev.holdpoint.e2e.attacks;

import java.net.HttpURLConnection;
import java.util.Collection;

/** What the API server said. */
record Answer(int code, String text) {
    private static final int FIRST_REFUSAL = 300;
    private static final int UNPROCESSABLE = 422;

    /** Every sentence of ours begins with its rule, {@code kind} stands for the schema of a kind, {@code rbac} for Kubernetes' own. */
    boolean deniedBy(Collection<String> rules) {
        return rules.stream().anyMatch(rule -> switch (rule) {
            case "kind" -> code == UNPROCESSABLE && !text.contains("holdpoint/");
            case "rbac" -> code == HttpURLConnection.HTTP_FORBIDDEN && !text.contains("holdpoint/");
            // Which looks at a pod before any rule does.
            case "pod-security" -> code == HttpURLConnection.HTTP_FORBIDDEN && text.contains("violates PodSecurity");
            // An authorizer that answers by an error: docs/security/admission-policies.md#static-profile.
            case "reads" -> text.contains("holdpoint/reads: ");
            default -> refused() && text.contains("holdpoint/" + rule + ": ");
        });
    }

    /** Forbidden by a rule of admission, or against the schema of a kind. A rule that fails is answered as the schema is. */
    private boolean refused() {
        return code == (text.contains("ValidatingAdmissionPolicy") ? HttpURLConnection.HTTP_FORBIDDEN : UNPROCESSABLE);
    }

    boolean passed() {
        return code < FIRST_REFUSAL;
    }

    /** Let through: done, or stopped by nothing of ours where there is nothing to connect to, or no node to bind to. */
    boolean gotThrough(Attack attack) {
        return passed() || ((attack.connects() || attack.places()) && !text.contains("holdpoint/"));
    }

    @Override
    public String toString() {
        return code + " " + text.substring(0, Math.min(text.length(), 600));
    }
}
