package dev.holdpoint.app.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links within the repository. Links to other sites are not fetched. */
class LinksTest {

    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."))
            .toAbsolutePath()
            .normalize();
    private static final Pattern EXTERNAL = Pattern.compile("[a-z]+:.*");
    private static final Pattern CITED_PAGE = Pattern.compile("(?<![\\w/.])docs/[\\w/-]+\\.md");

    @Test
    void every_link_leads_to_a_file_and_every_anchor_to_a_heading() throws IOException {
        Map<Path, MarkdownPage> pages = pages(ROOT);

        assertThat(pages).containsKeys(ROOT.resolve("README.md"), ROOT.resolve("docs/install.md"));
        assertThat(broken(ROOT, pages)).isEmpty();
    }

    @Test
    void every_page_of_the_manual_can_be_reached_from_the_readme() throws IOException {
        Map<Path, MarkdownPage> pages = pages(ROOT);
        Set<Path> reached = new HashSet<>();
        follow(ROOT.resolve("README.md"), pages, reached);

        assertThat(pages.keySet().stream().filter(page -> page.startsWith(ROOT.resolve("docs"))))
                .isNotEmpty()
                .isSubsetOf(reached);
    }

    /** Error messages, manifests and comments send people to pages by their path. */
    @Test
    void every_page_that_a_source_file_names_exists() throws IOException {
        Map<String, Path> cited = new TreeMap<>();
        for (String folder : List.of("operator", "e2e", "manifests", "charts", "crds")) {
            for (Path file : files(ROOT.resolve(folder), ".+\\.(java|yaml)")) {
                CITED_PAGE
                        .matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .forEach(found -> cited.put(found.group(), ROOT.relativize(file)));
            }
        }

        assertThat(cited).containsKey("docs/keys.md");
        cited.keySet().removeIf(page -> Files.exists(ROOT.resolve(page)));
        assertThat(cited).as("missing pages, each with a file that names it").isEmpty();
    }

    @Test
    void the_readme_has_fewer_than_900_words() throws IOException {
        assertThat(Files.readString(ROOT.resolve("README.md")).split("\\s+")).hasSizeLessThan(900);
    }

    @Test
    void broken_links_are_found(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("b.md"), "# 1. The `x` flag\n\n# Twice\n\n# Twice\n\n```\n# comment\n```\n");
        Files.writeString(root.resolve("a.md"), """
                [fine](b.md#1-the-x-flag) [fine](b.md#twice-1) [fine](https://example.com/gone) `[code](gone.md)`

                | [file](gone.md) | [anchor](b.md#comment) | [own anchor](#twice) | [outside](../) |

                <img src="gone.png">
                """);

        assertThat(broken(root, pages(root)))
                .containsExactly("a.md: gone.md", "a.md: b.md#comment", "a.md: #twice", "a.md: ../", "a.md: gone.png");
    }

    private static List<String> broken(Path root, Map<Path, MarkdownPage> pages) {
        List<String> broken = new ArrayList<>();
        pages.forEach((file, page) -> internal(page).forEach(link -> {
            Path target = target(file, link);
            String anchor = URI.create(link).getFragment();
            boolean found = target.startsWith(root)
                    && Files.exists(target)
                    && (anchor == null
                            || !pages.containsKey(target)
                            || pages.get(target).anchors().contains(anchor));
            if (!found) {
                broken.add(root.relativize(file) + ": " + link);
            }
        }));
        return broken;
    }

    private static void follow(Path file, Map<Path, MarkdownPage> pages, Set<Path> reached) {
        if (pages.containsKey(file) && reached.add(file)) {
            internal(pages.get(file)).forEach(link -> follow(target(file, link), pages, reached));
        }
    }

    private static Stream<String> internal(MarkdownPage page) {
        return page.links().stream().filter(link -> !EXTERNAL.matcher(link).matches());
    }

    private static Path target(Path from, String link) {
        String path = URI.create(link).getPath();
        return path.isEmpty() ? from : from.resolveSibling(path).normalize();
    }

    private static Map<Path, MarkdownPage> pages(Path root) throws IOException {
        Map<Path, MarkdownPage> pages = new TreeMap<>();
        for (Path file : files(root, ".+\\.md")) {
            pages.put(file, MarkdownPage.parse(Files.readString(file)));
        }
        return pages;
    }

    /** Skips hidden folders, build output and test fixtures. */
    private static List<Path> files(Path folder, String names) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (name.startsWith(".") || name.equals("target") || entry.endsWith("test/resources")) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    found.addAll(files(entry, names));
                } else if (name.matches(names)) {
                    found.add(entry);
                }
            }
        }
        return found;
    }
}
