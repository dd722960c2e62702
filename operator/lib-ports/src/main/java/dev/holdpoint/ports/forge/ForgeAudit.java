package dev.holdpoint.ports.forge;

import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.List;

/** Checks how one account and one repository are set up on a forge. Reads only. */
public interface ForgeAudit {
    /** The problems with this account's rights and the base branch's protection. A site administrator's account is fatal. */
    List<Problem> audit(Account account, String baseBranch, ForgeSpec spec, CommitStyle style);

    /** The base branch's rules as this account sees them. GitLab has neither named checks nor a rule for a merge's signatures. */
    default BaseRules baseRules(String baseBranch) {
        return BaseRules.NONE;
    }

    /**
     * The rules of a base branch that matter when a team moves to Holdpoint.
     *
     * @param requiredChecks without Holdpoint's own
     */
    record BaseRules(List<String> requiredChecks, Signatures signatures) {
        public static final BaseRules NONE = new BaseRules(List.of(), Signatures.NOT_SHOWN);

        public BaseRules {
            requiredChecks = requiredChecks.stream()
                    .filter(name -> !name.equals(Forge.STATUS_NAME))
                    .distinct()
                    .toList();
        }
    }

    /** Whether a branch requires signed commits of this account. */
    enum Signatures {
        NOT_SHOWN,
        REQUIRED,
        BYPASSED
    }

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
     * @param beforeProduction whether changes work despite a fatal problem, with less protection
     * @param blocksMerge whether the merge of an applied change is certain to be refused
     * @param remedy what to click
     */
    record Problem(boolean fatal, boolean beforeProduction, boolean blocksMerge, String message, String remedy) {
        /** A problem that, if fatal, keeps the role from working. */
        public Problem(boolean fatal, String message, String remedy) {
            this(fatal, false, false, message, remedy);
        }

        /** A setting that refuses every merge in the configured mode. */
        public static Problem blocking(String message, String remedy) {
            return new Problem(true, false, true, message, remedy);
        }

        /** An account with too many rights, or a branch with too little protection. */
        public static Problem unsafe(boolean fatal, String message, String remedy) {
            return new Problem(fatal, fatal, false, message, remedy);
        }
    }
}
