package dev.holdpoint.e2e.incident;

import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Command;
import java.nio.file.Path;
import java.util.Map;

/**
 * What a company would have lost, as the fake AWS itself lists it: databases, snapshots, buckets, tables and keys.
 *
 * @param moto whose Python has a client for AWS
 * @param endpoint where it answers
 */
public record Inventory(Moto moto, String endpoint) {
    private static final String LIST = "e2e/src/test/resources/incident/list.py";

    /** One line for each thing. */
    public String list() {
        Command list = Command.of(
                moto.folder().resolve("bin/python").toString(),
                Path.of(System.getProperty("holdpoint.root"), LIST).toString());
        for (Map.Entry<String, String> variable :
                FakeAws.environmentAt(endpoint).entrySet()) {
            list = list.with(variable.getKey(), variable.getValue());
        }
        return list.with("AWS_DEFAULT_REGION", "eu-central-1").run();
    }
}
