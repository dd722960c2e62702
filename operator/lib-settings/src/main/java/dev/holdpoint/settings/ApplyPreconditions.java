package dev.holdpoint.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.SignedRelease;
import dev.holdpoint.ports.AdmissionHealth;
import java.util.List;
import java.util.Optional;

/**
 * The installation-wide conditions for an apply: the admission policies must be in force, and they and the image must
 * belong to a release that people signed for.
 *
 * @param trouble what is wrong with the admission policies
 * @param installed the installed release, if known
 */
public record ApplyPreconditions(Optional<String> trouble, Optional<AdmissionHealth.Installed> installed) {
    /** @throws dev.holdpoint.ports.Unavailable if it cannot be known now */
    public static ApplyPreconditions seen(AdmissionHealth admissionHealth) {
        return new ApplyPreconditions(admissionHealth.trouble(), admissionHealth.installed());
    }

    /**
     * Why nothing may be applied.
     *
     * @param policies of the stack, in force
     */
    public Optional<String> problem(List<ChangePolicy> policies) {
        return trouble.or(() -> policies.stream()
                .filter(policy -> policy.getSpec().releases != null)
                .filter(policy -> policy.getSpec().releases.stream().noneMatch(this::isInstalled))
                .findFirst()
                .map(policy -> "ChangePolicy " + policy.getMetadata().getName() + " is signed for other releases than "
                        + installed
                                .map(it -> "the installed one (image " + it.image() + ", rules " + it.rules() + ")")
                                .orElse("one that the canary has not named yet")
                        + "; docs/security/release-pinning.md says how to sign for it"));
    }

    private boolean isInstalled(SignedRelease signed) {
        return installed.equals(Optional.of(new AdmissionHealth.Installed(signed.image, signed.rules)));
    }
}
