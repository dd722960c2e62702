package dev.holdpoint.core.backend;

import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * The ledger's record of one stack at one backend address.
 *
 * @param started whether Holdpoint has kept this address, and not released it since
 * @param namedObject the digest that the last import or take-in named
 * @param absenceKnown whether Holdpoint never used this address, or the last take-in named a missing object
 */
public record BackendStanding(BackendMode mode, boolean started, Optional<Sha256> namedObject, boolean absenceKnown) {}
