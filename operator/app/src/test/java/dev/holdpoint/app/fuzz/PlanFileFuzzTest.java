package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.review.derive.Formats.PlanFileReading;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.testing.Tries;
import dev.holdpoint.testing.WorkLimit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever forges a plan file writes a sound archive: what is spoiled here are the message, the states and the modules inside. */
class PlanFileFuzzTest {
    private static final List<Map<String, byte[]>> REAL =
            List.of(entries("opentofu-1.11.14"), entries("terraform-1.11.4"));

    private static Map<String, byte[]> entries(String engine) {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(PlanFileFuzzTest.class.getResourceAsStream("/engine/" + engine + ".tfplan"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    private static byte[] zip(Map<String, byte[]> entries) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static PlanFileReading ours(byte[] file) {
        return WorkLimit.within(() -> new EngineFormats().planFile(file, ""));
    }

    /** Lengths stand before all that a message holds: only bytes that are written over reach what lies deep in it. */
    private static byte[] spoiled(String name, byte[] whole, Random random) {
        if (random.nextBoolean()) {
            return Spoiled.bytes(whole, random);
        }
        if (name.startsWith("tfstate") || name.endsWith(".json")) {
            return Spoiled.tree(whole, random);
        }
        byte[] out = whole.clone();
        for (int left = random.nextInt(3); left >= 0; left--) {
            out[random.nextInt(out.length)] = (byte) random.nextInt(256);
        }
        return out;
    }

    private static void play(long seed) {
        Random random = new Random(seed);
        Map<String, byte[]> real = REAL.get(random.nextInt(REAL.size()));
        String name =
                random.nextBoolean() ? "tfplan" : List.copyOf(real.keySet()).get(random.nextInt(real.size()));
        Map<String, byte[]> forged = new LinkedHashMap<>(real);
        forged.put(name, spoiled(name, real.get(name), random));
        byte[] file = zip(forged);

        WorkLimit.within(() -> EngineFormats.foreignPlanFile(file, ""));
        PlanFileReading reading = ours(file);
        if (name.endsWith(".tf") && !Arrays.equals(forged.get(name), real.get(name))) {
            assertThat(reading).as("another " + name + " is seen").isNotEqualTo(ours(zip(real)));
        }
    }

    /** Else all that follows would end at the archive. */
    @Test
    void what_is_not_spoiled_is_opened_and_reads_alike_each_time() {
        assertThat(REAL)
                .allSatisfy(real -> assertThat(ours(zip(real)))
                        .isInstanceOf(PlanFileReading.Opened.class)
                        .isEqualTo(ours(zip(real))));
    }

    @Property(tries = 600, seed = "20261226", shrinking = ShrinkingMode.OFF)
    void a_spoiled_entry_is_refused_or_read_and_nothing_is_thrown(@ForAll long seed) {
        Tries.named(seed, PlanFileFuzzTest::play);
    }

    @Test
    @Tag("long")
    void so_are_thousands_of_others() {
        Tries.more(30_000, PlanFileFuzzTest::play);
    }
}
