package dev.holdpoint.review.engine;

import java.io.Serial;

/** Why bytes are no plan file of ours; becomes a value at the door and leaves this package as nothing else. */
final class InvalidPlanFile extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    InvalidPlanFile(String why) {
        super(why);
    }
}
