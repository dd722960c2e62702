package dev.holdpoint.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Plays {@code ./holdpoint demo} on a machine that is in use for other things. */
class DemoAnywhereTest {
    private static final String PASSED = "Every check passed.";

    /** 127.0.0.1, the same in an IPv6 socket, and ::1. */
    private static final String LOOPBACK = "(0100007F|0{16}FFFF00000100007F|0{24}01000000):.*";

    @Test
    void an_ordinary_user_plays_the_demo_and_nothing_of_theirs_is_used_or_changed() throws IOException {
        try (OtherMachine machine = OtherMachine.ofOrdinaryUser();
                Decoys decoys = new Decoys(machine.home())) {
            machine.logIn(decoys.variables());
            String files = machine.files();

            String output = play(machine, "demo");

            assertThat(output).containsOnlyOnce("no sandbox").doesNotContain("127.0.0.1:3000");
            assertThat(machine.listeningAddresses()).hasSizeGreaterThan(10).allMatch(it -> it.matches(LOOPBACK));
            assertThat(machine.processes())
                    .hasSizeGreaterThan(10)
                    .allSatisfy(process -> assertThat(environment(process))
                            .as("the environment of %s", process)
                            .doesNotContain(Decoys.MARK));
            assertThat(machine.shell(commandsIn(output)).run()).contains("Refused", "Applied", "role=attestor leading");

            machine.shell(output.lines()
                            .filter(line -> line.startsWith("Stop it with"))
                            .findFirst()
                            .orElseThrow()
                            .split("`")[1])
                    .run();

            assertThat(machine.processes()).isEmpty();
            assertThat(decoys.contacted()).isEmpty();
            assertThat(machine.files()).isEqualTo(files);
        }
    }

    @Test
    void root_in_a_container_plays_it_after_an_interruption_and_again_with_another_estate() throws IOException {
        assumeTrue(OtherMachine.isRoot(), "not applicable: only root can drop capabilities");
        try (OtherMachine machine = OtherMachine.ofRootInContainer();
                Decoys decoys = new Decoys(machine.home())) {
            machine.logIn(decoys.variables());

            // Ctrl-C sends SIGINT to the process group of the terminal's job.
            String interrupted = machine.shell("""
                    mkdir -p target && set -m
                    env --default-signal=INT ./holdpoint demo >target/first.log 2>&1 &
                    until grep -q 'importing the state' target/first.log || ! kill -0 $!; do sleep 1; done
                    kill -INT -- -$! || true
                    wait $! || echo "exit $?"
                    cat target/first.log
                    """).run();
            assertThat(interrupted).contains("exit 130", "./holdpoint dev down --name=demo");

            play(machine, "demo");
            assertThat(play(machine, "demo --estate=plain")).contains("state-lost");

            machine.shell("./holdpoint dev down --name=demo").run();
            assertThat(machine.processes()).isEmpty();
            assertThat(decoys.contacted()).isEmpty();
        }
    }

    private static String play(OtherMachine machine, String command) {
        Command.Result result = machine.shell("./holdpoint " + command).attempt();
        assertThat(result.output()).contains(PASSED);
        assertThat(result.exit()).as(result.output()).isZero();
        return result.output();
    }

    private static String commandsIn(String output) {
        return output.substring(output.indexOf(PASSED))
                .lines()
                .filter(line -> line.startsWith("  "))
                .collect(Collectors.joining("\n"));
    }

    /** Empty for a process that has just ended. */
    private static String environment(Path process) {
        try {
            return Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
