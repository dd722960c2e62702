package dev.holdpoint.e2e.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A long scenario, or one that compiles a Go program first. {@code ./holdpoint test} lists it as skipped; {@code --full}
 * and {@code --only} run it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "holdpoint.full", matches = "true", disabledReason = "a long scenario: --full")
public @interface OnlyInFull {}
