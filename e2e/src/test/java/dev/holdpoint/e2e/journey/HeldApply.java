package dev.holdpoint.e2e.journey;

import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.e2e.cluster.ApplyBarrier;
import dev.holdpoint.e2e.cluster.PodProcesses;
import java.util.ArrayList;
import java.util.List;

/** A running apply that a {@code time_sleep} holds until the journey acts, so that no journey has to be quicker than the engine. */
record HeldApply(ProcessHandle engine) {
    /** A {@code create_duration} for an apply that the journey stops or kills. It outlasts every wait of a journey. */
    static final String UNTIL_STOPPED = "\"10m\"";

    private static final String SLEEP_FILE = "sleep-until-stopped";

    /**
     * A {@code create_duration} that waits at an {@link ApplyBarrier} for {@link #release} or {@link #sleepUntilStopped}. The index keeps the
     * value unknown in the plan, and a tuple is evaluated from left to right.
     */
    static final String UNTIL_RELEASED = "[%s, fileexists(\"%s\") ? %s : \"1s\"][timestamp() == \"\" ? 0 : 1]"
            .formatted(ApplyBarrier.expression("true"), SLEEP_FILE, UNTIL_STOPPED);

    /** Once the resource exists, later plans leave it alone, and their applies are not held. */
    static String resource(String name, String duration, String... dependencies) {
        return """
                resource "time_sleep" "%s" {
                  depends_on      = [%s]
                  create_duration = %s

                  lifecycle {
                    ignore_changes = [create_duration]
                  }
                }
                """.formatted(name, String.join(", ", dependencies), duration);
    }

    /** Waits for the engine of the one apply that is running. */
    static HeldApply await(Kubectl admin) {
        List<ProcessHandle> engines = new ArrayList<>();
        TeamJourney.await(
                "an engine applies",
                () -> engines.addAll(
                        pod(admin).stream().filter(HeldApply::isEngine).toList()));
        return new HeldApply(engines.getFirst());
    }

    /** The processes of the running apply pods. */
    static List<ProcessHandle> pod(Kubectl admin) {
        return PodProcesses.running(admin, "holdpoint-runs-apply", "job-name");
    }

    private static boolean isEngine(ProcessHandle process) {
        String line = PodProcesses.commandLine(process);
        return line.contains(" apply ") && !line.contains("java");
    }

    /** Lets the apply finish. */
    void release() {
        ApplyBarrier.open(engine);
    }

    /** Starts the resource's creation, which then is in progress until the journey stops or kills the apply. */
    void sleepUntilStopped() {
        ApplyBarrier.create(engine, SLEEP_FILE);
        ApplyBarrier.open(engine);
    }
}
