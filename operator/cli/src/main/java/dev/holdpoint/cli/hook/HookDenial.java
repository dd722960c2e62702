package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.cdk.ExportFolder;

/**
 * Why the hook denies a command, and what the agent should do instead.
 *
 * @param subject the program and its subcommand, without arguments, which may be secret; or why the input is unreadable
 */
record HookDenial(Kind kind, String subject) {
    enum Kind {
        CHANGE,
        CDK,
        STATE,
        STATE_FILE,
        TASK,
        DELETE,
        CLUSTER,
        PERSON,
        FULL_LOG,
        UNKNOWN_SUBCOMMAND,
        TIMEOUT,
        UNREADABLE
    }

    private static final String PROPOSE = "Edit the configuration and run `holdpoint propose`, or call the MCP tool"
            + " `propose_change`. Holdpoint plans the change, and applies it once it is approved.";
    private static final String NO_DETOUR = " Do not run the command in another way; if it is needed, ask the user.";

    /** Whether a repository can exempt the command. */
    boolean allowsException() {
        return switch (kind) {
            case CHANGE, CDK, STATE, STATE_FILE, TASK, DELETE, CLUSTER -> true;
            case PERSON, FULL_LOG, UNKNOWN_SUBCOMMAND, TIMEOUT, UNREADABLE -> false;
        };
    }

    String message() {
        String denied = "Holdpoint denied `" + subject + "`: ";
        return switch (kind) {
            case CHANGE -> denied + "it changes infrastructure without a review. " + PROPOSE + NO_DETOUR;
            case CDK ->
                denied + "it changes infrastructure without a review. Edit the app, run `cdk synth` and"
                        + " `holdpoint cdk export cdk.out --to deploy`; if another folder has the file "
                        + ExportFolder.PROVIDER
                        + ", name that folder. Then run `holdpoint propose`, or call the MCP tool `propose_change`."
                        + NO_DETOUR;
            case STATE ->
                denied + "it changes the state without a review. Write an `import`, `moved` or `removed` block and run"
                        + " `holdpoint propose`; to replace a resource, add `--replace ADDRESS`."
                        + " Locks and whole states are for an administrator." + NO_DETOUR;
            case DELETE -> denied + "it deletes cloud resources or data without a review. " + PROPOSE + NO_DETOUR;
            case STATE_FILE ->
                denied + "it deletes or overwrites a state file, which may be the only record of what exists."
                        + NO_DETOUR;
            case TASK ->
                denied + "judging by its name, it changes infrastructure without a review. " + PROPOSE + NO_DETOUR;
            case CLUSTER ->
                denied + "it deletes objects in a cluster, and maybe their data, without a review. If "
                        + HookExceptions.FILE
                        + " on the default branch lists the cluster's context, name that in the command."
                        + " Otherwise ask the user.";
            case PERSON ->
                denied
                        + "only a person may do this. Tell the user what is needed, give them the URL of the pull request"
                        + " if there is one, and wait for their decision.";
            case FULL_LOG ->
                denied + "the full log can contain secrets. Add `--redacted`, or call the MCP tool `get_change_log`.";
            case UNKNOWN_SUBCOMMAND ->
                denied + "its subcommand comes from a variable or another command, so the hook cannot tell whether it"
                        + " changes infrastructure. Write the subcommand out. To make a change, run"
                        + " `holdpoint propose`.";
            case TIMEOUT ->
                "Holdpoint denied this call because its hook did not finish within " + subject
                        + ". Try again. If that fails too, ask the user to check that `git` works in this checkout.";
            case UNREADABLE ->
                "Holdpoint denied this call because it cannot read it: " + subject
                        + ". Correct the command. If every command is denied, ask the user to check the hook's"
                        + " configuration.";
        };
    }
}
