package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Optional;

/** Evaluates HCL outside Terragrunt files. */
public final class PureExpressions {
    private PureExpressions() {}

    /** The value of an expression without references and calls; empty for any other. */
    public static Optional<UnitValue> literal(Expr expr) {
        try {
            return Optional.of(UnitEvaluator.literal(expr)).filter(UnitValue::isKnown);
        } catch (UnitBudget.Exceeded e) {
            return Optional.empty();
        }
    }
}
