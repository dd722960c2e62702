package dev.holdpoint.e2e.forge;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs a class in the second lane, in turn with any pod scenarios. In the default run, this lane computes while the first one waits
 * for its clusters. The class must not use the shared cluster or Gitea.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Execution(CONCURRENT)
@ResourceLock("path")
public @interface InPodLane {}
