package dev.holdpoint.cli.cdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder that {@code cdk synth} writes, with the assemblies of its stages.
 *
 * @param stacks sorted by path
 * @param missingContext the keys of lookups for which the templates have dummy values
 */
public record CloudAssembly(List<CdkStack> stacks, List<String> missingContext) {
    private static final String MANIFEST = "manifest.json";
    private static final Pattern ENVIRONMENT = Pattern.compile("aws://([\\w-]+)/([\\w-]+)");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * One stack of the app.
     *
     * @param path as {@code cdk list} prints it, such as {@code Prod/Shop}
     * @param name in CloudFormation
     * @param account empty if the app leaves it open, as is {@code region}
     * @param text of the template, with LF line endings
     * @param properties of the stack's entry in the manifest
     * @param dependencies the paths of the stacks that are deployed first
     * @param errors that constructs have reported, each after its construct path
     */
    public record CdkStack(
            String path,
            String name,
            Optional<String> account,
            Optional<String> region,
            String text,
            JsonNode template,
            JsonNode properties,
            List<String> dependencies,
            List<String> errors) {}

    /** Reads an assembly. Every failure is a {@link UserError} that names the file. */
    public static CloudAssembly read(Path folder) {
        Path file = folder.resolve(MANIFEST);
        if (!Files.isRegularFile(file)) {
            throw UserError.badInput(
                    "there is no " + file + "; run `cdk synth`, and give the folder that it writes, usually cdk.out");
        }
        JsonNode manifest = parse(file, text(file));
        JsonNode artifacts = manifest.path("artifacts");
        List<CdkStack> stacks = new ArrayList<>();
        Set<String> missing = new TreeSet<>();
        manifest.path("missing")
                .forEach(lookup -> missing.add(lookup.path("key").asText()));
        artifacts.forEachEntry((id, artifact) -> {
            if (isStack(artifact)) {
                stacks.add(stack(folder, id, artifacts));
            } else if (artifact.path("type").asText().equals("cdk:cloud-assembly")) {
                CloudAssembly stage = read(child(folder, artifact.path("properties"), "directoryName"));
                stacks.addAll(stage.stacks());
                missing.addAll(stage.missingContext());
            }
        });
        stacks.sort(Comparator.comparing(CdkStack::path));
        return new CloudAssembly(List.copyOf(stacks), List.copyOf(missing));
    }

    private static boolean isStack(JsonNode artifact) {
        return artifact.path("type").asText().equals("aws:cloudformation:stack");
    }

    private static CdkStack stack(Path folder, String id, JsonNode artifacts) {
        JsonNode artifact = artifacts.path(id);
        String name = artifact.at("/properties/stackName").asText(id);
        Matcher environment = ENVIRONMENT.matcher(artifact.path("environment").asText());
        if (!environment.matches() || !name.matches("[A-Za-z][A-Za-z0-9-]{0,127}")) {
            throw invalid(folder.resolve(MANIFEST), "the stack " + id + " has an invalid name or environment");
        }
        Path file = child(folder, artifact.path("properties"), "templateFile");
        String text = text(file);
        return new CdkStack(
                path(id, artifacts),
                name,
                Optional.of(environment.group(1)).filter(it -> !it.equals("unknown-account")),
                Optional.of(environment.group(2)).filter(it -> !it.equals("unknown-region")),
                text,
                parse(file, text),
                artifact.path("properties"),
                artifact.path("dependencies")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(other -> isStack(artifacts.path(other)))
                        .map(other -> path(other, artifacts))
                        .sorted()
                        .toList(),
                errors(folder, artifact));
    }

    private static List<String> errors(Path folder, JsonNode artifact) {
        List<JsonNode> metadata = new ArrayList<>(List.of(artifact.path("metadata")));
        if (artifact.has("additionalMetadataFile")) {
            Path file = child(folder, artifact, "additionalMetadataFile");
            metadata.add(parse(file, text(file)));
        }
        return metadata.stream()
                .flatMap(JsonNode::propertyStream)
                .flatMap(construct -> construct
                        .getValue()
                        .valueStream()
                        .filter(entry -> entry.path("type").asText().equals("aws:cdk:error"))
                        .map(entry -> construct.getKey().replaceFirst("^/", "") + ": "
                                + entry.path("data").asText()))
                .toList();
    }

    /** A display name may end with the name in CloudFormation, in parentheses. */
    private static String path(String id, JsonNode artifacts) {
        return artifacts.path(id).path("displayName").asText(id).replaceFirst(" \\([\\w-]+\\)$", "");
    }

    private static Path child(Path folder, JsonNode entry, String property) {
        String name = entry.path(property).asText();
        if (!name.matches("\\w[\\w.-]*") || Files.isSymbolicLink(folder.resolve(name))) {
            throw invalid(folder.resolve(MANIFEST), property + " \"" + name + "\" is not in this folder");
        }
        return folder.resolve(name);
    }

    /** The text of a file with LF line endings, whichever Git or an editor gave it. */
    static String text(Path file) {
        try {
            return TextEncoding.decode(Files.readAllBytes(file))
                    .orThrow(reason -> UserError.badInput(file + ": " + reason))
                    .replace("\r\n", "\n");
        } catch (NoSuchFileException e) {
            throw invalid(file, "the file is missing");
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + file + "; check that it is a file that you may read");
        }
    }

    private static JsonNode parse(Path file, String text) {
        try {
            JsonNode json = JSON.readTree(text);
            if (!json.isObject()) {
                throw invalid(file, "not a JSON object");
            }
            return json;
        } catch (JsonProcessingException e) {
            throw invalid(
                    file,
                    "invalid JSON"
                            + (e.getLocation() == null
                                    ? ""
                                    : " in line " + e.getLocation().getLineNr()));
        }
    }

    private static UserError invalid(Path file, String cause) {
        return UserError.badInput(file + ": " + Sentences.visible(cause) + "; run `cdk synth` again");
    }
}
