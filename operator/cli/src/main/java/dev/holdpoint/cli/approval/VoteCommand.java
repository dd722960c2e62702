package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.review.text.PlanSummary;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code approve}, {@code reject} and {@code withdraw}: fetches, shows the review, asks, types {@code git tag -s} and
 * pushes. The same can be done with plain git.
 */
@Command(
        description = {
            "Fetches the change and shows its review, asks which plan you read, signs your vote with your SSH key"
                    + " (git tag -s) and pushes it. Nothing is pushed that would not count.",
            "Exit 0 when it was pushed; 2 for bad input or a git that cannot sign; 4 when the plan is refused or you said"
                    + " no; 5 when the remote is away; 6 when it does not let you push."
        })
public final class VoteCommand extends CliCommand {
    private final String decision;

    @Parameters(
            paramLabel = "CHANGE",
            arity = "1..*",
            description = ChangeResolver.CHANGE + "; one command covers several")
    private List<String> changes;

    @Mixin
    private SignerOptions signing = new SignerOptions();

    @Option(
            names = "--plan",
            paramLabel = "DIGEST",
            description =
                    "the first 12 or more digits of Plan-SHA256 that you read, or for several changes of the digest in their pull request's comment; without it you are asked on the terminal")
    private String plan;

    @Option(
            names = "--confirm",
            paramLabel = "ADDRESS",
            description =
                    "to approve a critical plan that destroys data, the address of such a resource; repeat it for each. Without it you are asked on the terminal")
    private List<String> confirmed = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "how long to wait for the ledger (default: 15 for reject, and 120 for withdraw without a plan)")
    private Integer timeout;

    /** @param decision approve, reject or withdraw */
    public VoteCommand(String decision) {
        this(decision, UserSession.ofProcess());
    }

    public VoteCommand(String decision, UserSession user) {
        super(user);
        this.decision = decision;
    }

    /**
     * What the operator put before the reviewers.
     *
     * @param head the preview commit
     * @param refusedBy the rules that refuse the plan; empty when people decide
     */
    private record Published(String head, String review, ApprovalStatement template, List<String> refusedBy) {}

    @Override
    protected int run() {
        TagSigner signer = signing.signer(user);
        ChangeResolver resolver = ChangeResolver.of(signer.remote(), terminal);
        RejectionReceipt receipt = new RejectionReceipt(
                signer,
                terminal,
                Duration.ofSeconds(Objects.requireNonNullElse(timeout, decision.equals("reject") ? 15 : 120)));
        Map<ChangeId, Published> previews;
        try {
            previews = previews(signer.remote(), resolver);
        } catch (UserError noPlan) {
            if (decision.equals("withdraw") && new RejectionWithdrawal(signer, receipt).of(changes)) {
                return Exit.DONE;
            }
            throw noPlan;
        }
        if (decision.equals("withdraw")
                && (previews.values().stream().anyMatch(it -> !it.refusedBy().isEmpty())
                        || previews.values().stream().noneMatch(it -> receipt.mayDecide(it.head())))
                && new RejectionWithdrawal(signer, receipt).of(changes)) {
            return Exit.DONE;
        }
        // One stack's rejection blocks them all, so a refused one need not be signed.
        if (decision.equals("reject")
                && previews.values().stream().anyMatch(it -> it.refusedBy().isEmpty())) {
            previews.values().removeIf(it -> !it.refusedBy().isEmpty());
        }
        List<ChangeId> names = List.copyOf(previews.keySet());
        List<CombinedStatement.Section> rounds = new ArrayList<>();
        for (ChangeId name : names) {
            Published preview = previews.get(name);
            terminal.note(preview.review());
            if (!preview.refusedBy().isEmpty()) {
                return stop(
                        Exit.REFUSED,
                        "round " + preview.template().round() + " of " + name + " is refused by "
                                + String.join(", ", preview.refusedBy())
                                + ". No vote on a refused plan counts, so there is"
                                + " nothing to " + decision + "; the review above says what the requester does first."
                                + (decision.equals("reject")
                                        ? " To block its revisions too, request changes on its pull request."
                                        : ""));
            }
            rounds.add(new CombinedStatement.Section(preview.template(), preview.head()));
        }
        List<CombinedStatement.Section> counting = decision.equals("reject") ? receipt.allowed(rounds) : rounds;
        Optional<String> unconfirmed = rounds.size() == 1
                ? confirm(names.getFirst(), rounds.getFirst().statement())
                : confirm(new CombinedStatement(rounds));
        if (unconfirmed.isPresent()) {
            return stop(Exit.REFUSED, unconfirmed.get());
        }
        List<String> typed = List.of();
        if (decision.equals("approve")) {
            DataLossPrompt prompt = new DataLossPrompt(
                    rounds.stream().map(CombinedStatement.Section::statement).toList(), confirmed, terminal::ask);
            Optional<String> objection = prompt.objection();
            if (objection.isPresent()) {
                return stop(Exit.REFUSED, objection.get());
            }
            typed = prompt.addresses();
        }
        String pushed =
                new VoteTag(rounds, decision, typed).cast(signer, user.clock().instant(), terminal::note);
        if (decision.equals("reject")) {
            receipt.confirm(counting);
        }
        terminal.say(decision + " signed and pushed as " + pushed);
        return Exit.DONE;
    }

    /** A stack of a pull request may get its plan only after the others are applied. The digest shows that it is not meant. */
    private List<ChangeId> covered(Map<ChangeId, String> heads, ChangeRemote remote) {
        List<ChangeId> all = List.copyOf(heads.keySet());
        if ((plan == null && !decision.equals("reject")) || changes.size() > 1 || all.size() == 1) {
            return all;
        }
        List<ChangeId> planned =
                all.stream().filter(it -> remote.hasRound(it, heads.get(it))).toList();
        if (planned.isEmpty()) {
            return all;
        }
        all.stream()
                .filter(it -> !planned.contains(it))
                .forEach(it -> terminal.note(it + " has no plan, and is left out."));
        return planned;
    }

    private Map<ChangeId, Published> previews(ChangeRemote remote, ChangeResolver resolver) {
        Map<ChangeId, String> heads = remote.fetchAll(resolve(resolver));
        Map<ChangeId, Published> previews = new LinkedHashMap<>();
        covered(heads, remote).forEach(name -> previews.put(name, read(name, heads.get(name), remote)));
        return previews;
    }

    private Published read(ChangeId name, String head, ChangeRemote remote) {
        ApprovalStatement round = remote.round(name, head);
        String page = head + ":" + name.folder();
        List<String> rules = PlanSummary.refusedBy(remote.git().bytes("show", page + "plan.json"))
                .orThrow(why -> UserError.badInput("the plan.json of " + name + " cannot be read: " + why));
        return new Published(head, remote.git().run("show", page + "REVIEW.md"), round, rules);
    }

    private int stop(int exit, String why) {
        terminal.note(why + "\nnothing was pushed");
        return exit;
    }

    private List<ChangeId> resolve(ChangeResolver resolver) {
        List<ChangeId> names =
                changes.stream().flatMap(given -> resolver.all(given).stream()).toList();
        if (names.size() > PlanGroup.MAX_STACKS || Set.copyOf(names).size() < names.size()) {
            throw UserError.badInput("name at most " + PlanGroup.MAX_STACKS + " changes, and each of them once");
        }
        return names;
    }

    /** Why the voter has not shown that they looked at this plan; empty if they have. */
    private Optional<String> confirm(ChangeId name, ApprovalStatement template) {
        String prompt = "%s round %d (tier %s) has Plan-SHA256 %s. Type its first 12 digits to %s: "
                .formatted(
                        name,
                        template.round(),
                        template.tier(),
                        template.pins().plan().hex(),
                        decision);
        return isTyped(template.pins().plan(), prompt)
                ? Optional.empty()
                : Optional.of("what was typed does not begin the Plan-SHA256 of round " + template.round()
                        + ", the current round; if you reviewed an earlier round, read the review above first");
    }

    private Optional<String> confirm(CombinedStatement plans) {
        terminal.note(new String(plans.render(), StandardCharsets.US_ASCII) + "\nThe digest of these "
                + plans.sections().size() + " plans is " + plans.digest() + ".");
        return isTyped(plans.digest(), "Type its first 12 digits to " + decision + " them all: ")
                ? Optional.empty()
                : Optional.of(
                        "what was typed does not begin the digest of these plans. A stack may have been planned again since you read them: the current reviews are above");
    }

    /** A bare "yes" is typed blind, so the voter names what they read by its first digits. */
    private boolean isTyped(Sha256 digest, String prompt) {
        String typed = plan == null ? terminal.ask(prompt) : plan;
        return typed.strip().length() >= 12 && digest.hex().startsWith(typed.strip());
    }
}
