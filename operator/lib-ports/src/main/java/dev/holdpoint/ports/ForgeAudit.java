package dev.holdpoint.ports;

import java.util.List;

/** Checks how one account and one repository are set up on a forge. Reads only. */
public interface ForgeAudit {
    /** The problems with this account's rights and the base branch's protection. A site administrator's account is fatal. */
    List<Problem> audit(Account account, String baseBranch);

    /** The role that uses the account. */
    enum Account {
        OPERATOR,
        ATTESTOR,
        READER
    }

    /**
     * A setting to change.
     *
     * @param fatal false for a warning, also when the token may not read the setting
     * @param remedy what to click
     */
    record Problem(boolean fatal, String message, String remedy) {}
}
