package dev.holdpoint.core.flow;

/** Whether the settings that determine a change's approval requirements are signed and in force. */
public sealed interface SettingsStanding {
    /** All are signed; {@code digest} names this very set. */
    record InForce(String digest) implements SettingsStanding {}

    /**
     * Something is missing or unsigned: nothing that depends on it moves.
     *
     * @param next who can help it
     */
    record NotInForce(String why, Actor next) implements SettingsStanding {
        public NotInForce(String why) {
            this(why, Actor.PLATFORM);
        }
    }
}
