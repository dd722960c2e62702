package dev.holdpoint.e2e.path;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Scenarios that happen at the one {@link TestInstallation}: one after the other among themselves, and beside the tests that do not,
 * which have other clusters.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PathExtension.class)
@Execution(CONCURRENT)
@ResourceLock(providers = WhichPlace.class)
@interface AtThePlace {
    /** Whether it has a place of its own when all kills are played, which would take an hour longer at one. */
    boolean aside() default false;
}
