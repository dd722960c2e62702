package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In {@code .tf.json} one block can be written in many ways. Whatever OpenTofu's own loader finds in such a file ({@code show -json
 * -module}), the scan finds too, or it refuses to read the file.
 */
class JsonAgainstEngineTest {
    private static final int FILES = Boolean.getBoolean("holdpoint.full") ? 2_000 : 60;

    private static final Map<String, String> OF_DATA = Map.of(
            "external", "scan-external-program",
            "http", "scan-network-read",
            "terraform_remote_state", "scan-remote-state");

    private final long seed = Long.getLong("holdpoint.seed", 20261226L);
    private final Random random = new Random(seed);

    @Test
    void the_scan_sees_what_the_engine_loads(@TempDir Path folder) throws IOException {
        Path engine = PlayedPod.engine();
        Set<String> seenByBoth = new TreeSet<>();
        int read = 0;
        for (int i = 0; i < FILES; i++) {
            String text = file();
            Set<String> ours = scanned(text);
            Optional<Set<String>> theirs =
                    ours.contains("scan-unreadable") ? Optional.empty() : loaded(engine, folder, text);
            if (theirs.isPresent()) {
                assertThat(ours).as("seed %d, file %d:%n%s", seed, i, text).containsAll(theirs.get());
                seenByBoth.addAll(theirs.get());
                read++;
            }
        }
        assertThat(read).as("files that both read").isGreaterThan(FILES / 3);
        assertThat(seenByBoth).containsAll(OF_DATA.values()).contains("scan-provisioner", "scan-module-source");
    }

    private static Set<String> scanned(String text) {
        TreeEntry file = new TreeEntry("main.tf.json", TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8));
        if (!(Tree.read(List.of(file)) instanceof Tree.Reading.Sound(Tree tree))) {
            throw new AssertionError("not a tree: " + text);
        }
        return StaticScan.withoutStack(tree).refused().stream()
                .map(ScanFinding::rule)
                .collect(Collectors.toSet());
    }

    /** The rules that what the engine loaded is against; empty when it refuses the file. */
    private static Optional<Set<String>> loaded(Path engine, Path folder, String text) throws IOException {
        Files.writeString(folder.resolve("main.tf.json"), text);
        Command.Result said = Command.of(engine.toString(), "show", "-json", "-module=.")
                .in(folder)
                .with("TF_CLI_CONFIG_FILE", "/dev/null")
                .attempt();
        if (!said.ok()) {
            return Optional.empty();
        }
        JsonNode module = new ObjectMapper().readTree(said.output()).path("root_module");
        Set<String> rules = new TreeSet<>();
        for (JsonNode one : module.path("resources")) {
            if (one.has("provisioners")) {
                rules.add("scan-provisioner");
            }
            Optional.ofNullable(OF_DATA.get(one.path("type").asText())).ifPresent(rules::add);
        }
        if (module.has("module_calls")) {
            rules.add("scan-module-source");
        }
        return Optional.of(rules);
    }

    private String file() {
        String provisioner = member("provisioner", object(member("local-exec", object(member("command", "\"id\"")))));
        String data = new ArrayList<>(new TreeSet<>(OF_DATA.keySet())).get(random.nextInt(OF_DATA.size()));
        List<String> blocks = new ArrayList<>();
        blocks.add(block("resource", "terraform_data", "a", random.nextBoolean() ? provisioner : "\"input\": 1"));
        switch (random.nextInt(4)) {
            case 0 -> blocks.add(block("data", data, "b", "\"url\": \"x\""));
            case 1 ->
                blocks.add(member("check", object(member("c", object(block("data", data, "b", ""), assertion())))));
            case 2 -> blocks.add(member("module", object(member("m", object(member("source", source()))))));
            default -> blocks.add(member("locals", object("\"x\": 1")));
        }
        return object(blocks.toArray(String[]::new));
    }

    private String assertion() {
        return member("assert", object("\"condition\": \"${var.x}\"", "\"error_message\": \"x\""));
    }

    private String source() {
        return List.of("\"git::https://x.example/a\"", "\"some/registry/aws\"", "\"\\u0067it::ssh://x.example/a\"")
                .get(random.nextInt(3));
    }

    private String block(String kind, String type, String name, String body) {
        return member(kind, object(member(type, object(member(name, object(body))))));
    }

    /** The name with an escape in it, or beside a namesake in another case or of no content. */
    private String member(String name, String value) {
        return switch (random.nextInt(80)) {
            case 0, 1, 2, 3 -> "\"\\u%04x%s\": %s".formatted((int) name.charAt(0), name.substring(1), value);
            case 4 -> "\"%s\": {}, \"%s\": %s".formatted(name, name, value);
            case 5 -> "\"%s%s\": %s".formatted(Character.toUpperCase(name.charAt(0)), name.substring(1), value);
            default -> "\"" + name + "\": " + value;
        };
    }

    /** As one object or as lists of them, with comments and with nothing between them. */
    private String object(String... members) {
        String plain = "{" + String.join(", ", members) + "}";
        return switch (random.nextInt(60)) {
            case 0, 1, 2, 3, 4, 5 -> "[" + plain + "]";
            case 6 -> "[{" + String.join("}, {", members) + "}]";
            case 7 -> "[{}, " + plain + "]";
            case 8 -> "[null, " + plain + "]";
            case 9 -> "[[" + plain + "]]";
            case 10, 11 -> plain.length() > 2 ? "{\"//\": {}, " + plain.substring(1) : plain;
            default -> plain;
        };
    }
}
