package dev.holdpoint.review.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.catalog.UpdateEffects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/catalog.md} says what the catalog says; {@code -Dholdpoint.write} writes it anew. */
class CatalogPageTest {
    private static final int PROMISED = 400;

    @Test
    void the_page_says_what_the_catalog_says() throws IOException {
        Path page = Path.of(System.getProperty("holdpoint.root"), "docs/reference/catalog.md");
        Catalog catalog = CatalogFiles.load().inEdition(PolicySpec.LATEST_EDITION);
        assertThat(catalog.types()).hasSizeGreaterThan(PROMISED);
        String text = text(catalog);
        if (System.getProperty("holdpoint.write") != null) {
            Files.writeString(page, text);
        }
        assertThat(page).hasContent(text);
    }

    private static String text(Catalog catalog) {
        Map<String, List<TypeFacts>> providers = new TreeMap<>();
        catalog.types().stream()
                .sorted()
                .forEach(type -> providers
                        .computeIfAbsent(type.replaceAll("_.*", ""), key -> new ArrayList<>())
                        .add(catalog.facts(type, type + ".x")));
        StringBuilder text = new StringBuilder("""
                # Catalog of %d resource types

                <!-- Generated. Edit operator/lib-review/src/main/catalog, then: mvn -pl operator/lib-review -am test -Dtest=CatalogPageTest -Dholdpoint.write -->

                The catalog says what each resource type contains, and which attributes protect or expose it. Data, keys and secrets
                do not come back by applying again. Destroying a type that is not listed requires two approvals.
                So does updating an attribute of a guarded resource that is [not listed here](what-a-guard-covers.md#unknown-updates).
                `ChangePolicy.spec.catalog` can add types and tighten these, or you can [add one here](../../CONTRIBUTING.md#add-a-resource-type).

                A type that is marked with an [edition](../policy/policies-and-guards.md#editions) counts as unknown in earlier ones, so guards
                on `Data` still cover it there. The stricter parts of its entry apply in every edition, and so do the generic checks
                for exposure and policies.
                """.formatted(catalog.types().size()));
        providers.forEach((provider, types) -> {
            text.append("\n## ").append(provider).append("\n\n| type | holds | watched |\n|---|---|---|\n");
            types.forEach(facts -> text.append("| `")
                    .append(facts.type())
                    .append(facts.listedLater() ? "` (edition " + facts.edition() + ") | " : "` | ")
                    .append(facts.known() ? facts.holds().word() : "unknown")
                    .append(" | ")
                    .append(watched(facts))
                    .append(" |\n"));
        });
        return text.toString();
    }

    private static String watched(TypeFacts facts) {
        List<String> all = new ArrayList<>();
        facts.where().keySet().forEach(path -> all.add("`" + path + "` tells what it holds"));
        facts.protections().forEach((path, side) -> all.add("`" + path + "` stays " + safe(side)));
        facts.protects()
                .ifPresent(protector -> all.add("protects " + protector.holds().word()));
        facts.traits().exposures().keySet().forEach(path -> all.add("`" + path + "` may expose it"));
        if (!facts.traits().ingresses().isEmpty()) {
            all.add("who may come in");
        }
        facts.traits().policies().forEach(path -> all.add("`" + path + "` is read as a policy"));
        facts.traits().privileges().keySet().forEach(path -> all.add("`" + path + "` may permit too much"));
        if (facts.traits().credential()) {
            all.add("is a credential");
        }
        facts.traits().acts().keySet().forEach(path -> all.add("`" + path + "` acts later"));
        facts.traits().expires().stream()
                .flatMap(rule -> rule.attributes().stream())
                .forEach(path -> all.add("`" + path + "` expires data"));
        facts.traits().settings().forEach(path -> all.add("`" + path + "` stands over defaults"));
        if (facts.traits().overwrites()) {
            all.add("writes over what has its name");
        }
        UpdateEffects effects = facts.traits().effects();
        effects.disruptions()
                .forEach(it -> all.add(switch (it.kind()) {
                            case DISRUPTS -> "disruptive: ";
                            case LOCKS -> "permanent: ";
                            case NOTES -> "noted: ";
                        }
                        + names(it.changes())));
        if (!effects.hardening().isEmpty()) {
            all.add("hardening: " + names(effects.hardening().keySet()));
        }
        effects.wipes().forEach(it -> all.add("`" + it.target() + "` names a resource that it may wipe"));
        if (!effects.routine().isEmpty()) {
            all.add("routine: " + names(effects.routine()));
        }
        return all.stream().collect(Collectors.joining("; "));
    }

    private static String names(Collection<String> paths) {
        return paths.stream().sorted().collect(Collectors.joining("`, `", "`", "`"));
    }

    private static String safe(SafeSide side) {
        return switch (side) {
            case SafeSide.Only(var word) -> word;
            case SafeSide.Rising r -> "as high";
            case SafeSide.Falling f -> "as low";
            case SafeSide.Partly(var inner, var when, var of) ->
                safe(inner) + where(" while ", when) + where(" where ", of);
            case SafeSide.Exact e -> "exactly as it is";
            case SafeSide.NothingNew n -> "without new items";
            case SafeSide.Present p -> "set";
            case SafeSide.Not(var word) -> "anything but " + word;
            case SafeSide.Ranked(var words) -> "no lower among " + String.join(", ", words);
            case SafeSide.Same(var renames) -> renames ? "as it is, or is renamed" : "as it is";
            case SafeSide.With(var settings) -> "with " + String.join(", ", settings);
        };
    }

    private static String where(String word, Map<String, String> conditions) {
        return new TreeMap<>(conditions)
                .entrySet().stream()
                        .map(one -> word + "`" + one.getKey() + "` is `" + one.getValue() + "`")
                        .collect(Collectors.joining());
    }
}
