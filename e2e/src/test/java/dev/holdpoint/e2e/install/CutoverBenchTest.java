package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Counts and times the commands that move many stacks in and out, and times an apply with and without write-back. Started by {@code bench/cutover.sh}. */
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class CutoverBenchTest extends OnTeamBucket {
    private static final int STACKS = Integer.parseInt(System.getenv("HOLDPOINT_BENCH_STACKS"));
    private static final int ROUNDS = Integer.parseInt(System.getenv("HOLDPOINT_BENCH_ROUNDS"));
    private static final String BASELINE = "plain";

    /** The local cluster has no DNS, which the check run takes for a failure. */
    private static final String FLAGS = " --yes --skip-check-run";

    private final List<String> moving =
            IntStream.rangeClosed(1, STACKS).mapToObj(i -> "service" + i).toList();
    private final List<String> all =
            Stream.concat(moving.stream(), Stream.of(BASELINE)).toList();
    private int commands;

    @Test
    void measure(@TempDir Path folder) throws IOException {
        onOwnCluster(folder, () -> {
            all.forEach(stack -> createStack(stack, resource("release", stack + "-0")));
            observe();
            onlyMergerOfMain("operator");
            row("Measure", "Result");
            row("---", "---");

            long began = System.nanoTime();
            String again = cutOver(String.join(" ", moving) + " --write-back");
            bucket.denyToRuns(moving);
            commands++;
            assertThat(counted(ada, 0, again).split("is complete", -1)).hasSize(STACKS + 1);
            row(
                    "Cutover of " + STACKS + " stacks with write-back",
                    commands + " commands, " + format(secondsSince(began)));

            counted(ada, 0, cutOver(BASELINE + " --no-write-back"));
            List<Double> without = new ArrayList<>();
            List<Double> with = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                without.add(approvalToMerge(BASELINE, round));
                with.add(approvalToMerge(moving.getFirst(), round));
            }
            row("Approval to merge without write-back", summary(without));
            row("Approval to merge with write-back", summary(with));

            commands = 0;
            began = System.nanoTime();
            String signed = counted(ada, 3, "holdpoint cutover --undo --yes " + String.join(" ", moving));
            sign(signed);
            counted(ada, 0, found(CUTOVER, signed));
            assertThat(bucket.keys()).noneMatch(key -> key.endsWith(".tflock"));
            row("Handing all of them back", commands + " commands, " + format(secondsSince(began)));
        });
    }

    /** Returns the command that continues once the imports are approved. */
    private String cutOver(String arguments) {
        String signed = counted(ada, 3, "holdpoint cutover " + arguments + FLAGS);
        sign(signed);
        String opened = counted(ada, 3, "echo y | " + found(CUTOVER, signed));
        counted(ben, 0, "echo y | " + found(APPROVE, opened));
        counted(cleo, 0, "echo y | " + found(APPROVE, opened));
        await(
                "the imports are approved",
                () -> !admin.run("get", "ichg", "-A", "-o", "jsonpath={.items[*].status.phase}")
                        .contains("AwaitingApproval"));
        return found(CUTOVER, opened);
    }

    private void sign(String printed) {
        counted(ben, 0, found("(?m)^ *(holdpoint settings sign .*)$", printed));
    }

    private String counted(NewUser person, int exit, String line) {
        commands++;
        Command.Result result = person.attempt(line);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        return result.output();
    }

    private double approvalToMerge(String stack, int round) throws IOException {
        branch(stack + "-" + round);
        edit(stack + "/main.tf", stack + "-" + round, stack + "-" + (round + 1));
        String pull = open("Release " + stack);
        awaitPlan(pull, "Waiting for approval", "1 to change");
        clickApprove(pull, "ben", "cleo");
        long began = System.nanoTime();
        awaitMerge(pull);
        return secondsSince(began);
    }

    private static double secondsSince(long began) {
        return (System.nanoTime() - began) / 1e9;
    }

    private static String summary(List<Double> seconds) {
        List<Double> sorted = seconds.stream().sorted().toList();
        return format(sorted.get(sorted.size() / 2)) + " (" + format(sorted.getFirst()) + " to "
                + format(sorted.getLast()) + ")";
    }

    private static String format(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }

    private static void row(String measure, String result) throws IOException {
        Files.writeString(
                Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")),
                "| " + measure + " | " + result + " |\n",
                StandardOpenOption.APPEND);
    }
}
