package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.app.fuzz.Planted;
import dev.holdpoint.review.text.Corpus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A real plan with secrets in it, on its way through both roles: none of them is in Git (branch, review, ledger), on an object
 * that people may read (status, conditions, Events), or in a log.
 */
@Tag("promise")
class PlantedSecretsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"1, 03-destroy-all.json", "2, 25-ssm-secret-change.json", "3, 24-vpc-cidr-replace-cascade.json"})
    void no_secret_leaves_by_what_the_roles_write(long seed, String plan) {
        Planted planted = new Planted(seed);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream usual = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (ShopWorld world = new ShopWorld(folder)) {
            world.publishPlanJson();
            world.stored(new String(planted.state("l", 7), StandardCharsets.UTF_8));
            ShopAtWork shop = new ShopAtWork(world);
            shop.plan(planted.in(Corpus.bytes(plan)));
            shop.attest();

            assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Refused);
            String git = world.git.atServer("cat-file", "--batch-all-objects", "--batch", "--buffer");
            assertThat(git).contains("# Refused", "Rules: ", "planned_values");
            planted.areNotIn("Git", git);
            String objects = world.kube.readable();
            assertThat(objects).contains("/events/", "\"conditions\"");
            planted.areNotIn("the API server", objects);
        } finally {
            System.setErr(usual);
        }
        assertThat(log.toString(StandardCharsets.UTF_8)).contains("phase=Refused");
        planted.areNotIn("the logs", log.toString(StandardCharsets.UTF_8));
    }
}
