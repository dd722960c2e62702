package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Optional;

/**
 * What is written for a variable of the root module.
 *
 * @param value in the stack or a variable file, else its default
 * @param type that the engine converts it to; empty where any will do
 */
public record GivenVariable(Expr value, Optional<Expr> type) {}
