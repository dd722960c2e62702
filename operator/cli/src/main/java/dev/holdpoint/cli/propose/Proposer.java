package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.checkout.StackCheckout;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens one change from a checkout, for {@code propose} and for the MCP server. */
public final class Proposer {
    private final KubernetesClient client;
    private final StateClient cluster;
    private final String namespace;
    private final ProposalRequest request;
    private final Consumer<String> progress;
    private final Consumer<String> warnings;
    private final CredentialCheck credentials;
    private final EarlierProposals proposals;

    /** Whether an open change with the same title counts as an earlier attempt of this request. */
    private boolean once;

    public Proposer(
            KubernetesClient client,
            String namespace,
            ProposalRequest request,
            Consumer<String> progress,
            Consumer<String> warnings) {
        this.client = client;
        this.cluster = new StateClient(client);
        this.namespace = namespace;
        this.request = request;
        this.progress = progress;
        this.warnings = warnings;
        this.credentials = new CredentialCheck(client, warnings);
        this.proposals = new EarlierProposals(client, namespace);
    }

    /** @param leftOut edited or new files that are not in the change */
    public record Opened(InfrastructureChange change, List<String> leftOut, boolean onForge) {}

    public Opened open() {
        return request.reapply()
                ? reapply(request.stack(), proposals.refusedReapply(request))
                : propose(request.stack(), Optional.empty());
    }

    /** Like {@link #open}, for a caller that repeats a request when it misses the answer. Never ends another change. */
    public Opened openOnce() {
        once = true;
        return open();
    }

    private InfrastructureChange repeated(ChangeSpec asked, InfrastructureChange open) {
        if (!proposals.asksTheSame(asked, open)) {
            throw UserError.badInput("your change " + ChangeIds.of(open)
                    + " has this title, and other edits or options. Revise that change"
                    + (open.getSpec().stillDraft() ? " or mark it ready" : "")
                    + ", or give another --title for a separate one");
        }
        progress.accept("This change was already open.");
        return open;
    }

    /** Supersedes this change, whichever branch it was proposed from. */
    public Opened revise(InfrastructureChange earlier) {
        String name = earlier.getMetadata().getName();
        if (ChangeOrigin.of(earlier) instanceof ChangeOrigin.PullRequest pull) {
            throw UserError.badInput(
                    pull.parent().isEmpty()
                            ? name + " comes from the branch of pull request " + pull.number()
                                    + "; push to that branch to revise it"
                            : name + " is one stack's part of "
                                    + ChangeIds.of(pull.parent().get()) + "; revise that change");
        }
        if (!earlier.getSpec().requester.equals(cluster.user())) {
            throw UserError.badInput(name + " belongs to another requester; propose a change of your own");
        }
        if (!EarlierProposals.isRevisable(earlier)) {
            throw UserError.badInput(name
                    + " is withdrawn, being applied, merged or over, so it cannot be revised; propose a new change");
        }
        String stack = earlier.getSpec().stacks.getFirst();
        return ChangeOrigin.of(earlier).reapply()
                ? reapply(stack, Optional.of(earlier))
                : propose(stack, Optional.of(earlier));
    }

    private boolean onlyRefreshes() {
        return request.scope().refresh() == PlanScope.Refresh.ONLY;
    }

    private Opened reapply(String stack, Optional<InfrastructureChange> revised) {
        if (stack == null || request.base() != null) {
            throw UserError.badInput(
                    (onlyRefreshes() ? "--refresh-only" : "--reapply") + " needs --stack NAME, and takes no --base");
        }
        Reapply asked = Reapply.of(
                stack,
                ClusterObjects.all(client, InfrastructureStack.class),
                ClusterObjects.all(client, ChangeRepository.class));
        InfrastructureChange change = create(
                asked.spec(cluster.user(), request.replace(), request.expected()),
                request.title() == null && revised.isEmpty()
                        ? (onlyRefreshes() ? "Refresh the state" : Reapply.TITLE)
                        : request.title(),
                revised);
        progress.accept(
                "Change: " + new ChangeId(namespace, change.getMetadata().getName()) + " for the stack " + stack);
        return new Opened(change, List.of(), asked.onForge());
    }

    private Opened propose(String stackName, Optional<InfrastructureChange> revised) {
        WorkingTree tree = WorkingTree.around(request.folder());
        String base = request.base();
        List<String> replace = request.replace();
        List<String> expected = request.expected();
        StackChoice.Origin origin =
                StackChoice.origin(ClusterObjects.all(client, ChangeRepository.class), tree.remotes());
        List<InfrastructureStack> stacks = ClusterObjects.all(client, InfrastructureStack.class).stream()
                .filter(stack -> stack.getSpec()
                                .repository
                                .equals(origin.repository().getMetadata().getName())
                        && stack.getSpec().active())
                .toList();
        String from = Objects.requireNonNullElseGet(base, origin::base);
        if (base == null) {
            tree.fetch(origin.remote(), origin.repository().getSpec().baseBranch)
                    .ifPresent(why -> warnings.accept("cannot fetch " + from
                            + ", so edits that are already merged may be proposed again: " + Sentences.visible(why)));
        }
        WorkingTree.Edits edits = tree.since(from);
        new AppliedProposals(tree, cluster, namespace, origin.remote(), origin.base()).demandNoneTakenBack();
        Set<String> edited = edits.operations().keySet();
        if (edited.isEmpty()
                && stackName != null
                && base == null
                && request.scope().isPartial()) {
            return reapply(stackName, revised);
        }
        if (edited.isEmpty() && (replace.isEmpty() || stackName == null)) {
            throw nothingToPropose(from, edits);
        }
        boolean together = origin.repository().getSpec().forge != null
                && replace.isEmpty()
                && request.scope().isWhole();
        List<InfrastructureStack> chosen = stackName == null
                ? withRevisedStackFirst(StackChoice.of(stacks, tree.root(), edited, together), stacks, tree, together)
                : StackChoice.withRootsOf(
                        StackChoice.named(stacks, stackName),
                        stacks,
                        revised.map(it -> ChangeOrigin.of(it).files()).orElse(List.of()).stream()
                                .map(file -> file.path)
                                .toList());
        InfrastructureStack stack = chosen.getFirst();
        String name = stack.getMetadata().getName();
        List<String> paths = StackChoice.editable(chosen, stacks, tree.root(), edited);
        if (paths.isEmpty() && replace.isEmpty()) {
            throw UserError.badInput("no edited file is in the folders of the stack " + name + ": "
                    + StackChoice.scope(stack).folders());
        }
        List<FileEditSpec> files = Proposal.files(tree, edits.operations(), paths);
        credentials.edits(files, tree, from, stack.getSpec());
        chosen.forEach(one -> scan(tree, one));
        paths.forEach(path -> progress.accept(label(edits.operations().get(path)) + path));
        List<String> leftOut = new ArrayList<>(
                edited.stream().filter(path -> !paths.contains(path)).toList());
        leftOut.forEach(path -> progress.accept("Left out, because it is outside the stack: " + path));
        StackChoice.newRootAdvice(stacks, tree.root(), leftOut).ifPresent(progress);
        for (String path : StackChoice.editable(chosen, stacks, tree.root(), edits.untracked())) {
            leftOut.add(path);
            progress.accept("Left out until you `git add` it: " + path);
        }

        ChangeSpec asked = new ChangeSpec();
        asked.requester = cluster.user();
        asked.stacks = List.of(name);
        asked.source.files = paths.isEmpty() ? null : files;
        asked.replace = replace.isEmpty() ? null : replace;
        asked.intent = expected.isEmpty() ? null : Proposal.intent(expected);
        Optional<InfrastructureChange> earlier = revised.or(() -> tree.proposed(name)
                .filter(it -> !request.separate())
                .flatMap(it -> cluster.change(namespace, it))
                .filter(it -> it.getSpec().stacks.contains(name)
                        && EarlierProposals.isRevisable(it)
                        && isOwnOrWarn(it, asked.requester)));
        if (!paths.isEmpty()) {
            asked.source.baseCommit = tree.forkFrom(origin.base())
                    .or(() -> tree.forkFrom(from))
                    .map(fork -> baseCommit(tree, fork, paths, earlier))
                    .orElseThrow();
        }
        InfrastructureChange change = create(asked, request.title(), earlier);
        chosen.forEach(one ->
                tree.remember(one.getMetadata().getName(), change.getMetadata().getName()));
        if (change.getSpec().source.baseCommit == null && !Collections.disjoint(paths, edits.outdated())) {
            warnings.accept(
                    "the installed Holdpoint is too old to merge edits, so this change undoes newer commits to its files. Run `git rebase --autostash "
                            + ShellWord.of(from) + "`, and propose again");
        }
        progress.accept(
                "Change: " + new ChangeId(namespace, change.getMetadata().getName())
                        + (chosen.size() == 1 ? " for the stack " : " for the stacks ") + StackChoice.names(chosen)
                        + (change.getSpec().supersedes == null ? "" : "; it replaces " + change.getSpec().supersedes));
        return new Opened(change, leftOut, origin.repository().getSpec().forge != null);
    }

    /** A revision must name the stack of the change that it supersedes, also if it now edits more stacks, or fewer. */
    private List<InfrastructureStack> withRevisedStackFirst(
            List<InfrastructureStack> chosen, List<InfrastructureStack> all, WorkingTree tree, boolean together) {
        Stream<InfrastructureStack> revised = chosen.stream()
                .filter(any -> together && !request.separate())
                .flatMap(it ->
                        tree
                                .proposed(it.getMetadata().getName())
                                .flatMap(name -> cluster.change(namespace, name))
                                .stream())
                .filter(it -> EarlierProposals.isRevisable(it)
                        && it.getSpec().requester.equals(cluster.user()))
                .limit(1)
                .flatMap(it -> all.stream()
                        .filter(stack ->
                                it.getSpec().stacks.contains(stack.getMetadata().getName())));
        return Stream.concat(revised, chosen.stream()).distinct().toList();
    }

    /** Avoids the operations' names, which read like the actions of a plan. */
    private static String label(EditOperation operation) {
        return switch (operation) {
            case Create -> "New file: ";
            case Replace -> "Edited file: ";
            case Delete -> "Deleted file: ";
        };
    }

    private boolean isOwnOrWarn(InfrastructureChange earlier, String user) {
        String requester = earlier.getSpec().requester;
        if (!requester.equals(user)) {
            warnings.accept(
                    "this branch's open change " + ChangeIds.of(earlier) + " is not revised, because it belongs to "
                            + requester + " and you are " + user + ". Revising it takes that requester's --kubeconfig");
        }
        return requester.equals(user);
    }

    private static UserError nothingToPropose(String base, WorkingTree.Edits edits) {
        return UserError.badInput("the checkout has no edits since " + base + ". "
                + (edits.untracked().isEmpty()
                        ? "To only replace a resource, give --replace and --stack. To correct drift, give --reapply and --stack."
                        : "A new file such as "
                                + Sentences.visible(edits.untracked().getFirst())
                                + " counts after `git add`."));
    }

    /** A pull that leaves the edited files alone must not turn a repeated proposal into a revision. */
    private static String baseCommit(
            WorkingTree tree, String fork, List<String> paths, Optional<InfrastructureChange> earlier) {
        return earlier.map(it -> it.getSpec().source.baseCommit)
                .filter(before -> tree.isUnchanged(before, fork, paths))
                .orElse(fork);
    }

    private void scan(WorkingTree tree, InfrastructureStack stack) {
        List<String> refusals = request.scan() ? new StackCheckout(tree.root(), stack.getSpec()).refusals() : List.of();
        if (!refusals.isEmpty()) {
            throw UserError.refused(
                    "the scan refuses the stack " + stack.getMetadata().getName() + ", so no change was opened:"
                            + refusals.stream()
                                    .map(line -> "\n  " + Sentences.visible(line))
                                    .collect(Collectors.joining()));
        }
    }

    private void demandDrafts(String stack) {
        if (request.draft()
                && StackChoice.named(ClusterObjects.all(client, InfrastructureStack.class), stack)
                                .getSpec()
                                .drafts
                        == null) {
            throw UserError.badInput(
                    "the stack " + stack
                            + " does not allow drafts. Leave out --draft to call reviewers at once, or have `drafts: {}` signed in its settings");
        }
    }

    /** An open change that already asks for the same is kept, along with its approvals. */
    private InfrastructureChange create(ChangeSpec asked, String title, Optional<InfrastructureChange> earlier) {
        PlanScopes.write(request.scope(), asked);
        if (request.draft() || earlier.filter(it -> it.getSpec().stillDraft()).isPresent()) {
            demandDrafts(asked.stacks.getFirst());
            asked.draft = true;
        }
        Optional<ChangeSpec> before = earlier.map(InfrastructureChange::getSpec);
        asked.title = Optional.ofNullable(title)
                .map(credentials::masked)
                .or(() -> before.map(it -> it.title))
                .orElseThrow(() -> UserError.badInput("a new change needs --title"));
        asked.reasoning = Optional.ofNullable(request.reason())
                .map(credentials::masked)
                .or(() -> before.map(it -> it.reasoning))
                .orElse(asked.title);
        Optional<InfrastructureChange> attempt = once ? proposals.withSameTitle(asked) : Optional.empty();
        if (attempt.isPresent()) {
            return repeated(asked, attempt.get());
        }
        if (earlier.isPresent() && proposals.canKeep(earlier.get(), asked)) {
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
                throw UserError.badInput(Sentences.visible(e.getStatus().getMessage()));
            }
            throw KubeFailure.of("create the change", e);
        }
    }
}
