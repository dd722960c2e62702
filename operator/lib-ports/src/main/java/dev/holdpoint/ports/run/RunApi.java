package dev.holdpoint.ports.run;

import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.state.StateStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The API that a role (operator or attestor) serves to its run pods: a pod fetches its assignment and delivers its
 * result. TokenReview has authenticated the pod before a call arrives here.
 */
public interface RunApi {
    /** The size limit of one transferred plan, rendering or state: as much as state storage keeps of one. */
    int MAX_PRODUCT = StateStore.MAX_CANDIDATE;

    /**
     * What this pod shall do; empty when there is nothing for it (its round is over, or it is not ours). May wait a few
     * seconds for what is being made.
     *
     * @throws NotYet if what it needs is not there yet
     */
    Optional<Assignment> assignment(RunPod pod);

    /** The same for a caller that reads the stack's settings too, so that each object costs one request. */
    default Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {
        return assignment(pod);
    }

    /**
     * Takes a product; the first one stored wins. Of plans, the same again is stored already and another one conflicts. Two
     * renderings of a plan differ by their time stamp alone, so a later one is as good and goes nowhere.
     */
    Receipt deliver(RunPod pod, Delivery delivery);

    /** Takes a failure that the role found itself before the run got its assignment, and so has nothing that a plan read. No pod can call this. */
    default Receipt failBeforeStart(RunPod pod, Delivery failure) {
        return deliver(pod, failure);
    }

    /**
     * A pod as TokenReview and the API server prove it.
     *
     * @param leaving whether it is being deleted: it may hand over what it has, and begins nothing
     */
    record RunPod(
            RunKind kind,
            String namespace,
            String pod,
            String podUid,
            String job,
            String changeUid,
            int round,
            boolean leaving) {
        /** One that stays. */
        public RunPod(
                RunKind kind, String namespace, String pod, String podUid, String job, String changeUid, int round) {
            this(kind, namespace, pod, podUid, job, changeUid, round, false);
        }
    }

    /** What became of a delivery. */
    enum Receipt {
        STORED,
        STORED_ALREADY,
        CONFLICT,
        /** Its round is over or it was never asked. */
        UNWANTED
    }

    /**
     * What a run needs, and nothing more.
     *
     * @param engine {@code OpenTofu} or {@code Terraform}
     * @param engineVersion as 1.11.14
     * @param engineSha256 digest of the binary, to be compared before use
     * @param stackPath folder of the stack in the tree, empty for the root
     * @param files the tree by path from the root of the repository; for plan and apply
     * @param manifest digest of the tree's manifest, to be compared after it is materialised
     * @param lockFile the stack's dependency lock as text; empty when it needs no provider
     * @param state bytes of the registered state; empty when there is none yet
     * @param plan the plan file for a render; the whole {@link PlanBundle} for an apply
     * @param limitSeconds after which the run has failed
     * @param environment what the engine's environment holds for its cloud; for plan and apply
     * @param reader reads the repository and can push nothing; for the sidecar of an apply, which keeps it in memory alone
     * @param inputs variables and secrets; for plan and apply
     * @param replaced for the apply run of a restore, the current state; {@code state} is then the one that replaces it
     * @param earlierPlans for an apply, the plans of the earlier rounds whose approvals are kept
     */
    record Assignment(
            String engine,
            String engineVersion,
            String engineSha256,
            String stackPath,
            Map<String, byte[]> files,
            String manifest,
            String lockFile,
            Optional<byte[]> state,
            Optional<byte[]> plan,
            int limitSeconds,
            Map<String, String> environment,
            Optional<GitLogin> reader,
            RunInputs inputs,
            Optional<byte[]> replaced,
            List<byte[]> earlierPlans) {
        public Assignment {
            files = Map.copyOf(files);
            environment = Map.copyOf(environment);
            earlierPlans = List.copyOf(earlierPlans);
        }

        /** An assignment without variables or secrets. */
        public Assignment(
                String engine,
                String engineVersion,
                String engineSha256,
                String stackPath,
                Map<String, byte[]> files,
                String manifest,
                String lockFile,
                Optional<byte[]> state,
                Optional<byte[]> plan,
                int limitSeconds,
                Map<String, String> environment,
                Optional<GitLogin> reader) {
            this(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    RunInputs.NONE,
                    Optional.empty(),
                    List.of());
        }

        /** An assignment without a cloud, and without Git. */
        public Assignment(
                String engine,
                String engineVersion,
                String engineSha256,
                String stackPath,
                Map<String, byte[]> files,
                String manifest,
                String lockFile,
                Optional<byte[]> state,
                Optional<byte[]> plan,
                int limitSeconds) {
            this(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    Map.of(),
                    Optional.empty());
        }

        /** The same with this environment for the cloud. */
        public Assignment in(Map<String, String> cloud) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    cloud,
                    reader,
                    inputs,
                    replaced,
                    earlierPlans);
        }

        /** The same with another state. */
        public Assignment on(Optional<byte[]> other) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    other,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    inputs,
                    replaced,
                    earlierPlans);
        }

        /** The same with what reads the repository. */
        public Assignment readBy(GitLogin login) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    Optional.of(login),
                    inputs,
                    replaced,
                    earlierPlans);
        }

        /** The same with another dependency lock. */
        public Assignment withLockFile(String lock) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lock,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    inputs,
                    replaced,
                    earlierPlans);
        }

        /** The same with these variables and secrets. */
        public Assignment with(RunInputs given) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    given,
                    replaced,
                    earlierPlans);
        }

        /** The same with the state that a restore replaces. */
        public Assignment replacing(Optional<byte[]> current) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    inputs,
                    current,
                    earlierPlans);
        }

        /** The same with the plans of the rounds whose approvals are kept. */
        public Assignment after(List<byte[]> earlier) {
            return new Assignment(
                    engine,
                    engineVersion,
                    engineSha256,
                    stackPath,
                    files,
                    manifest,
                    lockFile,
                    state,
                    plan,
                    limitSeconds,
                    environment,
                    reader,
                    inputs,
                    replaced,
                    earlier);
        }
    }

    /** What a run hands over. */
    sealed interface Delivery {
        /** A {@link PlanBundle} and the dependency lock that the run ended with. */
        record Plan(byte[] plan, String lockFile) implements Delivery {}

        /** A plan as JSON, made from the plan file alone. */
        record Rendered(byte[] json) implements Delivery {}

        /** The configuration is wrong: the engine said so. A claim, redacted. */
        record Rejected(List<Diagnostic> diagnostics) implements Delivery {
            public Rejected {
                diagnostics = List.copyOf(diagnostics);
            }
        }

        /**
         * The engine began to plan and could not, by errors that need not be the configuration's: a cloud did not answer, a
         * login was over. Trying again may help. A claim, redacted.
         */
        record Unplanned(List<Diagnostic> diagnostics) implements Delivery {
            public Unplanned {
                diagnostics = List.copyOf(diagnostics);
            }
        }

        /** The run failed for another reason than the configuration; trying again may help. */
        record Failed(String why) implements Delivery {}

        /** The results of a check run: see {@link StackCheck}. */
        record Checked(byte[] report) implements Delivery {}

        /** A part of a plan run's log, unredacted: see {@link RunLogs}. */
        record LogPart(int part, byte[] text) implements Delivery {}

        /** The engine was stopped at the stack's time limit. An immediate retry would take as long again. */
        record TimedOut(int limitSeconds) implements Delivery {
            public String why() {
                return "the engine took longer than the stack's `limits.planSeconds` (" + limitSeconds
                        + "); raise that limit with `holdpoint settings edit`, or split the stack";
            }
        }

        /**
         * The run cannot work with what the settings name (an image holds another provider or engine than they pin):
         * trying again changes nothing, an administrator must act.
         */
        record Stalled(String why) implements Delivery {}
    }

    /**
     * An error or warning of the engine, redacted and without source snippets.
     *
     * @param file path from the repository's root; empty if the engine names none
     * @param detail the engine's explanation in one line; may be empty
     */
    record Diagnostic(String severity, String summary, String file, int line, String detail) {
        public Diagnostic(String severity, String summary, String file, int line) {
            this(severity, summary, file, line, "");
        }

        /** One line for people. */
        public String text() {
            return severity + ": " + summary + (file.isEmpty() ? "" : " (" + file + (line > 0 ? ":" + line : "") + ")")
                    + (detail.isEmpty() ? "" : ": " + detail);
        }
    }
}
