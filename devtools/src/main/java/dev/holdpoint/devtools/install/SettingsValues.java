package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.ProviderHash;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.image.ProviderImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/**
 * The values for the placeholders in a local installation's settings, as YAML scalars.
 *
 * @param people folder with the SSH keys
 */
public record SettingsValues(Path people, EngineProgram engine) {
    /** The keys, the repository and the engine. */
    public Map<String, String> of(LocalCluster cluster, String gitUrl, Images.Imported images) {
        Map<String, String> values = new HashMap<>();
        LocalGitServer.PEOPLE.forEach(person -> values.put(
                person, DemoSettings.scalar(DemoPerson.in(people, person).publicKey())));
        values.put(
                "operatorKey",
                DemoSettings.scalar(DemoPerson.in(people, "operator").publicKey()));
        values.put(
                "attestorKey",
                DemoSettings.scalar(DemoPerson.in(people, "attestor").publicKey()));
        values.put("added", DemoSettings.scalar(keysAdded()));
        values.put("gitUrl", DemoSettings.scalar(gitUrl));
        values.put("ca", DemoSettings.scalar(cluster.authority().certificateFile()));
        values.put("engineName", DemoSettings.scalar(engine.name().name()));
        values.put("engineVersion", DemoSettings.scalar(engine.version()));
        images.engine().ifPresent(image -> values.put("engineImage", DemoSettings.scalar(image)));
        values.put("engineSha256", DemoSettings.scalar(Digest.of(engine.binary())));
        return values;
    }

    /** Keys count for the critical tier a day after they joined; the demo's joined two days before it. Said once. */
    private String keysAdded() {
        Path file = people.resolve("added");
        if (!Files.exists(file)) {
            TextFile.write(
                    file,
                    Instant.now()
                            .minus(Duration.ofDays(2))
                            .truncatedTo(ChronoUnit.SECONDS)
                            .toString());
        }
        return TextFile.readIfThere(file).orElseThrow().strip();
    }

    /** The AWS provider and the fake AWS. Also imports the provider's image to the node. */
    Map<String, String> cloud(LocalCluster cluster, FakeAws fake, ProviderImage image) {
        String h1 = ProviderHash.of(fake.provider(), engine.binary());
        return Map.of(
                "awsVersion", DemoSettings.scalar(fake.provider().version()),
                "awsH1", DemoSettings.scalar(h1),
                "awsImage", DemoSettings.scalar(image.importTo(cluster, fake.provider(), h1)),
                "awsEndpoint", DemoSettings.scalar(FakeAws.endpoint(cluster)));
    }
}
