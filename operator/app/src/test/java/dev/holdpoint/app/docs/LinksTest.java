package dev.holdpoint.app.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    private static final Pattern CITED_PAGE = Pattern.compile("docs/(?<![/.]docs/)[\\w/-]+\\.md(#[\\w-]+)?");

    @Test
    void every_link_leads_to_a_file_and_every_anchor_to_a_heading() throws IOException {
        Map<Path, MarkdownPage> pages = pages(ROOT);

        assertThat(pages).containsKeys(ROOT.resolve("README.md"), ROOT.resolve("docs/README.md"));
        assertThat(broken(ROOT, pages)).isEmpty();
    }

    @Test
    void every_page_of_the_manual_is_in_the_index_and_named_as_its_title() throws IOException {
        Path index = ROOT.resolve("docs/README.md");
        Map<Path, MarkdownPage> pages = pages(index.getParent());
        List<Path> listed =
                internal(pages.remove(index)).map(link -> target(index, link)).toList();

        assertThat(pages.keySet()).isNotEmpty().isSubsetOf(listed);
        for (Path page : pages.keySet()) {
            String name = page.getFileName().toString().replace(".md", "");
            // A title may go on, as the catalog's does with its size.
            assertThat(Files.readAllLines(page).getFirst().replace(",", "").replace(' ', '-'))
                    .startsWithIgnoringCase("#-" + name);
        }
    }

    /** Error messages, manifests, workflows and comments send people to pages by their path. */
    @Test
    void every_page_and_heading_that_a_source_file_cites_exists() throws IOException {
        Map<String, Path> cited = new TreeMap<>();
        for (Path folder : List.of(ROOT, ROOT.resolve(".github"))) {
            for (Path file : files(folder, "holdpoint|.+\\.(java|ya?ml|json|xml|txt|tpl|tf|sh|md)")) {
                CITED_PAGE
                        .matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .forEach(found -> cited.put(found.group(), ROOT.relativize(file)));
            }
        }
        Map<Path, MarkdownPage> pages = pages(ROOT.resolve("docs"));

        assertThat(cited.values()).anyMatch(file -> file.startsWith(".github"));
        cited.keySet().removeIf(link -> resolves(ROOT.resolve("README.md"), link, pages));
        assertThat(cited)
                .as("missing pages and headings, each with a file that cites it")
                .isEmpty();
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
            if (!target(file, link).startsWith(root) || !resolves(file, link, pages)) {
                broken.add(root.relativize(file) + ": " + link);
            }
        }));
        return broken;
    }

    private static boolean resolves(Path from, String link, Map<Path, MarkdownPage> pages) {
        Path target = target(from, link);
        String anchor = URI.create(link).getFragment();
        return Files.exists(target)
                && (anchor == null
                        || !pages.containsKey(target)
                        || pages.get(target).anchors().contains(anchor));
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
