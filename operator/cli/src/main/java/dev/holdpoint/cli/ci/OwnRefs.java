package dev.holdpoint.cli.ci;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.kubernetes.Namespaces;

/**
 * Samples of the refs that Holdpoint pushes, and patterns for them. The branches of its pull requests are below {@code
 * holdpoint/_pr/}, which no pattern here matches, because required checks must run on them.
 */
final class OwnRefs {
    private static final ChangeId CHANGE = new ChangeId(Namespaces.AGENTS, "resize-x7k2q");

    static final String REVIEW_BRANCH = RefNames.branch(CHANGE);
    static final String TAG = RefNames.shortName(RefNames.voteTags(CHANGE, 1)) + "ada/1";
    static final String PULL_REQUEST_BRANCH = RefNames.pullRequestBranch(CHANGE);

    /** Reviews and tags, as a workflow's filter. A namespace starts with a letter or a digit. */
    static final String GLOB = RefNames.OWN + "[a-z0-9]**";

    /** The same between slashes. */
    static final String REGEX = "/^holdpoint\\/[a-z0-9].*/";

    /** Also the ledger's and the modules' branch. They have no CI files, so they start only a CI that is configured elsewhere. */
    static final String ALL = RefNames.OWN + "[a-z0-9].*|" + RefNames.LEDGER_BRANCH + "|"
            + RefNames.shortName(RefNames.MODULE_DOWNLOADS).replace(".", "\\.");

    private OwnRefs() {}
}
