package dev.holdpoint.providercache;

import dev.holdpoint.core.plan.ProgramLock.Program;
import java.util.List;

/**
 * Where a program is published, and who signs it.
 *
 * @param fingerprint of the publisher's primary key, which makes the places of that key untrusted
 * @param keyUrls serve that key, as text or in a registry's answer; a relative one is in the release's folder
 */
public record ReleaseSite(String url, String fingerprint, List<String> keyUrls) {
    /** Both registries list their owner's release key for the providers under {@code hashicorp}. */
    private static final String IN_REGISTRY = "/v1/providers/hashicorp/null/3.2.3/download/linux/amd64";

    /** Each key has a place on a host that {@code init} and {@code adopt} allow. */
    public static ReleaseSite of(Program program) {
        return switch (program) {
            // The fingerprint is that of the key in hashicorp/terraform, internal/releaseauth/signature.go.
            case TERRAFORM ->
                new ReleaseSite(
                        "https://releases.hashicorp.com",
                        "C874011F0AB405110D02105534365D9472D7468F",
                        List.of(
                                "https://www.hashicorp.com/.well-known/pgp-key.txt",
                                "https://registry.terraform.io" + IN_REGISTRY,
                                "https://raw.githubusercontent.com/hashicorp/hc-install/e1c44a506777b7bc9b11a15ec82f06f1964e9be5/internal/pubkey/pubkey.go"));
            // The fingerprint is in opentofu/get.opentofu.org, static/install-opentofu.sh.
            case TOFU ->
                new ReleaseSite(
                        "https://github.com",
                        "E3E6E43D84CB852EADB0051D0C0AF313E5FD9F80",
                        List.of(
                                "https://get.opentofu.org/opentofu.asc",
                                "https://registry.opentofu.org" + IN_REGISTRY,
                                "https://raw.githubusercontent.com/opentofu/get.opentofu.org/3d354dfa62d9a36f33df16cdd6bb506ace1e6e2e/static/opentofu.asc"));
            // The fingerprint is in gruntwork-io/terragrunt, in the installation guide.
            case TERRAGRUNT ->
                new ReleaseSite(
                        "https://github.com",
                        "68C80F86DF98E710C0F22E2E577774ACA847CC49",
                        List.of("terragrunt-signing-key.asc"));
        };
    }
}
