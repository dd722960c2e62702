package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Glob;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.catalog.UpdateEffects;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EncodedDiffs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An attribute that a provider does not have protects nothing: the catalog beside the provider's own schema. */
class CatalogSchemaTest {
    @Test
    void no_entry_names_an_attribute_that_does_not_exist(@TempDir Path folder) throws IOException {
        Optional<ProviderPackage> aws = AwsPackage.find();
        assumeTrue(aws.isPresent(), AwsPackage.missing());
        compare(aws.get(), folder);
    }

    @ParameterizedTest
    @CsvSource({
        "aws, 6.46.0",
        "azuread, 3.8.0",
        "azurerm, 4.74.0",
        "dns, 3.5.0",
        "github, 5.45.0",
        "gitlab, 16.4.1",
        "google, 7.33.0",
        "helm, 3.1.2",
        "kubernetes, 3.1.0",
        "postgresql, 1.26.0",
        "random, 3.9.0",
        "tls, 4.3.0",
        "vault, 5.9.0"
    })
    void nor_of_the_other_providers_that_can_be_had(String name, String version, @TempDir Path folder)
            throws IOException {
        Optional<ProviderPackage> provider = CondaProviders.find(name, version);
        assumeTrue(provider.isPresent(), "micromamba cannot bring the provider " + name + " here");
        compare(provider.get(), folder);
    }

    private static void compare(ProviderPackage provider, Path folder) throws IOException {
        String name = Path.of(provider.source()).getFileName().toString();
        JsonNode schemas = schemas(provider, folder);
        Catalog catalog = CatalogFiles.load().inEdition(PolicySpec.LATEST_EDITION);
        List<String> types = catalog.types().stream()
                .filter(type -> type.startsWith(name + "_"))
                .toList();
        assertThat(types).isNotEmpty();
        EncodedDiffs.DOCUMENTS.forEach((type, attribute) -> {
            if (type.startsWith(name + "_")) {
                JsonNode document = schemas.path(type).at("/block/attributes/" + attribute);
                assertThat(document.isObject() && !document.path("sensitive").asBoolean())
                        .as("%s.%s exists and is not sensitive", type, attribute)
                        .isTrue();
            }
        });
        List<String> wrong = new ArrayList<>();
        for (String entry : types) {
            List<String> real = schemas.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(type -> Glob.matches(entry, type))
                    .toList();
            if (real.isEmpty()) {
                wrong.add(entry);
                continue;
            }
            paths(catalog.facts(entry, entry + ".x"))
                    .filter(path -> real.stream()
                            .noneMatch(type -> exists(schemas.path(type).path("block"), path)))
                    .forEach(path -> wrong.add(entry + "." + path));
        }
        wrong.removeAll(elsewhere(name + " " + provider.version().replaceFirst("\\..*", "")));
        assertThat(wrong).as("not in " + name + " " + provider.version()).isEmpty();
    }

    /** What this major version of a provider lacks, and another one has. */
    private static List<String> elsewhere(String provider) throws IOException {
        try (InputStream in = CatalogSchemaTest.class.getResourceAsStream("/other-versions.yaml")) {
            return new YAMLMapper()
                    .readTree(in)
                    .path(provider)
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
        }
    }

    private static JsonNode schemas(ProviderPackage provider, Path folder) throws IOException {
        Files.writeString(folder.resolve("main.tf"), """
                terraform {
                  required_providers {
                    it = { source = "registry.terraform.io/%s", version = "%s" }
                  }
                }
                """.formatted(provider.source(), provider.version()));
        Path configuration = Files.writeString(folder.resolve("cli.tfrc"), """
                provider_installation {
                  filesystem_mirror { path = "%s" }
                }
                """.formatted(provider.mirror()));
        String engine = PlayedPod.engine().toString();
        for (String command : List.of("init", "providers schema")) {
            List<String> words = new ArrayList<>(List.of(engine));
            words.addAll(List.of(command.split(" ")));
            words.add(command.equals("init") ? "-input=false" : "-json");
            String said = Command.of(words)
                    .in(folder)
                    .with("TF_CLI_CONFIG_FILE", configuration.toString())
                    .with("CHECKPOINT_DISABLE", "1")
                    .within(Duration.ofMinutes(10))
                    .run();
            if (!command.equals("init")) {
                return new ObjectMapper()
                        .readTree(said)
                        .path("provider_schemas")
                        .path("registry.terraform.io/" + provider.source())
                        .path("resource_schemas");
            }
        }
        throw new AssertionError("nothing was asked");
    }

    /** Everything that an entry calls an attribute. */
    private static Stream<String> paths(TypeFacts facts) {
        UpdateEffects effects = facts.traits().effects();
        return Stream.of(
                        facts.protections().entrySet().stream().flatMap(one -> paths(one.getKey(), one.getValue())),
                        facts.traits().settings().stream(),
                        facts.identity().stream(),
                        facts.where().keySet().stream(),
                        facts.protects().stream().map(TypeFacts.Protector::by),
                        facts.traits().exposures().keySet().stream(),
                        facts.traits().privileges().keySet().stream(),
                        facts.traits().acts().keySet().stream(),
                        facts.traits().policies().stream(),
                        facts.traits().holders().stream(),
                        facts.traits().serves().stream(),
                        facts.traits().filled().stream(),
                        facts.traits().grants().stream(),
                        effects.routine().stream(),
                        effects.watched().stream(),
                        effects.hardening().keySet().stream(),
                        effects.stable().entrySet().stream()
                                .flatMap(it -> Stream.concat(Stream.of(it.getKey()), it.getValue().stream())),
                        effects.disruptions().stream()
                                .flatMap(it -> Stream.of(
                                                it.changes().stream(),
                                                it.when().keySet().stream(),
                                                it.target().stream())
                                        .flatMap(names -> names)),
                        effects.wipes().stream()
                                .flatMap(it -> Stream.concat(Stream.of(it.target()), it.when().keySet().stream())),
                        facts.traits().ingresses().stream()
                                .map(Traits.Ingress::of)
                                .filter(name -> !name.isEmpty()))
                .flatMap(names -> names);
    }

    private static Stream<String> paths(String path, SafeSide side) {
        return side instanceof SafeSide.Partly(var inner, var when, var of)
                ? Stream.of(
                                Stream.of(path),
                                when.keySet().stream(),
                                of.keySet().stream().map(name -> path + "." + name))
                        .flatMap(names -> names)
                : Stream.of(path);
    }

    private static boolean exists(JsonNode block, String path) {
        String[] names = path.split("\\.", 2);
        JsonNode attribute = block.path("attributes").path(names[0]);
        JsonNode inner = block.path("block_types").path(names[0]).path("block");
        if (names.length == 1) {
            return !attribute.isMissingNode() || !inner.isMissingNode();
        }
        if (!inner.isMissingNode()) {
            return exists(inner, names[1]);
        }
        // The keys of a map, and what stands in a manifest, are the user's.
        JsonNode type = attribute.path("type");
        if (type.asText().equals("dynamic") || type.path(0).asText().equals("map")) {
            return true;
        }
        // The texts that the catalog reads as JSON. No schema describes their contents.
        if (List.of("schema", "configs").contains(names[0]) && type.asText().equals("string")) {
            return true;
        }
        // Blocks that are written as attributes have the type ["list", ["object", {NAME: TYPE}]].
        return attribute.path("type").findValue(names[1]) != null
                || attribute.path("type").toString().contains("\"" + names[1] + "\":")
                || exists(attribute.path("nested_type"), names[1]);
    }
}
