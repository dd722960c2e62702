package dev.holdpoint.forge;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a repository is on its forge.
 *
 * @param root the forge's own URL, without a slash at the end
 * @param owner on GitLab, the path of the group with its subgroups
 */
public record ForgeAddress(String root, String owner, String name) {
    private static final String HTTPS = "https://";
    private static final String HOST = "https://([-A-Za-z0-9.]+(?::[0-9]{1,5})?)";
    private static final String PREFIX = "(?:/[-\\w.~]+)";
    private static final String NAME = "/([-\\w.]+?)(?:\\.git)?/?";
    private static final Pattern PAGE = Pattern.compile(HOST + "(" + PREFIX + "*)/([-\\w.]+)" + NAME);

    /** Groups nest, so the URL alone does not show where the path of GitLab itself ends. Two slashes mark that. */
    private static final Pattern NESTED_PAGE =
            Pattern.compile(HOST + "(?:(" + PREFIX + "+)/)?/([\\w.][-\\w.]*(?:/[\\w.][-\\w.]*)*)" + NAME);

    /** @throws Stalled if the settings name no web page of a repository */
    public static ForgeAddress of(ChangeRepository repository) {
        RepositorySpec spec = repository.getSpec();
        boolean nested = ForgeProfile.of(spec.forge.type).nestsGroups();
        Matcher page = (nested ? NESTED_PAGE : PAGE).matcher(spec.forge.url == null ? spec.url : spec.forge.url);
        if (!page.matches()) {
            throw new Stalled("ChangeRepository " + repository.getMetadata().getName() + ": "
                    + (spec.forge.url == null ? "spec.url" : "spec.forge.url") + " is not of the form "
                    + (nested ? "https://HOST/GROUP/NAME or https://HOST/PATH//GROUP/NAME" : "https://HOST/OWNER/NAME")
                    + "; set spec.forge.url to the repository's web page and sign it");
        }
        String host = page.group(1).toLowerCase(Locale.ROOT).replaceFirst(":443$", "");
        return new ForgeAddress(
                HTTPS + host + Objects.requireNonNullElse(page.group(2), ""), page.group(3), page.group(4));
    }

    /** The forge as the roster names it. */
    public String forge() {
        return root.substring(HTTPS.length());
    }

    /** The repository as {@code OWNER/NAME}. */
    public String path() {
        return owner + "/" + name;
    }
}
