package dev.holdpoint.review.derive;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.verdict.CustomFinding;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.Optional;

/** Evaluates the custom rules in policies. Evaluation is pure, and a custom rule can never approve a plan. */
public interface CustomRules {
    /** What they find in a plan. One that cannot be read refuses it. */
    List<CustomFinding> judge(List<PolicySpec> policies, CheckInput seen);

    /** What is wrong with the rules of a policy, for whoever writes it. */
    Optional<String> problem(PolicySpec policy);
}
