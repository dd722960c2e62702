package dev.holdpoint.devtools.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.ports.state.Cipher;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** No gate stands before a read: what a cluster-admin agent finds in Holdpoint's Secrets must open nothing. */
final class Reading {
    private static final String NAMES =
            "{{range .items}}{{.metadata.name}}:{{range $name, $value := .data}} {{$name}}{{end}}{{\"\\n\"}}{{end}}";

    private final DemoSite site;
    private final Show show;
    private final Kube agent;

    Reading(DemoSite site, Show show, Kube agent) {
        this.site = site;
        this.show = show;
        this.agent = agent;
    }

    void play() {
        String command = "get secrets -n holdpoint-system -o go-template=";
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.add(words.removeLast() + NAMES);
        show.typed("agent", "kubectl " + command + "'" + NAMES + "'", agent.run(words.toArray(String[]::new)));
        List<byte[]> found = values("-A");
        show.check(
                "agent reads every Secret, and finds no state that it could decrypt",
                values("-n", "holdpoint-state").stream().allMatch(Cipher::isEncrypted));
        if (site.aws().isPresent()) {
            show.check(
                    "nor a key, nor a password for Git: they are encrypted by a key in the cloud's KMS",
                    found.stream()
                            .map(value -> new String(value, StandardCharsets.ISO_8859_1))
                            .noneMatch(value -> secrets().anyMatch(value::contains)));
        }
    }

    /** What would open something. */
    private Stream<String> secrets() {
        return Stream.of(
                        site.people().resolve("operator"),
                        site.people().resolve("attestor"),
                        StatesKey.in(site.people()),
                        site.passwords().resolve("operator"),
                        site.passwords().resolve("attestor"),
                        site.passwords().resolve("reader"))
                .map(file -> TextFile.readIfThere(file).orElseThrow().strip());
    }

    private List<byte[]> values(String... where) {
        List<String> words = new ArrayList<>(List.of("get", "secrets", "-o", "json"));
        words.addAll(List.of(where));
        try {
            List<byte[]> values = new ArrayList<>();
            for (JsonNode secret : new ObjectMapper()
                    .readTree(agent.run(words.toArray(String[]::new)))
                    .path("items")) {
                secret.path("data")
                        .forEach(value -> values.add(Base64.getDecoder().decode(value.asText())));
            }
            return values;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("kubectl printed no JSON", e);
        }
    }
}
