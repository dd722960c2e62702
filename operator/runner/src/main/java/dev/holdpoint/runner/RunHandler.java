package dev.holdpoint.runner;

/**
 * Handles the requests that the sidecar gets from the other containers of its pod. Each kind of run has an
 * implementation.
 */
interface RunHandler {
    /** The registered state and whether it may be written. */
    RunStateStore store();

    /** The render container of an apply pod is done. */
    Reply rendered(WrapperResult ended);

    /** The wrapper of an apply pod asks whether to start the engine; waits a while for the answer. */
    Reply go();

    /** The wrapper of an apply pod asks whether a person has stopped the apply. */
    default Reply stopRequest() {
        return Reply.no("only an apply is stopped");
    }

    /** The wrapper is done: hands over what there is. */
    Reply ended(WrapperResult ended);

    /** The pod ends and nobody said how the engine's container ended. */
    void lastChance();

    /** What the wrapper is told. */
    record Reply(int code, String text) {
        static final int DONE = 200;
        static final int WAIT = 202;
        static final int NO = 409;

        static Reply done() {
            return new Reply(DONE, "done");
        }

        /** Ask again. */
        static Reply wait(String why) {
            return new Reply(WAIT, why);
        }

        static Reply no(String why) {
            return new Reply(NO, why);
        }
    }
}
