package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.StackCheckout;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code propose}: opens a change with the edits of a checkout. */
@Command(
        name = "propose",
        mixinStandardHelpOptions = true,
        description = {
            "Opens a change with the edits of a checkout, committed or not, and prints its pull request."
                    + " Run again on the same branch, it replaces that change with the current edits.",
            "Exit 0 when the change is open; 2 for bad input; 4 when it is refused; 6 when an administrator must act."
        })
public final class ProposeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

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
            names = "--reapply",
            description = "propose no edits, and apply the base branch to --stack again to correct drift;"
                    + " needs no checkout")
    private boolean reapply;

    @Option(
            names = "--base",
            paramLabel = "REVISION",
            description = "compare with this revision, instead of fetching the base branch")
    private String base;

    @Option(names = "--new", description = "open a separate change, and leave the earlier one open")
    private boolean separate;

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
    public Integer call() {
        return UserError.reported(spec, () -> {
            if (reapply) {
                return reapply();
            }
            WorkingTree tree = WorkingTree.around(folder);
            try (KubernetesClient client = options.client()) {
                return propose(client, tree);
            }
        });
    }

    private int reapply() {
        if (stackName == null || base != null) {
            throw new UserError(Exit.BAD_INPUT, "--reapply needs --stack NAME, and takes no --base");
        }
        try (KubernetesClient client = options.client()) {
            Reapply asked = Reapply.of(
                    stackName, list(client, InfrastructureStack.class), list(client, ChangeRepository.class));
            StateClient cluster = new StateClient(client);
            title = Objects.requireNonNullElse(title, Reapply.TITLE);
            InfrastructureChange change = open(client, asked.spec(cluster.user(), replace, expected), Optional.empty());
            say("Change: " + namespace + "/" + change.getMetadata().getName() + " for the stack " + stackName);
            return report(
                    new ProposalProgress(cluster, asked.onForge()).follow(change, Duration.ofSeconds(wait)), List.of());
        }
    }

    private int propose(KubernetesClient client, WorkingTree tree) {
        StackChoice.Origin origin = StackChoice.origin(list(client, ChangeRepository.class), tree.remotes());
        List<InfrastructureStack> stacks = list(client, InfrastructureStack.class).stream()
                .filter(stack -> stack.getSpec()
                        .repository
                        .equals(origin.repository().getMetadata().getName()))
                .toList();
        String from = Objects.requireNonNullElseGet(base, origin::base);
        if (base == null) {
            tree.fetch(origin.remote(), origin.repository().getSpec().baseBranch)
                    .ifPresent(why -> {
                        spec.commandLine()
                                .getErr()
                                .println("warning: cannot fetch " + from
                                        + ", so this change could undo newer commits to its files: "
                                        + Sentences.visible(why));
                        spec.commandLine().getErr().flush();
                    });
        }
        WorkingTree.Edits edits = tree.since(from);
        Set<String> edited = edits.operations().keySet();
        if (edited.isEmpty() && (replace.isEmpty() || stackName == null)) {
            throw nothingToPropose(from, edits);
        }
        InfrastructureStack stack =
                stackName == null ? StackChoice.of(stacks, tree.root(), edited) : StackChoice.named(stacks, stackName);
        String name = stack.getMetadata().getName();
        List<String> paths = StackChoice.editable(stack, stacks, edited);
        if (paths.isEmpty() && replace.isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "no edited file is in the folders of the stack " + name + ": "
                            + StackChoice.scope(stack).folders());
        }
        check(tree, stack, paths.stream().filter(edits.outdated()::contains).toList(), from);
        paths.forEach(path -> say(edits.operations().get(path) + " " + path));
        List<String> leftOut = new ArrayList<>(
                edited.stream().filter(path -> !paths.contains(path)).toList());
        leftOut.forEach(path -> say("Left out, because it is outside the stack: " + path));
        for (String path : StackChoice.editable(stack, stacks, edits.untracked())) {
            leftOut.add(path);
            say("Left out until you `git add` it: " + path);
        }

        StateClient cluster = new StateClient(client);
        ChangeSpec asked = new ChangeSpec();
        asked.requester = cluster.user();
        asked.stacks = List.of(name);
        asked.source.files = paths.isEmpty() ? null : Proposal.files(tree, edits.operations(), paths);
        asked.replace = replace.isEmpty() ? null : replace;
        asked.intent = expected.isEmpty() ? null : Proposal.intent(expected);
        Optional<InfrastructureChange> earlier = tree.proposed(name)
                .filter(it -> !separate)
                .flatMap(it -> cluster.change(namespace, it))
                .filter(it -> it.getSpec().requester.equals(asked.requester) && isRevisable(it));
        InfrastructureChange change = open(client, asked, earlier);
        tree.remember(name, change.getMetadata().getName());
        say("Change: " + namespace + "/" + change.getMetadata().getName() + " for the stack " + name
                + (change.getSpec().supersedes == null ? "" : "; it replaces " + change.getSpec().supersedes));
        boolean onForge = origin.repository().getSpec().forge != null;
        return report(new ProposalProgress(cluster, onForge).follow(change, Duration.ofSeconds(wait)), leftOut);
    }

    private static <T extends HasMetadata> List<T> list(KubernetesClient client, Class<T> kind) {
        return KubeFailure.of(
                "list the " + HasMetadata.getPlural(kind),
                () -> client.resources(kind).list().getItems());
    }

    private static UserError nothingToPropose(String base, WorkingTree.Edits edits) {
        return new UserError(
                Exit.BAD_INPUT,
                "the checkout has no edits since " + base + ". "
                        + (edits.untracked().isEmpty()
                                ? "To only replace a resource, give --replace and --stack. To correct drift, give --reapply and --stack."
                                : "A new file such as "
                                        + Sentences.visible(edits.untracked().getFirst())
                                        + " counts after `git add`."));
    }

    private void check(WorkingTree tree, InfrastructureStack stack, List<String> outdated, String from) {
        // A change contains whole files, so an old copy would undo the newer commits.
        if (!outdated.isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    Sentences.visible(String.join(", ", outdated)) + " also changed on " + from
                            + "; rebase on it or merge it first");
        }
        List<String> refusals = noScan ? List.of() : new StackCheckout(tree.root(), stack.getSpec()).refusals();
        if (!refusals.isEmpty()) {
            throw new UserError(
                    Exit.REFUSED,
                    "the scan refuses the stack " + stack.getMetadata().getName() + ", so no change was opened:"
                            + refusals.stream()
                                    .map(line -> "\n  " + Sentences.visible(line))
                                    .collect(Collectors.joining()));
        }
    }

    private static boolean isRevisable(InfrastructureChange change) {
        return change.getSpec().withdrawal == null
                && switch (ChangeState.phase(change)) {
                    case Pending, Open, Planning, AwaitingApproval, Approved, Refused, Rejected, Failed -> true;
                    case Applying, Applied, Withdrawn, Superseded, Expired -> false;
                };
    }

    /** An open change that already asks for the same is kept, along with its approvals. */
    private InfrastructureChange open(
            KubernetesClient client, ChangeSpec asked, Optional<InfrastructureChange> earlier) {
        Optional<ChangeSpec> before = earlier.map(InfrastructureChange::getSpec);
        asked.title = Optional.ofNullable(title)
                .or(() -> before.map(it -> it.title))
                .orElseThrow(() -> new UserError(Exit.BAD_INPUT, "a new change needs --title"));
        asked.reasoning = Optional.ofNullable(reason)
                .or(() -> before.map(it -> it.reasoning))
                .orElse(asked.title);
        asked.supersedes = before.map(it -> it.supersedes).orElse(null);
        var json = client.getKubernetesSerialization();
        if (earlier.isPresent()
                && ChangeState.isOpen(earlier.get())
                && json.asJson(asked).equals(json.asJson(before.get()))) {
            return earlier.get();
        }
        asked.supersedes = earlier.map(it -> it.getMetadata().getName()).orElse(null);
        InfrastructureChange change = new InfrastructureChange();
        change.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withGenerateName(Proposal.namePrefix(asked.title))
                .build());
        change.setSpec(asked);
        try {
            return client.resource(change).create();
        } catch (KubernetesClientException e) {
            if (KubeFailure.isInvalid(e)) {
                throw new UserError(
                        Exit.BAD_INPUT, Sentences.visible(e.getStatus().getMessage()));
            }
            throw KubeFailure.of("create the change", e);
        }
    }

    private int report(InfrastructureChange change, List<String> leftOut) {
        ProposalResult result = ProposalResult.of(change, leftOut);
        if (results.areJson()) {
            results.print(result);
        }
        result.lines().forEach(this::say);
        if (!ChangeState.isOpen(change)) {
            throw new UserError(
                    Exit.REFUSED, result.change() + " is " + result.phase() + "." + ChangeState.reasons(change));
        }
        return ChangeState.needsAdministrator(change) || ProposalProgress.forgeNeedsAdministrator(change)
                ? Exit.STALLED
                : Exit.DONE;
    }

    private void say(String line) {
        if (!results.areJson()) {
            spec.commandLine().getOut().println(Sentences.visible(line));
            spec.commandLine().getOut().flush();
        }
    }
}
