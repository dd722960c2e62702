package dev.holdpoint.providercache;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.Downloader.Document;
import dev.holdpoint.providercache.SigningKeys.BadSignature;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the signature on the checksums of an engine or of Terragrunt. Only the stack's signed settings decide whether
 * one is required, so no server can turn the check off by leaving out a file.
 */
record ReleaseSignature(ProviderDownloads settings, ReleaseSite site, Program program, String version) {
    private static final String FIRST_SIGNED_TERRAGRUNT = "0.98.0";
    private static final String OWN_KEYS = "`providerDownloads.releaseKeys`";

    /**
     * @param url of the checksums, before redirects
     * @return for the log: the signer's fingerprint, or why there is none
     */
    String check(Downloader downloader, URI url, byte[] checksums) {
        if (program == Program.TERRAGRUNT && VersionRange.compare(version, FIRST_SIGNED_TERRAGRUNT) < 0) {
            return "unchecked (Terragrunt is signed from " + FIRST_SIGNED_TERRAGRUNT + ")";
        }
        if (settings.releaseKeys != null) {
            SigningKeys keys = SigningKeys.in(settings.releaseKeys);
            if (keys.isEmpty()) {
                throw new Stalled(OWN_KEYS + " contains no OpenPGP public key; give it the output of"
                        + " `gpg --armor --export`, and sign the stack again");
            }
            return verify(downloader, url, checksums, keys);
        }
        if (settings.releaseMirror != null) {
            return "unchecked (a releaseMirror without releaseKeys)";
        }
        List<URI> places = site.keyUrls().stream().map(url::resolve).toList();
        List<URI> allowed =
                places.stream().filter(new AllowedHosts(settings)::allows).toList();
        if (allowed.isEmpty()) {
            return "unchecked (add " + AllowedHosts.host(places.getFirst())
                    + " to providerDownloads.hosts for the key)";
        }
        return verify(downloader, url, checksums, publishersKey(downloader, allowed));
    }

    /** Asks every place, because some have an old copy without the newest subkey. */
    private SigningKeys publishersKey(Downloader downloader, List<URI> places) {
        List<String> texts = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (URI place : places) {
            try {
                downloader.document(place).map(ReleaseSignature::armored).ifPresent(texts::add);
                failures.add(AllowedHosts.host(place) + " does not have it");
            } catch (Unavailable | Stalled e) {
                failures.add(e.getMessage());
            }
        }
        SigningKeys keys = SigningKeys.in(String.join("\n", texts)).only(site.fingerprint());
        if (keys.isEmpty()) {
            throw new Unavailable("cannot get the publisher's key " + site.fingerprint() + " ("
                    + String.join("; ", failures) + "); if that lasts, put the key into " + OWN_KEYS);
        }
        return keys;
    }

    private static String armored(Document document) {
        String text = new String(document.content(), StandardCharsets.UTF_8);
        return text.stripLeading().startsWith("{")
                ? String.join("\n", RegistrySource.signingKeys(document.json()))
                : text;
    }

    private String verify(Downloader downloader, URI url, byte[] checksums, SigningKeys keys) {
        // On GitHub, the file with .sig is a signature by cosign.
        URI file = URI.create(url + (program == Program.TERRAFORM ? ".sig" : ".gpgsig"));
        String name = AllowedHosts.host(file) + file.getRawPath();
        byte[] signature = downloader
                .document(file)
                .orElseThrow(
                        () -> new Stalled("the signature " + name + " does not exist; add it to the mirror, or name"
                                + " another version and sign the stack again"))
                .content();
        try {
            return keys.verify(checksums, signature);
        } catch (BadSignature e) {
            throw new Stalled("the signature " + name + " " + e.getMessage() + ", so the release was not downloaded; if"
                    + " its publisher has announced a new key, put that into " + OWN_KEYS
                    + " and sign the stack again");
        }
    }
}
