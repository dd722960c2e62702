package dev.holdpoint.core.verdict.input;

import java.time.Instant;
import java.util.Optional;

/**
 * People let go of one thing that a guard covers.
 *
 * @param since when the ledger got the first version of the guard that says so
 * @param backup of what the thing holds; empty where nobody signed for one that is fresh
 */
public record GuardExemption(Instant since, Optional<TestedBackup> backup) {}
