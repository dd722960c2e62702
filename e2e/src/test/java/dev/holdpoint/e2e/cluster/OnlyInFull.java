package dev.holdpoint.e2e.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A long test. The default run leaves it out; its suite in {@code e2e/suites.txt} and {@code --only} run it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "holdpoint.full", matches = "true", disabledReason = "a long scenario: --full")
public @interface OnlyInFull {}
