package dev.holdpoint.cli.ci;

/**
 * Samples of the refs that Holdpoint pushes, and patterns for them. The branches of its pull requests are below {@code
 * holdpoint/_pr/}, which no pattern here matches, because required checks must run on them.
 */
final class OwnRefs {
    static final String REVIEW_BRANCH = "holdpoint/holdpoint-agents/resize-x7k2q";
    static final String TAG = REVIEW_BRANCH + "/r1/ada/1";
    static final String PULL_REQUEST_BRANCH = "holdpoint/_pr/holdpoint-agents/resize-x7k2q";

    /** Reviews and tags, as a workflow's filter. A namespace starts with a letter or a digit. */
    static final String GLOB = "holdpoint/[a-z0-9]**";

    /** The same between slashes. */
    static final String REGEX = "/^holdpoint\\/[a-z0-9].*/";

    /** Also the ledger's and the modules' branch. They have no CI files, so they start only a CI that is configured elsewhere. */
    static final String ALL = "holdpoint/[a-z0-9].*|holdpoint-ledger|modules/holdpoint\\.downloads";

    private OwnRefs() {}
}
