package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.review.scan.ToolVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A state file of the local backend.
 *
 * @param engine that wrote it, judged by the registry of its providers; empty if they do not tell
 * @param version of that engine; empty if the file does not state a release
 */
record LocalState(Path file, Optional<EngineName> engine, Optional<String> version) {

    /** The state that a deployment has in the working copy, where the engine would look for it. */
    static Optional<LocalState> of(Deployment deployment, Body root, UntrackedFiles copy) {
        Optional<Block> backend = Blocks.backend(root);
        if (backend.filter(it -> it.type().equals("cloud") || !it.label(0).equals("local"))
                .isPresent()) {
            return Optional.empty();
        }
        String usual = backend.flatMap(it -> Blocks.literal(it, "path")).orElse("terraform.tfstate");
        String workspaces =
                backend.flatMap(it -> Blocks.literal(it, "workspace_dir")).orElse("terraform.tfstate.d");
        Optional<String> workspace = deployment.workspace.filter(name -> !name.equals("default"));
        return Stream.concat(
                        workspace
                                .or(() -> deployment.environment)
                                .map(name -> workspaces + "/" + name + "/terraform.tfstate")
                                .stream(),
                        workspace.isPresent() ? Stream.empty() : Stream.of(usual))
                .flatMap(path -> RepoPaths.resolve(deployment.path, path).flatMap(copy::file).stream())
                .findFirst()
                .flatMap(LocalState::read);
    }

    /** Empty if the file has no resources. A file that cannot be read may have some; its import says what is wrong. */
    static Optional<LocalState> read(Path file) {
        Optional<String> version = Optional.empty();
        try (JsonParser in = Mappers.JSON.createParser(file.toFile())) {
            if (in.nextToken() == null) {
                return Optional.empty();
            }
            for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
                in.nextToken();
                if (field.equals("terraform_version")) {
                    version = ToolVersions.exact(in.getText());
                } else if (field.equals("resources")) {
                    return in.nextToken() == JsonToken.END_ARRAY
                            ? Optional.empty()
                            : Optional.of(new LocalState(file, engine(in), version));
                }
                in.skipChildren();
            }
            return Optional.of(new LocalState(file, Optional.empty(), version));
        } catch (IOException e) {
            return Optional.of(new LocalState(file, Optional.empty(), Optional.empty()));
        }
    }

    /** OpenTofu may use providers of Terraform's registry too, so one of its own decides. */
    private static Optional<EngineName> engine(JsonParser resources) throws IOException {
        Optional<EngineName> engine = Optional.empty();
        for (; resources.currentToken() == JsonToken.START_OBJECT; resources.nextToken()) {
            String provider =
                    Mappers.JSON.<JsonNode>readTree(resources).path("provider").asText();
            if (provider.contains("\"registry.opentofu.org/")) {
                return Optional.of(EngineName.OpenTofu);
            }
            if (provider.contains("\"registry.terraform.io/")) {
                engine = Optional.of(EngineName.Terraform);
            }
        }
        return engine;
    }
}
