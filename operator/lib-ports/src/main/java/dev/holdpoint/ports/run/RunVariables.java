package dev.holdpoint.ports.run;

import dev.holdpoint.api.ToolsSpec;
import dev.holdpoint.ports.state.StateBackend;

/**
 * Entries of an assignment's environment that tell the run pod how to prepare the engine's environment. They come from
 * the stack's signed settings, and the apply pod checks them with the rest. A stack cannot set names with this prefix.
 */
public final class RunVariables {
    /** The digest of the stack's tools image, as {@code sha256:…}. */
    public static final String TOOLS = "HOLDPOINT_TOOLS";

    /** Present if files that start with {@code #!} are made executable. */
    public static final String SCRIPTS = "HOLDPOINT_SCRIPTS";

    /** The resource name of a Google workload identity pool provider, as {@code //iam.googleapis.com/projects/…}. */
    public static final String GOOGLE_PROVIDER = "HOLDPOINT_GOOGLE_PROVIDER";

    /** Present if the pod's cloud token is for Microsoft Entra ID. */
    public static final String AZURE = "HOLDPOINT_AZURE";

    /** The text of the run's AWS config file. */
    public static final String AWS_CONFIG = "HOLDPOINT_AWS_CONFIG";

    /** The {@link StateBackend} of a stack that observes. */
    public static final String BACKEND = "HOLDPOINT_BACKEND";

    /** The same for the upstreams whose state is in the team's backend. */
    public static final String UPSTREAM_BACKENDS = "HOLDPOINT_UPSTREAM_BACKENDS";

    /** The names of those upstreams that have secret variables, separated by spaces. All their outputs are masked. */
    public static final String MASKED_UPSTREAMS = "HOLDPOINT_MASKED_UPSTREAMS";

    /** Set by the stack itself: the service account that the federated identity impersonates. */
    public static final String GOOGLE_SERVICE_ACCOUNT = "GOOGLE_SERVICE_ACCOUNT_EMAIL";

    private RunVariables() {}

    /** The value of {@link #TOOLS} for an image that is named by digest. */
    public static String toolsDigest(ToolsSpec tools) {
        return tools.image.substring(tools.image.indexOf('@') + 1);
    }
}
