package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.app.adapter.catalog.CatalogFiles;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.e2e.aws.AwsPackage;
import dev.holdpoint.e2e.aws.ProviderPackage;
import dev.holdpoint.e2e.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An attribute that a provider does not have protects nothing: the catalog beside the provider's own schema. */
class CatalogSchemaTest {
    /** Newer than the provider of this machine. */
    private static final List<String> NEWER = List.of("aws_eks_cluster has no deletion_protection");

    @Test
    void no_entry_names_an_attribute_that_does_not_exist(@TempDir Path folder) throws IOException {
        Optional<ProviderPackage> aws = AwsPackage.find();
        assumeTrue(aws.isPresent(), AwsPackage.missing());
        JsonNode schemas = schemas(aws.get(), folder);
        Catalog catalog = CatalogFiles.load();
        List<String> wrong = new ArrayList<>();
        for (String type : catalog.types()) {
            if (type.startsWith("aws_")) {
                JsonNode block = schemas.path(type).path("block");
                if (block.isMissingNode()) {
                    wrong.add(type + " does not exist");
                }
                paths(catalog.facts(type, type + ".x"))
                        .filter(path -> !exists(block, path))
                        .forEach(path -> wrong.add(type + " has no " + path));
            }
        }
        wrong.removeAll(NEWER);
        assertThat(wrong).isEmpty();
    }

    private static JsonNode schemas(ProviderPackage aws, Path folder) throws IOException {
        Files.writeString(folder.resolve("main.tf"), """
                terraform {
                  required_providers {
                    aws = { source = "registry.terraform.io/hashicorp/aws", version = "%s" }
                  }
                }
                """.formatted(aws.version()));
        Path configuration = Files.writeString(folder.resolve("cli.tfrc"), """
                provider_installation {
                  filesystem_mirror { path = "%s" }
                }
                """.formatted(aws.mirror()));
        String engine = PlayedPod.engine().toString();
        for (String command : List.of("init", "providers schema")) {
            List<String> words = new ArrayList<>(List.of(engine));
            words.addAll(List.of(command.split(" ")));
            words.add(command.equals("init") ? "-input=false" : "-json");
            String said = Command.of(words)
                    .in(folder)
                    .with("TF_CLI_CONFIG_FILE", configuration.toString())
                    .with("CHECKPOINT_DISABLE", "1")
                    .run();
            if (!command.equals("init")) {
                return new ObjectMapper()
                        .readTree(said)
                        .path("provider_schemas")
                        .path("registry.terraform.io/hashicorp/aws")
                        .path("resource_schemas");
            }
        }
        throw new AssertionError("nothing was asked");
    }

    /** Everything that an entry calls an attribute. */
    private static Stream<String> paths(TypeFacts facts) {
        return Stream.of(
                        facts.protections().keySet().stream(),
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
                        facts.traits().doors().stream()
                                .flatMap(door -> Stream.of(
                                                door.sources().stream(),
                                                door.ports().stream(),
                                                door.unless().stream(),
                                                Stream.of(door.of()).filter(name -> !name.isEmpty()),
                                                Stream.of(door.protocol()).filter(name -> !name.isEmpty()),
                                                door.when().keySet().stream())
                                        .flatMap(names -> names)
                                        .flatMap(name -> Stream.of(name.split("-")))
                                        .map(name -> name.startsWith("^")
                                                ? name.substring(1)
                                                : door.in().isEmpty() ? name : door.in() + "." + name)))
                .flatMap(names -> names);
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
        // Blocks that are written as attributes have the type ["list", ["object", {NAME: TYPE}]].
        return attribute.path("type").findValue(names[1]) != null
                || attribute.path("type").toString().contains("\"" + names[1] + "\":")
                || exists(attribute.path("nested_type"), names[1]);
    }
}
