package dev.holdpoint.ports.run;

/**
 * The labels and annotations of runs, on both the Job and its pod, and the environment variables through which an apply
 * run's sidecar gets them from the downward API. The admission policies refer to these names.
 */
public final class RunLabels {
    /** Life of the account's token for the cloud, the shortest that Kubernetes gives: a dead pod's stays good so long. */
    public static final long CLOUD_TOKEN_SECONDS = 600;

    /** Label: UID of the change. */
    public static final String CHANGE_UID = "holdpoint.dev/change-uid";

    /** Label: round of the change. */
    public static final String ROUND = "holdpoint.dev/round";

    /** Label: attempt of the run, from 1. */
    public static final String ATTEMPT = "holdpoint.dev/attempt";

    /** Label: {@link RunKind#word()}. */
    public static final String KIND = "holdpoint.dev/kind";

    /** Label: {@link RunEndpoint#OPERATOR} or {@link RunEndpoint#ATTESTOR}. */
    public static final String ASKER = "holdpoint.dev/asker";

    /** Label of a run that was started before any change needed it: its number. It has no label of a change. */
    public static final String STANDBY = "holdpoint.dev/standby";

    /** Label: name of the stack. */
    public static final String STACK = "holdpoint.dev/stack";

    /** Annotation of apply runs: number of the order. */
    public static final String ORDER = "holdpoint.dev/order";

    /** Annotation of render and apply runs: hexadecimal digest of the plan. */
    public static final String PLAN_DIGEST = "holdpoint.dev/plan-digest";

    /** Annotation: hexadecimal digest of the settings in force that the run was made from. */
    public static final String SETTINGS = "holdpoint.dev/settings";

    /** Annotation: namespace/name of the change. */
    public static final String CHANGE = "holdpoint.dev/change";

    /** Annotation of the Job alone: random, so that who created it knows it again though the answer was lost. */
    public static final String MARK = "holdpoint.dev/mark";

    /** Annotation: digest of the tools image, which admission compares with the container's. */
    public static final String TOOLS = "holdpoint.dev/tools";

    /** Annotation: {@link RunEndpoint#address()}. */
    public static final String DESK = "holdpoint.dev/desk";

    /** Annotation: {@link RunEndpoint#pin()}. */
    public static final String DESK_PIN = "holdpoint.dev/desk-pin";

    /** Environment of an apply run's sidecar, from {@link #CHANGE}. */
    public static final String CHANGE_ENV = "HOLDPOINT_CHANGE";

    /** Environment of an apply run's sidecar, from {@link #CHANGE_UID}. */
    public static final String CHANGE_UID_ENV = "HOLDPOINT_CHANGE_UID";

    /** Environment of an apply run's sidecar, from {@link #ROUND}. */
    public static final String ROUND_ENV = "HOLDPOINT_ROUND";

    /** Environment of an apply run's sidecar, from {@link #STACK}. */
    public static final String STACK_ENV = "HOLDPOINT_STACK";

    /** Environment of an apply run's sidecar, from {@link #ORDER}. */
    public static final String ORDER_ENV = "HOLDPOINT_ORDER";

    /** Environment of an apply run's sidecar, from {@link #PLAN_DIGEST}. */
    public static final String PLAN_DIGEST_ENV = "HOLDPOINT_PLAN_DIGEST";

    /** Follows the kind in the name of a warm pod. Each container knows that name as its {@code HOSTNAME}. */
    public static final String WARM = "-warm-";

    private RunLabels() {}
}
