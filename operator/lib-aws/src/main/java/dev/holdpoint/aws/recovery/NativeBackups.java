package dev.holdpoint.aws.recovery;

import dev.holdpoint.core.apply.RecoveryPoint;
import java.time.Instant;
import java.util.List;

/**
 * The recovery points that a resource's own service lists.
 *
 * @param created when the resource was created; an earlier recovery point is of another resource with the same name
 */
record NativeBackups(Instant created, List<RecoveryPoint> points) {}
