package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.app.main.OwnJvm;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FatalErrorHandlerTest {
    /** A role of which one thread dies. */
    static final class Role {
        public static void main(String[] by) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler());
            Thread part = Thread.ofVirtual().name("desk").start(() -> {
                if (by[0].equals("error")) {
                    throw new OutOfMemoryError("planted");
                }
                throw new IllegalStateException("planted");
            });
            part.join();
            System.out.println("the others went on");
        }
    }

    @Test
    void a_role_ends_by_an_error_in_one_of_its_threads_and_says_in_which(@TempDir Path folder) {
        assertThat(OwnJvm.run(folder, Role.class, "error"))
                .contains("thread=desk died", "OutOfMemoryError: planted")
                .endsWith("code 3\n")
                .doesNotContain("went on");
    }

    @Test
    void an_exception_is_said_and_ends_its_thread_alone(@TempDir Path folder) {
        assertThat(OwnJvm.run(folder, Role.class, "exception"))
                .contains("thread=desk died", "IllegalStateException: planted", "the others went on")
                .endsWith("code 0\n");
    }
}
