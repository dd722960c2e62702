package dev.holdpoint.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.SignedRelease;
import dev.holdpoint.ports.AdmissionHealth;
import java.util.List;
import java.util.Optional;

/**
 * What an apply rests on besides its own settings: that the API server's rules are in force, and that they and the programs
 * are a release that people signed for.
 *
 * @param trouble with the rules, in words
 * @param installed the release, where it is known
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
                        + "; docs/releases.md says how to sign for it"));
    }

    private boolean isInstalled(SignedRelease signed) {
        return installed.equals(Optional.of(new AdmissionHealth.Installed(signed.image, signed.rules)));
    }
}
