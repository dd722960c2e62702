package dev.holdpoint.mcp;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.ReportedWait;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.cli.follow.ChangeStanding;
import dev.holdpoint.cli.propose.DeclaringCommand;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.review.text.DiffBlocks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The results of the tools. */
final class ToolResults {
    private ToolResults() {}

    record StackListing(@JsonProperty(required = true) List<ListedStack> stacks) {}

    record ListedStack(
            @JsonProperty(required = true) String name,
            String repository,

            @JsonPropertyDescription("Folder of the root module in the repository.")
            String path,

            @JsonPropertyDescription("Other folders that a change to this stack may edit.")
            List<String> sharedPaths,

            String stage,

            @JsonPropertyDescription("The users who may propose changes.")
            List<String> requesters,

            @JsonPropertyDescription(
                    "True if Holdpoint only reviews changes as advice, and the team merges and applies them.")
            boolean observes,

            @JsonPropertyDescription("True if the stack allows drafts.")
            boolean drafts) {}

    record OwnChanges(@JsonProperty(required = true) List<ListedChange> changes, Integer total) {}

    record ListedChange(
            String change, String title, String stack, ChangeStanding state, String summary, String review) {
        static ListedChange of(ChangeReport it) {
            return new ListedChange(it.change(), it.title(), it.stack(), it.state(), it.summary(), it.review());
        }
    }

    /** A part of {@code holdpoint.dev/verdict/v1}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record CheckedPlan(
            @JsonProperty(required = true)
            @JsonPropertyDescription("refused; humans if approval is required; nobody if not.")
            String verdict,

            String tier,

            @JsonPropertyDescription("Number of resources by effect.")
            Map<String, Integer> counts,

            List<CheckedFinding> findings) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record CheckedFinding(String rule, String severity, String tier, String address, String saw, List<String> remedy) {}

    record ChangeResult(
            @JsonProperty(required = true) ChangeReport status,

            @JsonProperty(required = true) @JsonPropertyDescription("What to do now.")
            String next,

            @JsonPropertyDescription("The files that were proposed or left out, and warnings.")
            List<String> notes,

            @JsonPropertyDescription("The plan's diff, redacted as for reviewers.")
            String diff,

            @JsonPropertyDescription("The declaration that a refused plan needs, if its effects are intended.")
            List<String> expect) {
        static ChangeResult of(ChangeReport status, List<String> notes) {
            return new ChangeResult(status, next(status), notes, null, null);
        }

        static ChangeResult of(
                InfrastructureChange change, List<FindingStatus> findings, Optional<String> diff, List<String> notes) {
            ChangeReport status = ChangeReport.of(change, findings);
            String more = diff.filter(it -> DiffBlocks.of(it).isShortened()).isPresent()
                    ? " The diff is shortened: get_change with `resource` shows one resource."
                    : "";
            return new ChangeResult(
                    status,
                    next(status) + more,
                    notes,
                    diff.orElse(null),
                    Optional.of(DeclaringCommand.expected(findings))
                            .filter(all -> !all.isEmpty())
                            .orElse(null));
        }

        private static String next(ChangeReport status) {
            if (status.waitsForBranchRules() != null && status.state() != ChangeStanding.needs_administrator) {
                return "The change is approved, and waits for the repository's branch rules, which the message names. If a check"
                        + " fails because of your edits, correct them and call revise_change. Otherwise give the user the message, or call wait_for_change.";
            }
            ReportedWait waiting = status.waiting();
            WaitReason reason = waiting == null
                    ? WaitReason.NOTHING
                    : WaitReason.named(waiting.reason()).orElseThrow();
            if (reason == WaitReason.MERGE && status.state() != ChangeStanding.working) {
                return "The change is applied, and its merge needs a person. Do not revise it. Give the user the message and its link.";
            }
            if (status.state() == ChangeStanding.working && waiting != null && waiting.blockedBy() != null) {
                return "The change waits for " + waiting.blockedBy()
                        + ", and continues by itself. Do not propose it again; call wait_for_change.";
            }
            if (reason == WaitReason.REJECTION && status.state() == ChangeStanding.needs_revision) {
                return "A reviewer rejected the change. Read status.feedback, which quotes the reviewers; if it gives no reason, ask the user."
                        + " Edit the files and call revise_change, or push if you opened the pull request from a branch."
                        + " The revision continues on the same pull request.";
            }
            if (status.draft() != null && status.state() == ChangeStanding.needs_approval) {
                return "A person must allow these edits before they are planned, and nobody is told about a draft. Give the user the review link, or call ready_change.";
            }
            boolean open = Set.of(ChangeStanding.draft, ChangeStanding.needs_approval, ChangeStanding.needs_revision)
                    .contains(status.state());
            if (open && status.findings().stream().anyMatch(it -> RuleBook.undoesWork(it.rule()))) {
                return "The plan undoes changes that were made outside Holdpoint. Tell the user what the findings name, and follow their"
                        + " remedies to keep those changes. Only the user can decide to undo them. "
                        + usual(status.state());
            }
            return usual(status.state());
        }

        private static String usual(ChangeStanding state) {
            return switch (state) {
                case draft ->
                    "Read the diff and the findings. If they are what you intend, call ready_change. Otherwise edit the files and call revise_change, or call withdraw_change.";
                case working -> "Holdpoint is working on the change. Call wait_for_change.";
                case needs_approval ->
                    "People must approve, and you cannot. Give the user the review link."
                            + " Call wait_for_change if you need the result.";
                case needs_revision ->
                    "Read the message and the findings, follow their remedies, and call"
                            + " revise_change. Declare a delete or a replacement only if the user wants it.";
                case needs_administrator ->
                    "An administrator must act. Give the user the message, and do not work around it.";
                case applied ->
                    "The change is applied. Update the checkout from the base branch before the next change.";
                case reviewed ->
                    "This stack only observes: the review is advice, and Holdpoint applies nothing. Give the user the review link. People merge the pull request, and their pipeline applies it.";
                case merged ->
                    "People merged the change, and their pipeline applies it. Holdpoint does not know the result. Update the checkout from the base branch before the next change.";
                case closed -> "The change has ended. Propose a new one if it is still needed.";
            };
        }
    }
}
