package dev.holdpoint.cli.propose;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PlanDiffs;
import dev.holdpoint.cli.PlanFindings;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.text.ChangeProgress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code propose}: opens a change with the edits of a checkout. */
@Command(
        name = "propose",
        description = {
            "Opens a change with the edits of a checkout, committed or not, and prints its plan's diff and its pull request."
                    + " Run again on the same branch, it replaces that change with the current edits.",
            "Exit 0 when the change is open; 2 for bad input; 4 when it is refused; 6 when an administrator must act."
        })
public final class ProposeCommand extends CliCommand {
    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private Results results = new Results();

    @Option(names = "-C", paramLabel = "DIR", description = "a folder of the checkout (default: the current one)")
    private Path folder = Path.of(".");

    @Option(names = "--title", paramLabel = "TEXT", description = "one line; a revision keeps the earlier title")
    private String title;

    @Option(names = "--reason", paramLabel = "TEXT", description = "why the change is needed (default: the title)")
    private String reason;

    @Option(names = "--stack", paramLabel = "NAME", description = "default: the stack that uses the edited files")
    private String stackName;

    @Option(
            names = "--expect",
            paramLabel = "EFFECT[:TYPE]=COUNT",
            description = "the most that the plan may do, such as delete:aws_instance=1; repeat it for each effect."
                    + " Without it, a plan that deletes, replaces or forgets is refused")
    private List<String> expected = new ArrayList<>();

    @Option(
            names = "--replace",
            paramLabel = "ADDRESS",
            description = "a resource to replace, as for `terraform plan -replace`")
    private List<String> replace = new ArrayList<>();

    @Option(
            names = "--target",
            paramLabel = "ADDRESS",
            description = "plan only this resource or module; the edits are merged only after a later full plan")
    private List<String> targets = new ArrayList<>();

    @Option(
            names = "--refresh-only",
            description = "propose no edits, and update the state of --stack from the cloud; needs no checkout")
    private boolean refreshOnly;

    @Option(
            names = "--no-refresh",
            description = "read no resource, so that a `removed` block can take an unreadable one out of the state")
    private boolean noRefresh;

    @Option(
            names = "--reapply",
            description = "propose no edits, and apply the base branch to --stack again to correct drift;"
                    + " needs no checkout")
    private boolean reapply;

    @Option(
            names = "--base",
            paramLabel = "REVISION",
            description = "compare with this revision, instead of fetching the base branch")
    private String base;

    @Option(
            names = "--draft",
            description =
                    "plan without calling reviewers; the change and its revisions stay drafts until `holdpoint ready`")
    private boolean draft;

    @Option(names = "--new", description = "open a separate change, and leave the earlier one open")
    private boolean separate;

    @Option(
            names = "--supersedes",
            paramLabel = "CHANGE",
            description =
                    "revise this change of yours, whichever branch it came from: its name, or its pull request's number or URL")
    private String supersedes;

    @Option(names = "--no-scan", description = "leave the scan to the operator")
    private boolean noScan;

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the change (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "how long to wait for the plan (default: ${DEFAULT-VALUE})")
    private int wait = 600;

    @Override
    protected int run() {
        ProposalRequest request = new ProposalRequest(
                folder,
                title,
                reason,
                stackName,
                expected,
                replace,
                ProposalRequest.scopeOf(targets, refreshOnly, noRefresh),
                reapply || refreshOnly,
                base,
                separate,
                !noScan,
                draft);
        try (KubernetesClient client = options.in(folder).client()) {
            Proposer.Opened opened = supersedes == null
                    ? new Proposer(client, namespace, request, this::say, this::warn).open()
                    : revise(client, request);
            return report(
                    new ProposalProgress(new StateClient(client), opened.onForge())
                            .follow(opened.change(), Duration.ofSeconds(wait)),
                    opened.leftOut(),
                    new StateClient(client));
        }
    }

    private Proposer.Opened revise(KubernetesClient client, ProposalRequest request) {
        if (separate || reapply || stackName != null) {
            throw UserError.badInput(
                    "a revision has the stack of the change that it supersedes; leave out --new, --reapply and --stack");
        }
        InfrastructureChange earlier = new ChangeFinder(client, namespace).find(supersedes);
        return new Proposer(client, earlier.getMetadata().getNamespace(), request, this::say, this::warn)
                .revise(earlier);
    }

    private void warn(String line) {
        terminal.note("warning: " + line);
    }

    private int report(InfrastructureChange change, List<String> leftOut, StateClient cluster) {
        ProposalResult result = ProposalResult.of(
                change, new PlanFindings(cluster).of(change), leftOut, new PlanDiffs(cluster).of(change));
        if (results.areJson()) {
            terminal.json(result);
        }
        result.lines().forEach(this::say);
        // A split change stays in its phase when one of its stacks is refused.
        boolean refusedInPart = change.getSpec().stillDraft()
                && result.phase() == Phase.Planning
                && change.getStatus().members != null
                && !PlanFindings.own(change).isEmpty();
        if ((!ChangeState.isOpen(change) && !ChangeProgress.of(change).awaitsRejecters()) || refusedInPart) {
            throw UserError.refused(
                    result.change() + " is " + (refusedInPart ? "refused for a stack" : result.phase()) + "."
                            + ChangeState.reasons(change)
                            + DeclaringCommand.of(parsed().originalArgs(), result.findings())
                                    .map(line -> "\nIf all of that is intended, run:\n  " + line)
                                    .orElse(""));
        }
        return ChangeState.needsAdministrator(change)
                        || ChangeProgress.of(change).forgeNeedsAdministrator()
                ? Exit.STALLED
                : Exit.DONE;
    }

    private void say(String line) {
        if (!results.areJson()) {
            terminal.say(line);
        }
    }
}
