package dev.holdpoint.review.derive;

import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The auto-approval rules that apply when a plan is judged. These inputs never change afterwards, so every component
 * derives the same review. Whether a rule is still valid at apply time is checked when votes are counted.
 *
 * @param signed the rules of the policies in force, as the ledger had them when the plan was made
 * @param planned when the plan was made
 * @param blind aspects of the change that only a human reader would notice, each as a clause
 */
public record AutoApprovalRules(List<SignedAutoApprovalRule> signed, Instant planned, List<String> blind) {
    /** Where no policy has any. */
    public static final AutoApprovalRules NONE = new AutoApprovalRules(List.of(), Instant.EPOCH, List.of());

    public AutoApprovalRules {
        signed = List.copyOf(signed);
        blind = List.copyOf(blind);
    }

    /**
     * What they come to.
     *
     * @param covering the first one by which nobody has to be asked
     * @param remarks about those that cover the whole plan and do not count, for people
     */
    record Answer(Optional<SignedAutoApprovalRule> covering, List<String> remarks) {}

    Answer judge(CheckInput seen, Verdict verdict, SettingsInForce settings) {
        List<String> remarks = new ArrayList<>();
        for (SignedAutoApprovalRule one : signed) {
            if (one.rule().objection(seen, verdict).isPresent()) {
                continue;
            }
            Optional<String> but = one.problem(planned)
                    .or(() -> blind.stream().findFirst())
                    .or(() -> Optional.of("another policy or the stack's floor asks for people")
                            .filter(why -> Quorums.asks(
                                    verdict.tier(),
                                    settings.policySpecsBesides(one.cover().policy()))));
            if (but.isEmpty()) {
                return new Answer(Optional.of(one), List.of());
            }
            remarks.add(one.cover().words() + ", would cover this plan, but " + but.get());
        }
        return new Answer(Optional.empty(), List.copyOf(remarks));
    }
}
