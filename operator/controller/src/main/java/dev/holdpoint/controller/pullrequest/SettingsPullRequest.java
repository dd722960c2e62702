package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits.Settings.Effect;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.review.text.SettingsNotice;
import dev.holdpoint.settings.proposal.EditSummary;
import dev.holdpoint.settings.proposal.FieldDifference;
import dev.holdpoint.settings.proposal.SettingsFiles;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, shows and merges a pull request that edits settings. The attestor verifies them again after the merge. */
final class SettingsPullRequest {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsPullRequest.class);

    private final Discussion discussion;
    private final ChangeContext context;
    private final SettingsProposal proposal;
    private final List<String> problems = new ArrayList<>();
    private final boolean catchesUp;
    private final LazyFact<List<UnmetRule>> unmet = new LazyFact<>(this::readRules);
    private boolean merged;

    /** The head must be fetched, and share history with the base branch. */
    SettingsPullRequest(Discussion discussion) {
        this.discussion = discussion;
        this.context = discussion.context();
        Repository git = context.repository();
        String folder = context.settings().repository().getSpec().settingsPath;
        String head = discussion.pull().headCommit();
        ThreeWayMerge merge = ThreeWayMerge.of(git, context.baseHead(), head)
                .orElseThrow(() -> new Stalled("the edits of commit " + head + " cannot be listed"));
        SettingsFiles fork = SettingsFiles.read(
                folder, git.tree(git.mergeBase(context.baseHead(), head).orElseThrow(), folder));
        SettingsFiles files = SettingsFiles.read(folder, git.tree(head, folder));
        proposal = SettingsProposal.between(SettingsSet.of(context.history()), fork, files);
        problems.addAll(proposal.problems());
        merge.edits().entrySet().stream()
                .filter(it -> !SettingsFiles.isRead(folder, it.getKey())
                        && !(it.getValue() == 0 && RepoPath.isSettings(it.getKey())))
                .findFirst()
                .ifPresent(it -> problems.add(
                        it.getKey() + " is no YAML file in " + folder + "; edit it in another pull request"));
        if (problems.isEmpty() && !merge.conflicts().isEmpty()) {
            problems.add("the base branch has other edits of the same settings; draft the edit again from there");
        }
        if (context.pullRequestCommits().hasChangeCommit(head)) {
            problems.add("the branch has a commit of a Holdpoint change; squash it");
        }
        // The author chooses where the branch starts, so the merge's result is compared with the base branch too.
        SettingsFiles base = SettingsFiles.read(folder, git.tree(context.baseHead(), folder));
        SettingsFiles result = problems.isEmpty()
                ? SettingsFiles.read(
                        folder,
                        git.tree(
                                git.write(new CommitDraft(
                                        List.of(),
                                        Optional.of(context.baseHead()),
                                        merge.writes(),
                                        PreviewCommit.OPERATOR,
                                        PreviewCommit.OPERATOR,
                                        Instant.EPOCH,
                                        "Merge\n",
                                        Optional.empty())),
                                folder))
                : base;
        result.problems().stream().filter(it -> !base.problems().contains(it)).forEach(problems::add);
        SettingsSet shown = proposal.after();
        if (proposal.missing().isEmpty()
                && result.objects().stream()
                        .anyMatch(it -> !shown.has(it)
                                && base.find(it)
                                        .filter(old -> SettingsSet.same(old.object(), it))
                                        .isEmpty())) {
            problems.add("a merge would give other settings than this branch has; merge the base branch into it");
        }
        catchesUp = result.objects().stream().anyMatch(base::isBehind)
                && base.objects().stream().noneMatch(result::isBehind);
    }

    /** Whether the repository has its settings in Git, and these paths include some. */
    static boolean isAmong(ChangeContext context, Set<String> edited) {
        String folder = context.settings().repository().getSpec().settingsPath;
        return folder != null && edited.stream().anyMatch(path -> RepoPath.isWithin(path, folder));
    }

    /** Opens the pull requests that the CLI has asked for, and returns their numbers. */
    static List<Long> openRequested(ChangeContext context, Forge forge) {
        List<Long> opened = new ArrayList<>();
        Repository git = context.repository();
        for (String request : context.refs().below(RefNames.SETTINGS_REQUESTS)) {
            String branch = RefNames.settingsBranchOf(request);
            // CI runs in the name of the account that opens a pull request, so the branch may have nothing else.
            if (git.bring(context.refs(), RefNames.HEADS + branch) instanceof UntrustedRef.Here(var head)
                    && context.pullRequestCommits()
                            .pending(head)
                            .filter(paths ->
                                    isAmong(context, paths) && paths.stream().allMatch(RepoPath::isSettings))
                            .isPresent()) {
                opened.add(forge.open(
                                branch,
                                context.settings().repository().getSpec().baseBranch,
                                SettingsNotice.title(CommitText.subject(git.commit(head))),
                                "The title is its author's. Holdpoint's comment says what these settings change, and who must sign.\n")
                        .number());
            } else {
                LOG.warn(
                        "branch={} gets no pull request: it is missing or too large, or has other edits than settings",
                        branch);
            }
            if (git.push(List.of(new RefMove(request, context.refs().at(request), Optional.empty())))
                    instanceof PushResult.Denied denied) {
                throw new Stalled("the operator may not delete " + request + ": " + denied.why());
            }
        }
        return opened;
    }

    Edits.Settings view() {
        return new Edits.Settings(
                effect(),
                proposal.missing().isEmpty(),
                discussion.pull().head().isEmpty(),
                proposal.onlyObserves(),
                new LazyFact<>(() -> MergeRules.isOutdated(context, discussion.forge(), discussion.pull())),
                new LazyFact<>(() -> unmet.get().stream().anyMatch(rule -> rule.kind() == UnmetRule.Kind.REVIEWS)),
                new LazyFact<>(() -> unmet.get().stream().anyMatch(rule -> rule.kind() != UnmetRule.Kind.REVIEWS)));
    }

    /** The required reviews and checks that are unmet. The forge names any other obstacle when it refuses the merge. */
    private List<UnmetRule> readRules() {
        Set<UnmetRule.Kind> required = Set.of(
                UnmetRule.Kind.REVIEWS,
                UnmetRule.Kind.CHECK_FAILED,
                UnmetRule.Kind.CHECK_PENDING,
                UnmetRule.Kind.CHECK_MISSING);
        try {
            return discussion.forge().unmetRules(discussion.pull()).stream()
                    .filter(rule -> required.contains(rule.kind()))
                    .toList();
        } catch (Stalled e) {
            LOG.warn("pull-request={} rules not read: {}", discussion.pull().number(), e.getMessage());
            return List.of();
        }
    }

    private Effect effect() {
        if (!problems.isEmpty()) {
            return Effect.INVALID;
        }
        if (proposal.edits().isEmpty()) {
            return catchesUp ? Effect.CATCH_UP : Effect.NONE;
        }
        return proposal.waits() ? Effect.AFTER_A_DAY : Effect.AT_ONCE;
    }

    String comment(IntakeStep.ShowSettings step) {
        EditSummary summary = EditSummary.of(proposal);
        List<String> values = proposal.edits().stream()
                .flatMap(edit -> Stream.concat(
                        Stream.of("# " + edit.document().id()),
                        FieldDifference.of(edit.before(), edit.after()).stream()))
                .toList();
        return new SettingsNotice(
                        summary.changes(), summary.looser(), values, problems, proposal.missing(), proposal.waits())
                .text(
                        discussion.pull().number(),
                        step.automatic(),
                        step.obstacle(),
                        problems.isEmpty() && !merged
                                ? unmet.get().stream().map(UnmetRule::text).toList()
                                : List.of());
    }

    Reply merge() {
        Reply reply = PullRequestMerge.askForge(
                context,
                discussion.forge(),
                discussion.pull(),
                proposal.edits().stream()
                        .map(edit -> edit.document().id() + ", signed by " + String.join(", ", edit.signers()))
                        .collect(Collectors.joining("\n")));
        merged = reply instanceof Reply.Done;
        return reply;
    }
}
