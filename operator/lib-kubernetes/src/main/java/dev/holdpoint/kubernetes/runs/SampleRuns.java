package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The runs of a made-up stack, with which {@code install} checks the chart's values before any real run needs them. */
public final class SampleRuns {
    private static final String NAME = "sample";
    private static final Sha256 DIGEST = Sha256.parse("0".repeat(64));

    private SampleRuns() {}

    /** One Job of each kind, as the operator would create it. */
    public static List<Job> jobs(Installation installation) {
        RunJob jobs = new RunJob(
                installation, new RunEndpoint(RunEndpoint.OPERATOR, URI.create("https://192.0.2.1:8443"), DIGEST));
        return Stream.of(RunKind.values()).map(kind -> jobs.of(request(kind))).toList();
    }

    /**
     * The bytes of memory that an apply requests, unless its stack sets a limit.
     *
     * @param runPods see {@link Installation#runPods}
     */
    public static long applyMemory(String runPods) {
        RunResources resources = new RunResources(request(RunKind.APPLY), RunPodSettings.parse(runPods));
        return Stream.of(resources.engine(), resources.sidecar())
                .mapToLong(one ->
                        one.getRequests().get("memory").getNumericalAmount().longValue())
                .sum();
    }

    private static RunRequest request(RunKind kind) {
        ChangeRef change = new ChangeRef();
        change.namespace = NAME;
        change.name = NAME;
        change.uid = NAME;
        StackSpec stack = new StackSpec();
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.OpenTofu;
        stack.engine.image = NAME + "@sha256:" + DIGEST.hex();
        return new RunRequest(
                kind,
                RunEndpoint.OPERATOR,
                change,
                NAME,
                stack,
                DIGEST,
                1,
                1,
                kind == RunKind.PLAN ? Optional.empty() : Optional.of(DIGEST),
                kind == RunKind.APPLY ? Optional.of(1L) : Optional.empty());
    }
}
