package dev.holdpoint.review.derive;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.run.SecretValues;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks a stack's {@code secrets} and reads their values. No message contains a value. */
public final class StackSecretValues {
    /** A shorter value would occur in ordinary text by chance, so it cannot be masked by value. */
    private static final int SHORTEST = 6;

    private static final Pattern ENVIRONMENT_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Variables that change which code runs, what the engine does, or where its traffic goes. */
    private static final Pattern RESERVED = Pattern.compile(
            "(TF|TOFU|TERRAFORM|HOLDPOINT|CHECKPOINT|PLUGIN|LD|DYLD|GLIBC|LC|XDG|GIT|BASH|SSL_CERT|OTEL)_.*|.*_PROXY"
                    + "|PATH|HOME|TMPDIR|PWD|LANG|SHELL|SHELLOPTS|ENV|IFS|PS4|GCONV_PATH|GODEBUG|GOTRACEBACK"
                    + "|PYTHON.*|PERL5.*|RUBY(OPT|LIB)|NODE_(OPTIONS|PATH)|.*JAVA_(TOOL_)?OPTIONS",
            Pattern.CASE_INSENSITIVE);

    private final SecretStore store;
    private final String name;
    private final StackSpec stack;
    private final Map<String, Optional<Map<String, byte[]>>> read = new HashMap<>();

    private StackSecretValues(SecretStore store, String name, StackSpec stack) {
        this.store = store;
        this.name = name;
        this.stack = stack;
    }

    /**
     * The values for one run. An apply gets its environment only: its variables are those that its plan was made with.
     *
     * @param name of the stack
     * @throws Stalled with what an administrator must correct
     */
    public static SecretValues read(SecretStore store, String name, StackSpec stack, RunKind kind) {
        return new StackSecretValues(store, name, stack).values(kind);
    }

    /**
     * Why a run of this kind should not start; empty if it can. A plan also needs the apply's Secrets to exist, so that
     * nobody approves a plan that cannot be applied.
     */
    public static Optional<String> problem(SecretStore store, String name, StackSpec stack, RunKind kind) {
        StackSecretValues secrets = new StackSecretValues(store, name, stack);
        try {
            secrets.values(kind);
            if (!stack.observes()) {
                secrets.values(RunKind.APPLY);
            }
            return Optional.empty();
        } catch (Stalled e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Whether these are the names that the stack gives to a run of this kind, and no others. */
    public static boolean areNamedBy(StackSpec stack, RunKind kind, SecretValues values) {
        return values.variables().keySet().equals(names(variables(stack, kind)))
                && values.environment().keySet().equals(names(environment(stack, kind)))
                && values.environment().keySet().stream().noneMatch(StackSecretValues::isReserved);
    }

    /** Each use of a Secret as a text, in the order of the settings. */
    static List<String> references(StackSpec stack) {
        List<String> all = new ArrayList<>();
        variables(stack, RunKind.PLAN).forEach(one -> all.add(reference("variables", one)));
        environment(stack, RunKind.PLAN).forEach(one -> all.add(reference("planEnv", one)));
        environment(stack, RunKind.APPLY).forEach(one -> all.add(reference("applyEnv", one)));
        return all;
    }

    private static String reference(String field, SecretValue one) {
        return field + " " + one.name + " " + one.secret + " " + one.key;
    }

    private SecretValues values(RunKind kind) {
        if (references(stack).isEmpty()) {
            return SecretValues.NONE;
        }
        if (!store.encryptsPlans()) {
            throw new Stalled(
                    "stack " + name + " uses Secrets, but this installation does not encrypt plans and state,"
                            + " which would contain their values. An administrator must install with statesKey (docs/security/keys.md)");
        }
        String field = kind == RunKind.APPLY ? "applyEnv" : "planEnv";
        for (SecretValue one : environment(stack, kind)) {
            if (isReserved(one.name)) {
                throw misconfigured(
                        field,
                        one,
                        one.name.startsWith("TF_VAR_")
                                ? "input variables belong in `secrets.variables`"
                                : "the name is reserved or is not a valid environment variable");
            }
        }
        Set<String> plainVariables =
                StackVariables.inputs(stack, SecretValues.NONE).variables().keySet();
        return new SecretValues(
                values("variables", variables(stack, kind), plainVariables),
                values(
                        field,
                        environment(stack, kind),
                        CloudEnvironment.of(name, kind, stack).keySet()));
    }

    private Map<String, String> values(String field, List<SecretValue> wanted, Set<String> setElsewhere) {
        Set<String> taken = new HashSet<>(setElsewhere);
        Map<String, String> values = new HashMap<>();
        for (SecretValue one : wanted) {
            if (!taken.add(one.name)) {
                throw misconfigured(field, one, "the stack sets it twice");
            }
            values.put(one.name, value(one));
        }
        return values;
    }

    private String value(SecretValue one) {
        Map<String, byte[]> data = read.computeIfAbsent(one.secret, store::find)
                .orElseThrow(() -> unusable(
                        one,
                        "the Secret does not exist",
                        "create it: kubectl -n " + SecretStore.NAMESPACE + " create secret generic " + one.secret
                                + " --from-literal=" + one.key + "=VALUE"));
        byte[] bytes = data.get(one.key);
        if (bytes == null) {
            throw unusable(one, "the Secret has no such key", "add the key");
        }
        if (bytes.length > SecretValues.MAX_BYTES) {
            throw unusable(one, "the value is larger than " + (SecretValues.MAX_BYTES >> 10) + " KiB", "shorten it");
        }
        String value = text(bytes)
                .orElseThrow(() -> unusable(one, "the value is not UTF-8 text", "store it as UTF-8 or base64 text"));
        if (value.strip().length() < SHORTEST) {
            throw unusable(
                    one,
                    "a value of fewer than " + SHORTEST + " characters cannot be masked",
                    "use a longer value, or a plain variable if it is not secret");
        }
        return value;
    }

    private static Optional<String> text(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            // Some Windows editors start a file with a byte order mark.
            return Optional.of(text.replaceFirst("^\\x{FEFF}", "")).filter(it -> it.indexOf('\0') < 0);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private Stalled unusable(SecretValue one, String why, String remedy) {
        return new Stalled("stack " + name + " reads " + one.name + " from key " + one.key + " of Secret "
                + SecretStore.NAMESPACE + "/" + one.secret + ", but " + why + ". An administrator must " + remedy);
    }

    private Stalled misconfigured(String field, SecretValue one, String why) {
        return new Stalled("stack " + name + ": `secrets." + field + "` may not set " + one.name + ": " + why
                + ". An administrator must correct the stack and sign it again");
    }

    private static boolean isReserved(String variable) {
        return !ENVIRONMENT_NAME.matcher(variable).matches()
                || RESERVED.matcher(variable).matches();
    }

    private static List<SecretValue> variables(StackSpec stack, RunKind kind) {
        return Optional.ofNullable(stack.secrets)
                .filter(secrets -> kind == RunKind.PLAN)
                .map(secrets -> secrets.variables)
                .orElse(List.of());
    }

    private static List<SecretValue> environment(StackSpec stack, RunKind kind) {
        return Optional.ofNullable(stack.secrets)
                .filter(secrets -> kind != RunKind.RENDER)
                .map(secrets -> kind == RunKind.PLAN ? secrets.planEnv : secrets.applyEnv)
                .orElse(List.of());
    }

    private static Set<String> names(List<SecretValue> values) {
        return values.stream().map(one -> one.name).collect(Collectors.toSet());
    }
}
