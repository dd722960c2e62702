package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Where Holdpoint downloads Terragrunt, and the providers and the engine that name no image. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProviderDownloads {
    private static final String URL = "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$";

    @Size(max = 16)
    @JsonPropertyDescription("Hosts that downloads may contact by HTTPS, redirects included: HOST, HOST:PORT or"
            + " *.DOMAIN. The hosts of registry, mirror and releaseMirror need no entry.")
    public List<@Size(max = 260) String> hosts;

    @Pattern(URL)
    @Size(max = 512)
    @JsonPropertyDescription("URL of a provider registry to ask in place of the engine's default registry.")
    public String registry;

    @Pattern(URL)
    @Size(max = 512)
    @JsonPropertyDescription("URL of a provider network mirror. If registry is set too, the mirror's packages must"
            + " match the registry's checksums.")
    public String mirror;

    @Pattern(URL)
    @Size(max = 512)
    @JsonPropertyDescription(
            "URL to ask for releases of the engine and Terragrunt in place of https://releases.hashicorp.com and https://github.com, with the same paths.")
    public String releaseMirror;

    @Size(max = 65536)
    @JsonPropertyDescription("PEM certificates to trust for these hosts, in addition to the public authorities.")
    public String caBundle;

    @Size(max = 32768)
    @JsonPropertyDescription(
            "ASCII-armored OpenPGP public keys, one of which must have signed each release of the engine and Terragrunt."
                    + " They replace the publishers' keys. Without them, a releaseMirror's signatures are not checked.")
    public String releaseKeys;

    @Size(max = 16)
    @JsonPropertyDescription(
            "Tokens for private registries and mirrors that this stack may use. As in moduleDownloads, each NAME stands for"
                    + " the keys NAME.modules-prefix and NAME.modules-token in the Secrets operator-git and attestor-git.")
    public List<@Size(max = 63) String> credentials;
}
