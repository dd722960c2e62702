package dev.holdpoint.e2e.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Site;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Copies a custom resource inside a native test cluster's etcd. Creating thousands through the API server takes many minutes. */
public final class EtcdCopies {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Below etcd's limit of 128 operations in a transaction. */
    private static final int AT_ONCE = 100;

    private final Path pki;
    private final int port;

    public EtcdCopies(NativeCluster cluster) {
        this.pki = cluster.authority().certificateFile().getParent();
        this.port = Site.of(pki.getParent(), true).etcdPort();
    }

    /**
     * @param folder as in {@code GROUP/PLURAL/NAMESPACE}
     * @param edit gets each copy and its number, and must give it a name and a UID
     */
    public void copy(String folder, String original, int count, BiConsumer<ObjectNode, Integer> edit)
            throws IOException {
        JsonNode found = post("range", JSON.createObjectNode().put("key", key(folder, original)))
                .at("/kvs/0/value");
        if (found.isMissingNode()) {
            throw new IllegalStateException("etcd has no " + folder + "/" + original);
        }
        ObjectNode stored = (ObjectNode) JSON.readTree(found.binaryValue());
        for (int from = 0; from < count; from += AT_ONCE) {
            ObjectNode transaction = JSON.createObjectNode();
            ArrayNode puts = transaction.putArray("success");
            for (int number = from; number < Math.min(count, from + AT_ONCE); number++) {
                ObjectNode copy = stored.deepCopy();
                edit.accept(copy, number);
                puts.addObject()
                        .putObject("requestPut")
                        .put("key", key(folder, copy.at("/metadata/name").asText()))
                        .put("value", JSON.writeValueAsBytes(copy));
            }
            post("txn", transaction);
        }
    }

    private static byte[] key(String folder, String name) {
        return ("/registry/" + folder + "/" + name).getBytes(StandardCharsets.UTF_8);
    }

    private JsonNode post(String operation, JsonNode request) throws IOException {
        Path body = Files.createTempFile("etcd", ".json");
        try {
            JSON.writeValue(body.toFile(), request);
            return JSON.readTree(Command.of(
                            "curl",
                            "-sS",
                            "--fail-with-body",
                            "--noproxy",
                            "*",
                            "--cacert",
                            "ca.crt",
                            "--cert",
                            "apiserver-etcd-client.crt",
                            "--key",
                            "apiserver-etcd-client.key",
                            "--data-binary",
                            "@" + body,
                            "https://127.0.0.1:" + port + "/v3/kv/" + operation)
                    .in(pki)
                    .run());
        } finally {
            Files.delete(body);
        }
    }
}
