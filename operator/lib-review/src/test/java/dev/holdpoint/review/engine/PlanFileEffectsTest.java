package dev.holdpoint.review.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanEffects;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Compares plan files that are a real engine's, with more fields at the end of {@code tfplan}. */
class PlanFileEffectsTest {
    private static final int NO_OP = 0;
    private static final int READ = 2;
    private static final int UPDATE = 3;
    private static final String DIFFER = "the planned changes differ, possibly in a value that the review masks";

    @Test
    void the_time_of_the_plan_and_resources_without_changes_are_no_effects() throws IOException {
        assertThat(between(
                        new byte[0], join(text(21, "2030-01-01T00:00:00Z"), resource("a.b", NO_OP, text(2, "value")))))
                .isEmpty();
    }

    @Test
    void the_order_of_resources_and_of_sensitive_paths_is_no_effect() throws IOException {
        byte[] other = resource("a.c", UPDATE);
        assertThat(between(
                        join(resource("a.b", UPDATE, text(4, "x"), text(4, "y")), other),
                        join(other, resource("a.b", UPDATE, text(4, "y"), text(4, "x")))))
                .isEmpty();
    }

    @Test
    void the_values_before_and_after_are_compared_in_their_order() throws IOException {
        byte[] approved = resource("a.b", UPDATE, text(2, "old"), text(2, "new"));
        assertThat(between(approved, approved)).isEmpty();
        assertThat(between(approved, resource("a.b", UPDATE, text(2, "drifted"), text(2, "new"))))
                .contains(DIFFER);
        assertThat(between(approved, resource("a.b", UPDATE, text(2, "old"), text(2, "other"))))
                .contains(DIFFER);
        assertThat(between(approved, resource("a.b", UPDATE, text(2, "new"), text(2, "old"))))
                .contains(DIFFER);
    }

    @Test
    void an_update_that_only_marks_more_values_as_sensitive_is_no_effect() throws IOException {
        byte[] same = join(text(2, "value"), text(2, "value"));
        assertThat(between(resource("a.b", UPDATE, same, text(3, "x"), text(4, "x"), text(4, "y")), new byte[0]))
                .isEmpty();

        for (byte[] more : List.of(
                same,
                join(same, text(3, "x"), text(4, "y")),
                join(same, text(4, "y"), text(5, "")),
                join(text(2, "old"), text(2, "new"), text(4, "y")))) {
            assertThat(between(new byte[0], resource("a.b", UPDATE, more))).contains(DIFFER);
        }
    }

    @Test
    void imports_moves_and_outputs_are_effects() throws IOException {
        assertThat(between(new byte[0], resource("a.b", NO_OP, text(5, "")))).contains(DIFFER);
        assertThat(between(new byte[0], field(3, join(text(13, "a.b"), text(14, "a.old"), field(9, action(NO_OP))))))
                .contains(DIFFER);
        assertThat(between(output("one"), output("two"))).contains(DIFFER);
    }

    @Test
    void equal_plans_that_defer_a_read_or_invoke_an_action_keep_nothing() throws IOException {
        byte[] read = resource("module.m.data.a.b", READ);
        assertThat(between(read, read)).contains("the plan defers a read to the apply");
        assertThat(between(text(27, ""), text(27, ""))).contains("the plan defers a read to the apply");
        assertThat(between(text(30, ""), text(30, ""))).contains("the plan runs a program");
    }

    private static Optional<String> between(byte[] earlier, byte[] later) throws IOException {
        return effects(later).differenceFrom(effects(earlier));
    }

    private static PlanEffects effects(byte[] more) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipInputStream in = new ZipInputStream(
                        PlanFileEffectsTest.class.getResourceAsStream("/engine/terraform-1.11.4.tfplan"));
                ZipOutputStream out = new ZipOutputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(entry.getName().equals("tfplan") ? join(in.readAllBytes(), more) : in.readAllBytes());
            }
        }
        return new EngineFormats().effects(file.toByteArray()).orElseThrow();
    }

    private static byte[] resource(String address, int action, byte[]... more) {
        return field(3, join(text(13, address), field(9, join(action(action), join(more)))));
    }

    private static byte[] output(String value) {
        return field(4, join(text(1, "name"), field(2, join(action(UPDATE), text(2, value)))));
    }

    private static byte[] action(int action) {
        return new byte[] {1 << 3, (byte) action};
    }

    private static byte[] text(int number, String text) {
        return field(number, text.getBytes(UTF_8));
    }

    /** A length-delimited field of less than 128 bytes. */
    private static byte[] field(int number, byte[] content) {
        int tag = number << 3 | 2;
        byte[] head = tag < 0x80 ? new byte[] {(byte) tag} : new byte[] {(byte) (tag | 0x80), (byte) (tag >> 7)};
        return join(head, new byte[] {(byte) content.length}, content);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
