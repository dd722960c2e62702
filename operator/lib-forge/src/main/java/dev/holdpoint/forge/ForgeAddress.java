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
        String name = repository.getMetadata().getName();
        boolean nested = ForgeProfile.of(spec.forge.type).nestsGroups();
        return spec.forge.url == null
                ? parse(name, "spec.url", spec.url, nested)
                : parse(name, "spec.forge.url", spec.forge.url, nested);
    }

    /** The address in the {@code spec.url} of the named ChangeRepository, on a forge whose groups do not nest. */
    public static ForgeAddress ofGitUrl(String repository, String url) {
        return parse(repository, "spec.url", url, false);
    }

    private static ForgeAddress parse(String repository, String field, String url, boolean nested) {
        Matcher page = (nested ? NESTED_PAGE : PAGE).matcher(url);
        if (!page.matches()) {
            throw new Stalled("ChangeRepository " + repository + ": " + field + " is not of the form "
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
