package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints the stored logs of one change. Each call prints only the parts that are new. */
final class FullLog {
    private final RunLogs logs;
    private final Consumer<String> out;
    private final Map<RunLogs.LogId, Integer> printed = new HashMap<>();

    FullLog(RunLogs logs, Consumer<String> out) {
        this.logs = logs;
        this.out = out;
    }

    boolean isEmpty() {
        return printed.isEmpty();
    }

    void print(InfrastructureChange change, int round) {
        String stack = change.getSpec().stacks.getFirst();
        String uid = change.getMetadata().getUid();
        RunLogs.LogId apply = new RunLogs.LogId(stack, uid, round, RunKind.APPLY, 1);
        int attempt = 1;
        // Once the apply has begun, no plan adds anything.
        while (!printed.containsKey(apply) && print(new RunLogs.LogId(stack, uid, round, RunKind.PLAN, attempt))) {
            attempt++;
        }
        print(apply);
    }

    /** Returns whether the log exists. */
    private boolean print(RunLogs.LogId log) {
        for (int part = printed.getOrDefault(log, 0); ; part++) {
            Optional<byte[]> text = logs.read(log, part);
            if (text.isEmpty()) {
                return part > 0;
            }
            if (part == 0) {
                out.accept("==> " + (log.kind() == RunKind.APPLY ? "Apply" : "Plan") + ", round " + log.round()
                        + (log.attempt() > 1 ? ", attempt " + log.attempt() : ""));
            }
            new String(text.get(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replace("\t", "    "))
                    .forEach(out);
            printed.put(log, part + 1);
        }
    }
}
