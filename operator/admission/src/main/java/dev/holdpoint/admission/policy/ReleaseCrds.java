package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.Holdpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** The CRDs of this release, read from the jar. They contain half of the validation rules. */
public final class ReleaseCrds {
    /** Of the folder {@code crds/}, which the build puts into the jar. */
    private static final List<String> PLURALS = List.of(
            "approverrosters",
            "breakglasses",
            "changepolicies",
            "changerepositories",
            "deletionguards",
            "infrastructurechanges",
            "infrastructureplans",
            "infrastructurestacks",
            "stackinventories",
            "stackstates");

    private static final YAMLMapper YAML = new YAMLMapper();

    private ReleaseCrds() {}

    /** Names of the CustomResourceDefinitions. */
    public static List<String> names() {
        return PLURALS.stream().map(plural -> plural + "." + Holdpoint.GROUP).toList();
    }

    static Stream<JsonNode> release() {
        return names().stream().map(ReleaseCrds::read);
    }

    private static JsonNode read(String name) {
        try (InputStream in = ReleaseCrds.class.getResourceAsStream("/crds/" + name + ".yaml")) {
            if (in == null) {
                throw new IllegalStateException("this jar was built without crds/" + name + ".yaml");
            }
            return YAML.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
