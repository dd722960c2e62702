package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last lines of `./holdpoint test` say why it failed to somebody who sees nothing else. */
class TestSummaryTest {
    private static final Path SOURCE = Path.of(System.getProperty("holdpoint.root", "."))
            .resolve("devtools/src/main/java/dev/holdpoint/devtools/dev/TestSummary.java");
    private static final String FORMAT = """
            [INFO] BUILD FAILURE
            [ERROR] Failed to execute goal com.diffplug.spotless:spotless-maven-plugin:3.2.1:check (format) on project holdpoint-e2e: The following files had format violations:
            [ERROR]     src/test/java/dev/holdpoint/e2e/cluster/DaemonsTest.java
            [ERROR] Run 'mvn spotless:apply' to fix these violations.
            [ERROR] -> [Help 1]
            [ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.
            """;
    private static final String TESTS = """
            [ERROR] Failed to execute goal org.apache.maven.plugins:maven-surefire-plugin:3.5.6:test (default-test) on project holdpoint-core: There are test failures.
            [ERROR] -> [Help 1]
            """;

    @TempDir
    private Path root;

    @Test
    void a_build_that_failed_after_its_tests_is_told_in_mavens_words() throws IOException {
        report("<testcase name='holds' classname='a.B'/>");
        log(FORMAT);

        assertThat(summed("1"))
                .contains("failed: the build itself: Failed to execute goal com.diffplug.spotless", "DaemonsTest.java")
                .contains("mvn spotless:apply")
                .doesNotContain("full stack trace")
                .contains("1 passed, 1 failed, 0 skipped");
    }

    @Test
    void failing_tests_are_told_with_what_they_saw_and_other_failures_beside_them() throws IOException {
        report(
                "<testcase name='breaks' classname='a.B'><failure message='waited 180 s&#10;  until two stand by'>at a.B</failure></testcase>");
        log(TESTS + FORMAT);

        assertThat(summed("1"))
                .contains(
                        "failed: a.B.breaks: waited 180 s until two stand by",
                        "failed: the build itself: Failed to execute goal com.diffplug.spotless")
                .doesNotContain("maven-surefire-plugin")
                .contains("0 passed, 2 failed, 0 skipped");
    }

    @Test
    void a_failure_that_nobody_explained_still_fails() throws IOException {
        report("<testcase name='holds' classname='a.B'/>");

        assertThat(summed("137")).contains("Maven ended with 137 and its log does not say why", "1 passed, 1 failed");
    }

    @Test
    void a_skip_fails_the_run_only_in_ci() throws IOException {
        report(
                "<testcase name='one' classname='a.B'/><testcase name='two' classname='a.B'><skipped message='no Gitea'/></testcase>"
                        + "<testcase name='three' classname='a.B'><skipped>a.TestAbortedException: Assumption failed: not applicable: late</skipped></testcase>");

        Command.Result local = attempted("0", false);
        Command.Result ci = attempted("0", true);

        assertThat(local.exit()).isZero();
        assertThat(local.output()).contains("skipped: a.B.two: no Gitea", "1 passed, 0 failed, 2 skipped");
        assertThat(ci.exit()).isOne();
        assertThat(ci.output())
                .contains(
                        "failed: a.B.two: skipped, which CI=true does not allow: no Gitea",
                        "1 passed, 1 failed, 1 skipped");
    }

    @Test
    void the_twenty_slowest_classes_are_listed_with_the_time_of_both_stages() throws IOException {
        for (String stage : List.of("fast", "default")) {
            Path reports = Files.createDirectories(root.resolve("a/target/surefire-reports/" + stage));
            for (int i = 1; i <= 25; i++) {
                Files.writeString(
                        reports.resolve("TEST-C" + i + ".xml"),
                        "<testsuite name='C%d' time='%d.0'><testcase/></testsuite>".formatted(i, i));
            }
        }

        assertThat(attempted("0", false).output().lines().map(String::strip))
                .startsWith("slowest classes:", "50.0 s  C25", "48.0 s  C24")
                .endsWith("12.0 s  C6", "50 passed, 0 failed, 0 skipped");
    }

    private String summed(String status) {
        Command.Result result = attempted(status, false);
        assertThat(result.ok()).isFalse();
        return result.output();
    }

    private Command.Result attempted(String status, boolean ci) {
        return Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        SOURCE.toString(),
                        root.toString(),
                        status)
                .with("CI", String.valueOf(ci))
                .attempt();
    }

    private void log(String words) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("target")).resolve("test.log"), words);
    }

    private void report(String tests) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("a/target/surefire-reports"))
                        .resolve("TEST-a.B.xml"),
                "<testsuite>" + tests + "</testsuite>");
    }
}
