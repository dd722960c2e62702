package dev.holdpoint.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.kubernetes.Namespaces;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The console's Secret, with the reader's token. A GitHub App's key can also write, so the console never gets one. */
final class ConsoleSecret {
    private ConsoleSecret() {}

    /** @param files the contents of the private folder */
    static Map<Path, String> addTo(
            Map<Path, String> files, PrivateFolder folder, JsonNode values, String url, GitUser reader) {
        if (reader.isApp() || !values.at("/console/enabled").asBoolean()) {
            return files;
        }
        Map<String, String> keys = new TreeMap<>(reader.entries(""));
        keys.put("url", url);
        String data = keys.entrySet().stream()
                .map(key -> "  " + key.getKey() + ": \""
                        + Base64.getEncoder().encodeToString(key.getValue().getBytes(StandardCharsets.UTF_8)) + "\"\n")
                .collect(Collectors.joining());
        Map<Path, String> all = new HashMap<>(files);
        all.put(
                folder.secrets(),
                files.get(folder.secrets())
                        + "---\napiVersion: v1\nkind: Secret\nmetadata: {name: console-git, namespace: "
                        + Namespaces.CONSOLE + "}\ntype: Opaque\ndata:\n" + data);
        return all;
    }
}
