package dev.holdpoint.ports.run;

import dev.holdpoint.ports.Stalled;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The installer's choices for this installation's runs. The admission policies name the image and the roster literally,
 * so a run that differs is denied.
 *
 * @param image our own image by digest, {@code name@sha256:…}
 * @param pullPolicy for our image and the engines'
 * @param rosterPin hexadecimal fingerprint of the first roster, for apply runs, which verify the settings again
 * @param standbyStacks how many of the most recently used stacks have a plan and a render run in the warm pool
 * @param statesKey the public key that encrypts states and plans, in base64; empty if they are not encrypted
 * @param runPods the chart's values below {@code runs} as JSON; empty for none
 */
public record Installation(
        String image,
        PullPolicy pullPolicy,
        String rosterPin,
        int standbyStacks,
        String statesKey,
        String runPods,
        OutboundSettings outbound) {
    /** Environment of operator and attestor: see {@link #runPods}. */
    public static final String RUN_PODS = "HOLDPOINT_RUN_PODS";

    /** Environment of operator and attestor: our own image by digest. */
    public static final String IMAGE = "HOLDPOINT_IMAGE";

    /** Environment of operator and attestor: {@code Never} or {@code IfNotPresent}. */
    public static final String PULL_POLICY = "HOLDPOINT_IMAGE_PULL_POLICY";

    /** Environment of operator and attestor, and of an apply run's sidecar. */
    public static final String ROSTER_PIN = "HOLDPOINT_ROSTER_PIN";

    /** Environment of operator and attestor, and of an apply run's sidecar: see {@link #statesKey}. */
    public static final String STATES_KEY = "HOLDPOINT_STATES_KEY";

    /** Environment of the operator: see {@link #standbyStacks}; empty for none, as Helm leaves it with old values. */
    public static final String STANDBY_STACKS = "HOLDPOINT_STANDBY_STACKS";

    /**
     * Environment of all roles: {@code secrets}, or {@code aws-kms} where keys are outside the cluster, with {@code :URL} behind
     * it for a cloud that answers at one address of its own. Empty, as Helm leaves it with old values, means secrets.
     */
    public static final String KEYS = "HOLDPOINT_KEYS";

    /**
     * Environment of operator and retention: how many megabytes of the cluster's etcd states and plans may take, 20 at least;
     * empty for {@link #USUAL_CUSTODY}.
     */
    public static final String CUSTODY = "HOLDPOINT_CUSTODY_MEGABYTES";

    /** Bytes. */
    public static final long USUAL_CUSTODY = 200_000_000;

    /** Environment of the operator: how many changes are planned at a time; empty for {@link #USUAL_CONCURRENT_PLANS}. */
    public static final String CONCURRENT_PLANS = "HOLDPOINT_CONCURRENT_PLANS";

    public static final int USUAL_CONCURRENT_PLANS = 8;

    /** A run namespace's quota is 50 pods, which leaves room for the warm pool and a drift check. */
    public static final int MAX_CONCURRENT_PLANS = 40;

    /** Environment of retention: see {@link #finishedChangeAge}. */
    public static final String FINISHED_CHANGE_DAYS = "HOLDPOINT_FINISHED_CHANGE_DAYS";

    private static final int MIN_FINISHED_CHANGE_DAYS = 30;
    private static final int MAX_FINISHED_CHANGE_DAYS = 3650;
    private static final long MEGABYTE = 1_000_000;
    private static final Pattern MEGABYTES = Pattern.compile("([2-9][0-9]|[1-9][0-9]{2,5})?");
    private static final String AWS_KMS = "aws-kms";
    private static final Pattern KEYS_FORM = Pattern.compile("(secrets|aws-kms(:https?://[A-Za-z0-9.:-]+)?)?");
    private static final Pattern STACKS = Pattern.compile("[0-9]{0,2}");
    private static final Pattern BY_DIGEST = Pattern.compile("[^@ ]+@sha256:[0-9a-f]{64}");
    private static final Pattern PIN = Pattern.compile("[0-9a-f]{64}");

    /** Where images come from. */
    public enum PullPolicy {
        /** The node has them: a local cluster without a registry. */
        NEVER("Never"),
        IF_NOT_PRESENT("IfNotPresent");

        private final String word;

        PullPolicy(String word) {
            this.word = word;
        }

        /** As Kubernetes spells it. */
        public String word() {
            return word;
        }
    }

    public Installation {
        check(BY_DIGEST.matcher(image).matches(), IMAGE, "an image by digest, name@sha256:<64 digits>", image);
        check(PIN.matcher(rosterPin).matches(), ROSTER_PIN, "64 hexadecimal digits", rosterPin);
    }

    /** With the default run pods, no proxy and no extra certificate authorities. */
    public Installation(String image, PullPolicy pullPolicy, String rosterPin, int standbyStacks, String statesKey) {
        this(image, pullPolicy, rosterPin, standbyStacks, statesKey, "", OutboundSettings.NONE);
    }

    /**
     * From a role's environment.
     *
     * @throws Stalled if a value is missing or has another form
     */
    public static Installation of(Map<String, String> environment) {
        return new Installation(
                value(environment, IMAGE),
                pullPolicy(environment.getOrDefault(PULL_POLICY, "")),
                value(environment, ROSTER_PIN),
                stacks(environment.getOrDefault(STANDBY_STACKS, "")),
                value(environment, STATES_KEY),
                environment.getOrDefault(RUN_PODS, ""),
                OutboundSettings.of(environment));
    }

    /**
     * A value that the installation always sets, though it may be empty. The API server's rules hold what it says; whoever
     * takes it out would have states stored open, or plain keys accepted, so its absence is never a default.
     *
     * @throws Stalled if it is not there
     */
    public static String value(Map<String, String> environment, String name) {
        String value = environment.get(name);
        if (value == null) {
            throw new Stalled(
                    name + " is not set, and whatever installs Holdpoint sets it: somebody or some webhook took"
                            + " it out of the pod; install again");
        }
        return value;
    }

    /**
     * Whether the Secrets contain no plain key and no unencrypted data.
     *
     * @throws Stalled if the value has another form
     */
    public static boolean keysAreOutside(String keys) {
        check(KEYS_FORM.matcher(keys).matches(), KEYS, "secrets, aws-kms or aws-kms:URL", keys);
        return keys.startsWith(AWS_KMS);
    }

    /** Where the key service answers; empty for the cloud's usual place. */
    public static Optional<URI> keyService(String keys) {
        return keys.startsWith(AWS_KMS + ":")
                ? Optional.of(URI.create(keys.substring(AWS_KMS.length() + 1)))
                : Optional.empty();
    }

    /**
     * How many bytes of the cluster's etcd states and plans may take.
     *
     * @throws Stalled if the value has another form
     */
    public static long stateStore(Map<String, String> environment) {
        String megabytes = environment.getOrDefault(CUSTODY, "");
        check(MEGABYTES.matcher(megabytes).matches(), CUSTODY, "a number from 20 to 999999", megabytes);
        return megabytes.isEmpty() ? USUAL_CUSTODY : Long.parseLong(megabytes) * MEGABYTE;
    }

    /** @throws Stalled if the value has another form */
    public static int concurrentPlans(Map<String, String> environment) {
        String plans = environment.getOrDefault(CONCURRENT_PLANS, "");
        return plans.isEmpty() ? USUAL_CONCURRENT_PLANS : number(CONCURRENT_PLANS, plans, 1, MAX_CONCURRENT_PLANS);
    }

    /**
     * How long a finished change stays after the ledger has its end; empty to keep them all.
     *
     * @throws Stalled if the value has another form
     */
    public static Optional<Duration> finishedChangeAge(Map<String, String> environment) {
        return Optional.of(environment.getOrDefault(FINISHED_CHANGE_DAYS, ""))
                .filter(days -> !days.isEmpty() && !days.equals("0"))
                .map(days -> Duration.ofDays(
                        number(FINISHED_CHANGE_DAYS, days, MIN_FINISHED_CHANGE_DAYS, MAX_FINISHED_CHANGE_DAYS)));
    }

    private static int number(String name, String text, int least, int most) {
        int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        check(number >= least && number <= most, name, "a number from " + least + " to " + most, text);
        return number;
    }

    private static int stacks(String number) {
        check(STACKS.matcher(number).matches(), STANDBY_STACKS, "a number from 0 to 99", number);
        return number.isEmpty() ? 0 : Integer.parseInt(number);
    }

    private static PullPolicy pullPolicy(String word) {
        for (PullPolicy policy : PullPolicy.values()) {
            if (policy.word.equals(word)) {
                return policy;
            }
        }
        throw new Stalled(PULL_POLICY + " must be Never or IfNotPresent, not `" + word + "`; install again");
    }

    private static void check(boolean ok, String name, String form, String value) {
        if (!ok) {
            throw new Stalled(name + " must be " + form + ", not `" + value + "`; install again");
        }
    }
}
