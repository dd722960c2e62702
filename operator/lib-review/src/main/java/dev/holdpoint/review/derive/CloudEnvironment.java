package dev.holdpoint.review.derive;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.state.StateBackend;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the engine finds its cloud by: variables and the audience of its token, from the stack's signed settings and from
 * nowhere else. A provider block of a repository may not name credentials or endpoints, so this is the only place.
 */
public final class CloudEnvironment {
    private static final Pattern NAME = Pattern.compile("(AWS|GOOGLE|ARM|AZURE)_[A-Z0-9_]{1,60}");
    private static final Pattern VALUE = Pattern.compile("[ -~]{0,512}");

    /** A spec is readable by many, lies in Git and is kept for ever. */
    private static final Pattern SECRET =
            Pattern.compile(".*(SECRET|PASSWORD|ACCESS_KEY|TOKEN|CREDENTIALS|CERTIFICATE).*");

    /** The exceptions: these name a file. */
    private static final Pattern FILE = Pattern.compile(".*_FILE(_PATH)?");

    /** What clouds' token services take. The API server and our own desks take none of these. */
    private static final Pattern AUDIENCE = Pattern.compile("sts\\.amazonaws\\.com(\\.cn)?|api://AzureADTokenExchange"
            + "|(https:)?//iam\\.googleapis\\.com/[A-Za-z0-9._/-]{1,300}");

    private static final Pattern GOOGLE_ACCOUNT = Pattern.compile("[a-z0-9._-]+@[a-z0-9.-]+\\.gserviceaccount\\.com");

    private CloudEnvironment() {}

    /**
     * The variables of a run, with the {@link RunVariables} that its stack needs.
     *
     * @param stack its name, for the message
     * @throws Stalled if a name is not allowed, is there twice, or names a secret
     */
    public static Map<String, String> of(String stack, RunKind kind, StackSpec spec) {
        Map<String, String> all = new TreeMap<>();
        for (CloudVariable variable : variables(kind, spec.cloud)) {
            if (!isAllowed(variable) || all.put(variable.name, variable.value) != null) {
                throw new Stalled("stack " + stack + ": `cloud` may not set " + variable.name
                        + " so (once each; AWS_, GOOGLE_, ARM_ or AZURE_; no keys, passwords or secrets, for which there"
                        + " is the account's token); correct it and sign the stack again");
            }
        }
        if (kind != RunKind.RENDER) {
            audience(stack, kind, spec).ifPresent(audience -> addSignIn(stack, audience, all));
            if (spec.cloud != null && spec.cloud.awsProfiles != null && !spec.cloud.awsProfiles.isEmpty()) {
                all.put(RunVariables.AWS_CONFIG, AwsConfigFile.text(stack, kind, spec.cloud, all));
            }
            addTools(spec, all);
        }
        if (kind == RunKind.PLAN) {
            StateBackend.of(spec)
                    .ifPresent(backend ->
                            all.put(RunVariables.BACKEND, StateBackend.encode(Map.of(stack, backend.readBy(spec)))));
        }
        return all;
    }

    private static void addSignIn(String stack, String audience, Map<String, String> all) {
        if (audience.equals("api://AzureADTokenExchange")) {
            all.put(RunVariables.AZURE, "true");
        } else if (audience.contains("//iam.googleapis.com/")) {
            String account = all.get(RunVariables.GOOGLE_SERVICE_ACCOUNT);
            if (account != null && !GOOGLE_ACCOUNT.matcher(account).matches()) {
                throw new Stalled(
                        "stack " + stack + ": " + RunVariables.GOOGLE_SERVICE_ACCOUNT
                                + " in `cloud` must be an address such as NAME@PROJECT.iam.gserviceaccount.com; correct it and sign the stack again");
            }
            all.put(RunVariables.GOOGLE_PROVIDER, audience.replaceFirst("^https:", ""));
        }
    }

    /** Other stacks keep their file modes, which {@code archive_file} records in its hash. */
    private static void addTools(StackSpec spec, Map<String, String> all) {
        if (spec.tools != null) {
            all.put(RunVariables.TOOLS, RunVariables.toolsDigest(spec.tools));
        }
        if (spec.tools != null || spec.capabilities != null) {
            all.put(RunVariables.SCRIPTS, "true");
        }
    }

    /**
     * Audience of the account's token for the cloud; empty when the run gets none.
     *
     * @throws Stalled if it is one that somebody else than a cloud might take
     */
    public static Optional<String> audience(String stack, RunKind kind, StackSpec spec) {
        if (kind == RunKind.RENDER || spec.cloud == null || spec.cloud.tokenAudience == null) {
            return Optional.empty();
        }
        if (!AUDIENCE.matcher(spec.cloud.tokenAudience).matches()) {
            throw new Stalled("stack " + stack + ": " + spec.cloud.tokenAudience
                    + " is no token service of a cloud; correct `cloud.tokenAudience` and sign the stack again");
        }
        return Optional.of(spec.cloud.tokenAudience);
    }

    private static List<CloudVariable> variables(RunKind kind, CloudSpec cloud) {
        if (cloud == null) {
            return List.of();
        }
        List<CloudVariable> named = switch (kind) {
            case PLAN -> cloud.plan;
            case RENDER -> null;
            case APPLY -> cloud.apply;
        };
        return Objects.requireNonNullElse(named, List.of());
    }

    /** Whether {@code cloud} may set this variable. */
    public static boolean isAllowed(CloudVariable variable) {
        return variable.name != null
                && variable.value != null
                && NAME.matcher(variable.name).matches()
                && VALUE.matcher(variable.value).matches()
                && (!SECRET.matcher(variable.name).matches()
                        || FILE.matcher(variable.name).matches());
    }
}
