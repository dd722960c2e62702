package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.doctor.LockFindings;
import dev.holdpoint.cli.doctor.StackFindings;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Leads stacks with {@code spec.backend} from their switch to the moment when the attestor keeps their backends. */
record WriteBackStart(List<MovingStack> stacks, Workplace user, UserTerminal terminal) {
    /** Selects the stacks that have {@code spec.backend}. */
    static WriteBackStart among(List<MovingStack> all, Workplace user, UserTerminal terminal) {
        return new WriteBackStart(all.stream().filter(MovingStack::writesBack).toList(), user, terminal);
    }

    /** An import waits while the attestor cannot read the backend, so nobody is asked to approve one before that. */
    void requireAttestorAccess() {
        for (MovingStack stack : stacks) {
            BackendCondition condition = new BackendCondition(stack.cluster());
            if (condition.is(Reason.STALLED, Reason.UNAVAILABLE)) {
                terminal.say("Waiting for the attestor to reach the backend of " + condition.message());
            }
            if (!condition.awaitOtherThan(Reason.STALLED, Reason.UNAVAILABLE)) {
                throw UserError.stalled(Sentences.visible(condition.message()) + " See docs/operate/state-backend.md.");
            }
        }
    }

    /** Adds the states to the denial of every stack's roles, and to the attestor's access if their settings have changed. Returns the commands that an administrator must then run. */
    List<String> denyToRuns() {
        return modules().update(backends(stacks));
    }

    /** For a team with roles of its own, which {@link #denyToRuns} cannot edit. */
    void askForDenial() {
        if (!stacks.isEmpty() && modules().all().isEmpty()) {
            terminal.say(
                    "After the approval, deny s3:GetObject and s3:GetObjectVersion on these objects to the roles of all plans:");
            backends(stacks).values().forEach(it -> terminal.say("  " + it.address()));
        }
    }

    /** Returns the exit code, and says what is next unless that is 0. The states must be stored. */
    int finish() {
        NextStep next = new NextStep(terminal);
        List<String> commands = denyToRuns();
        if (!commands.isEmpty()) {
            return next.say(
                    Exit.HUMANS,
                    "deny the states to plans, as an administrator of each AWS account, and continue",
                    Stream.concat(commands.stream(), Stream.of(user.again())).toArray(String[]::new));
        }
        List<BackendCondition> held = new ArrayList<>();
        for (MovingStack stack : stacks) {
            BackendCondition condition = new BackendCondition(stack.cluster());
            awaitClaim(stack.cluster(), condition);
            if (!condition.is(Reason.CURRENT, Reason.APPLYING, Reason.NO_STATE)) {
                held.add(condition);
            }
        }
        if (held.isEmpty()) {
            return checkLocks();
        }
        held.forEach(it -> terminal.say(it.message()));
        if (held.stream().anyMatch(it -> it.is(Reason.PLAN_ACCESS))) {
            if (user.folder().isEmpty()) {
                terminal.say("If init wrote your roles, name its folder with --dir, and this command adds the denial.");
            }
            modules()
                    .all()
                    .forEach(it -> terminal.say("The denial is in this module: " + it.applyCommand(user.engine())));
        }
        return next.say(
                held.stream().anyMatch(it -> it.is(Reason.FOREIGN_WRITE)) ? Exit.REFUSED : Exit.STALLED,
                "do what the lines above say, then run",
                user.again());
    }

    /** Reads each lock as the team's engines would, because only that shows whether the attestor has locked their table. */
    private int checkLocks() {
        List<Finding> findings = new ArrayList<>();
        LockFindings locks = new LockFindings(user.logins().objects()::locks);
        for (MovingStack stack : stacks) {
            locks.of(stack.cluster().stack())
                    .map(it -> it.remedy().isEmpty() && user.logins().differs(stack.backend())
                            ? Finding.warning(
                                    it.what() + ", but the backend block names another login",
                                    "check that a plain `" + user.engine() + " plan` stops at the lock")
                            : it)
                    .filter(it -> it.remedy().isPresent())
                    .ifPresent(it -> findings.add(it.about(stack.name())));
        }
        DoctorReport report = new DoctorReport(findings, true);
        terminal.print(report.lines(any -> true));
        return report.passes()
                ? Exit.DONE
                : new NextStep(terminal).say(Exit.STALLED, "correct what is marked !!, then run", user.again());
    }

    private void awaitClaim(ClusterStack stack, BackendCondition condition) {
        condition.awaitOtherThan(Reason.NOT_IMPORTED, Reason.OBSERVING, Reason.RELEASED);
        if (condition.is(Reason.PLAN_ACCESS)) {
            terminal.say("Checking that plans of " + stack.name() + " cannot read its state.");
            // A check run tests more, and the rest was reported before the switch.
            StackFindings.of(stack.client(), stack.name(), any -> {});
            InfrastructureStack checked = stack.stack();
            if (StackCheck.backendDenied(checked, checked.getSpec().version).orElse(false)) {
                condition.awaitOtherThan(Reason.PLAN_ACCESS);
            } else {
                StackCheck.backendResult(checked)
                        .ifPresent(result -> terminal.say("!! " + Sentences.visible(result.message)));
            }
        }
    }

    /** Says that these cutovers are complete, and prints the bucket policy. */
    void report() {
        if (stacks.isEmpty()) {
            return;
        }
        for (MovingStack stack : stacks) {
            terminal.say("The cutover of " + stack.name() + " is complete: Holdpoint applies its changes.");
            terminal.say(new BackendCondition(stack.cluster()).message());
        }
        terminal.say("");
        OuterPolicies.of(stacks.stream().map(MovingStack::cluster).toList(), user)
                .denials()
                .forEach(terminal::say);
        terminal.say("Also revoke the pipeline's credentials that can change the infrastructure.");
        terminal.say("");
    }

    private RoleModules modules() {
        return RoleModules.of(stacks.isEmpty() ? Optional.empty() : user.folder(), user.engine());
    }

    private static Map<String, S3Backend> backends(List<MovingStack> stacks) {
        Map<String, S3Backend> all = new TreeMap<>();
        stacks.forEach(it ->
                all.put(it.name(), S3Backend.of(it.cluster().stack().getSpec()).orElseThrow()));
        return all;
    }
}
