package dev.holdpoint.ports.run;

import dev.holdpoint.ports.Unavailable;
import java.util.Optional;

/** A run pod's client for the {@link RunApi} of the role that started it. */
public interface RunClient {
    /**
     * What to do; empty when there is nothing for this pod any more. Waits as long as the role says that it is being
     * made.
     *
     * @throws Unavailable if the role does not answer
     */
    Optional<RunApi.Assignment> assignment();

    /**
     * Hands a product over.
     *
     * @throws Unavailable if the role does not answer; trying again is harmless
     */
    RunApi.Receipt deliver(RunApi.Delivery delivery);

    /** The {@link RunLogs.LogSink} of a plan run. */
    default boolean deliverLog(int part, byte[] text) {
        return deliver(new RunApi.Delivery.LogPart(part, text)) != RunApi.Receipt.UNWANTED;
    }
}
