package dev.holdpoint.e2e.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Takes about a minute or more, and is not the one scenario of a promise: {@code ./holdpoint test} has 25 minutes and lists it as
 * skipped, {@code --full} plays it (ADR 0046).
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "holdpoint.full", matches = "true", disabledReason = "a long scenario: --full")
public @interface OnlyInFull {}
