package dev.holdpoint.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.check.PlanCheck;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.follow.ChangeFollower;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.cli.follow.ChangeStanding;
import dev.holdpoint.cli.follow.RedactedLog;
import dev.holdpoint.cli.follow.ResourceListing;
import dev.holdpoint.cli.propose.ProposalRequest;
import dev.holdpoint.cli.propose.Proposer;
import dev.holdpoint.mcp.ToolResults.ChangeResult;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The work behind each tool. Each call connects anew, so the server starts without a cluster and sees a renewed token.
 *
 * @param folder against which the agent's paths are resolved
 */
record AgentTools(ClusterOptions cluster, String namespace, Path folder) {
    private static final int USUAL_WAIT = 30;
    private static final int MOST_RESOURCES = 200;
    private static final int MOST_CHANGES = 30;

    /** Most clients give up on a call after 60 seconds. */
    private static final int LONGEST_WAIT = 45;

    ToolResults.StackListing stacks() {
        return connected(changes -> new ToolResults.StackListing(changes.stacks().stream()
                .map(stack -> new ToolResults.ListedStack(
                        stack.getMetadata().getName(),
                        stack.getSpec().repository,
                        Objects.requireNonNullElse(stack.getSpec().path, ""),
                        orEmpty(stack.getSpec().sharedPaths),
                        Objects.toString(stack.getSpec().stage, null),
                        orEmpty(stack.getSpec().requesters),
                        stack.getSpec().observes(),
                        stack.getSpec().drafts != null))
                .toList()));
    }

    ResourceListing resources(ToolArguments.ResourcesArguments asked) {
        return connected(changes -> changes.resources(asked.stack(), asked.filter(), MOST_RESOURCES));
    }

    ToolResults.OwnChanges changes() {
        return connected(changes -> {
            String user = changes.user();
            List<ChangeReport> own = changes.list().stream()
                    .filter(it -> user.equals(it.requester()))
                    .sorted(Comparator.comparing(ChangeReport::hasEnded))
                    .toList();
            return new ToolResults.OwnChanges(
                    own.stream()
                            .limit(MOST_CHANGES)
                            .map(ToolResults.ListedChange::of)
                            .toList(),
                    own.size());
        });
    }

    ToolResults.CheckedPlan check(ToolArguments.CheckArguments asked) {
        try {
            return ToolCatalog.JSON.readValue(PlanCheck.json(resolve(asked.planFile())), ToolResults.CheckedPlan.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the verdict is not JSON", e);
        }
    }

    ChangeResult propose(ToolArguments.ProposeArguments asked) {
        long end = deadline(asked.waitSeconds());
        ProposalRequest request = new ProposalRequest(
                checkout(asked.directory()),
                asked.title(),
                asked.reason(),
                asked.stack(),
                orEmpty(asked.expect()),
                orEmpty(asked.replace()),
                ProposalRequest.scopeOf(orEmpty(asked.targets()), asked.refreshOnly(), asked.noRefresh()),
                asked.reapply() || asked.refreshOnly(),
                null,
                true,
                true,
                asked.draft());
        return connected(changes -> {
            List<String> notes = new ArrayList<>();
            return planned(
                    changes, changes.proposer(namespace, request, notes::add).openOnce(), end, notes);
        });
    }

    ChangeResult revise(ToolArguments.ReviseArguments asked) {
        long end = deadline(asked.waitSeconds());
        ProposalRequest request = new ProposalRequest(
                checkout(asked.directory()),
                asked.title(),
                asked.reason(),
                null,
                orEmpty(asked.expect()),
                orEmpty(asked.replace()),
                ProposalRequest.scopeOf(orEmpty(asked.targets()), asked.refreshOnly(), asked.noRefresh()),
                false,
                null,
                true,
                true,
                asked.draft());
        return connected(changes -> {
            InfrastructureChange earlier = changes.read(asked.change());
            List<String> notes = new ArrayList<>();
            Proposer proposer = changes.proposer(earlier.getMetadata().getNamespace(), request, notes::add);
            return planned(changes, proposer.revise(earlier), end, notes);
        });
    }

    private static ChangeResult planned(ChangeFollower changes, Proposer.Opened opened, long end, List<String> notes) {
        ChangeReport report = ChangeReport.of(opened.change());
        try {
            report = changes.await(report.change(), ChangeFollower.Until.planned, left(end));
            return withDiff(changes, report.change(), notes);
        } catch (Unavailable e) {
            // An error would make the agent propose the same edits twice.
            notes.add("The change is open, but its status may be out of date: " + e.getMessage());
            return ChangeResult.of(report, notes);
        }
    }

    private static ChangeResult withDiff(ChangeFollower changes, String name, List<String> notes) {
        InfrastructureChange change = changes.read(name);
        return ChangeResult.of(
                change, changes.findings().of(change), changes.diffs().of(change), notes);
    }

    ChangeResult ready(ToolArguments.ReadyArguments asked) {
        long end = deadline(asked.waitSeconds());
        return connected(changes -> {
            InfrastructureChange draft = changes.read(asked.change());
            changes.markReady(draft);
            ChangeReport report =
                    changes.await(ChangeIds.of(draft).toString(), ChangeFollower.Until.planned, left(end));
            return withDiff(changes, report.change(), List.of());
        });
    }

    ChangeResult status(ToolArguments.ReadArguments asked) {
        return connected(changes -> {
            InfrastructureChange change = changes.read(asked.change());
            return ChangeResult.of(
                    change,
                    changes.findings().of(change),
                    asked.resource() == null
                            ? changes.diffs().of(change)
                            : Optional.of(changes.diffs().of(change, asked.resource())),
                    List.of());
        });
    }

    /** Never the full log, even if the kubeconfig could read it. */
    RedactedLog log(ToolArguments.StatusArguments asked) {
        return connected(changes -> RedactedLog.of(changes.read(asked.change())));
    }

    ChangeResult await(ToolArguments.WaitArguments asked) {
        long end = deadline(asked.waitSeconds());
        ChangeFollower.Until until = Objects.requireNonNullElse(asked.until(), ChangeFollower.Until.applied);
        return connected(changes -> {
            ChangeReport report = changes.await(asked.change(), until, left(end));
            // An agent that waits for approvals calls this many times, and has read the diff.
            return until == ChangeFollower.Until.planned
                            || report.state() == ChangeStanding.draft
                            || report.state() == ChangeStanding.needs_revision
                    ? withDiff(changes, report.change(), List.of())
                    : ChangeResult.of(report, List.of());
        });
    }

    ChangeResult withdraw(ToolArguments.WithdrawArguments asked) {
        return connected(changes -> ChangeResult.of(changes.withdraw(asked.change(), asked.reason()), List.of()));
    }

    private <T> T connected(Function<ChangeFollower, T> call) {
        try (ChangeFollower changes = ChangeFollower.connect(cluster, namespace)) {
            return call.apply(changes);
        }
    }

    /** Git runs programs that a repository's configuration names, so the agent cannot choose the repository. */
    private Path checkout(String directory) {
        Path asked = resolve(directory);
        if (directory != null
                && (repository(asked).isEmpty() || !repository(asked).equals(repository(folder)))) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "`directory` must be in the checkout in which the server runs, or in one of its worktrees."
                            + " For another checkout, start `holdpoint mcp` with -C");
        }
        return asked;
    }

    private static Optional<String> repository(Path folder) {
        GitWork.Result found = new GitWork(folder).attempt("rev-parse", "--path-format=absolute", "--git-common-dir");
        return found.exit() == 0 ? Optional.of(found.output().strip()) : Optional.empty();
    }

    private Path resolve(String path) {
        if (path != null && path.indexOf('\0') >= 0) {
            throw new UserError(Exit.BAD_INPUT, "a path cannot contain a NUL character");
        }
        return path == null ? folder : folder.resolve(path);
    }

    private static long deadline(Integer seconds) {
        return System.nanoTime()
                + Duration.ofSeconds(seconds == null ? USUAL_WAIT : Math.min(Math.max(seconds, 0), LONGEST_WAIT))
                        .toNanos();
    }

    private static Duration left(long end) {
        return Duration.ofNanos(end - System.nanoTime());
    }

    private static List<String> orEmpty(List<String> list) {
        return list == null ? List.of() : list;
    }
}
