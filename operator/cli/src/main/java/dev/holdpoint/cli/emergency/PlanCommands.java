package dev.holdpoint.cli.emergency;

import static dev.holdpoint.cli.emergency.BackendFile.ENDPOINTS;
import static dev.holdpoint.cli.emergency.SignedStack.each;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.derive.EngineUpgrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that plan a checked-out stack with its signed inputs, from the repository's root.
 *
 * @param signIn the command that gets the emergency roles; empty if on-call uses the shell's own login
 */
record PlanCommands(SignedStack stack, Optional<String> signIn) {
    /** The cloud variables that say where to apply. The others name the identity of Holdpoint's runs. */
    private static final Pattern PLACES =
            Pattern.compile("AWS_(DEFAULT_)?REGION|AWS_ENDPOINT_URL\\w*|AWS_(S3_)?USE_\\w+"
                    + "|GOOGLE_(PROJECT|REGION|ZONE)|ARM_(SUBSCRIPTION_ID|TENANT_ID|ENVIRONMENT)");

    private static final String PLAN_FILE = "emergency.tfplan";
    private static final String LOCAL_STATE = " emergency_override.tf 'terraform.tfstate*'";

    List<String> notes() {
        StackSpec spec = stack.spec();
        StackSecrets secrets = Objects.requireNonNullElseGet(spec.secrets, StackSecrets::new);
        List<String> notes = new ArrayList<>();
        each(secrets.variables).forEach(it -> notes.add(secret("TF_VAR_", it)));
        each(secrets.applyEnv).forEach(it -> notes.add(secret("", it)));
        notes.add(
                "Use " + stack.engine() + " " + EngineUpgrade.version(spec)
                        + ", unless the commit pins a later one. A newer version can write a state that Holdpoint cannot read.");
        if (spec.backend == null && !spec.observes()) {
            notes.add("This stack has no spec.backend, so only the cluster has its current state."
                    + " Pull that first, as docs/operate/emergencies.md says.");
        }
        stack.keptBackend().ifPresent(backend -> {
            if (backend.caBundle().isPresent()) {
                notes.add("The bucket has a private CA. Set AWS_CA_BUNDLE to a file with its certificate.");
            }
            if (spec.terragrunt != null) {
                notes.add(
                        signIn.isPresent()
                                ? "In this shell, terragrunt then runs in a copy of your files below .git, which also gets the plan file."
                                : "Terragrunt keeps any profile or role in remote_state and iam_role."
                                        + " Remove them while you apply, and do not commit that.");
            }
            if (!backend.lockKinds().isEmpty()) {
                notes.add(
                        "force-unlock asks before it removes the lock. Holdpoint then applies nothing to this stack.");
            }
        });
        return notes;
    }

    private static String secret(String prefix, SecretValue value) {
        return "Export " + prefix + value.name + ". The cluster has it as the key " + value.key + " of the Secret "
                + value.secret + ".";
    }

    List<String> commands() {
        StackSpec spec = stack.spec();
        List<String> commands = new ArrayList<>();
        // A plan file and a local state contain secrets, and `git add -A` would commit them.
        commands.add("printf '\\n%s\\n' " + PLAN_FILE + (spec.backend == null && !spec.observes() ? LOCAL_STATE : "")
                + " >> \"$(git rev-parse --git-path info/exclude)\"");
        if (spec.path != null && !spec.path.isEmpty()) {
            commands.add("cd " + ShellWord.of(spec.path));
        }
        Stream.ofNullable(spec.workspace).forEach(it -> commands.add("export TF_WORKSPACE=" + ShellWord.of(it)));
        Stream.ofNullable(spec.terragrunt)
                .flatMap(unit -> each(unit.env))
                .forEach(it -> commands.add("export " + ShellWord.of(it.name + "=" + it.value)));
        stack.cloudVariables().entrySet().stream()
                .filter(it -> PLACES.matcher(it.getKey()).matches())
                .forEach(it -> commands.add("export " + it.getKey() + "=" + ShellWord.of(it.getValue())));
        signIn.ifPresent(it -> commands.addAll(List.of(it, LoginFiles.activation(stack.name()))));
        commands.add(stack.program() + " init" + initArguments());
        // The lock may be gone already. If it stays, as while Holdpoint applies, the plan stops at it.
        stack.keptBackend()
                .filter(it -> !it.lockKinds().isEmpty())
                .ifPresent(any -> commands.add(
                        "{ " + stack.program() + " force-unlock " + BackendLock.idOf(stack.name()) + " || true; }"));
        commands.add(stack.program() + " plan"
                + Stream.concat(
                                each(spec.varFiles).map(file -> " " + ShellWord.of("-var-file=" + file)),
                                each(spec.variables).map(it -> " -var " + ShellWord.of(it.name + "=" + it.value)))
                        .collect(Collectors.joining())
                + " -out=" + PLAN_FILE);
        return commands;
    }

    private String initArguments() {
        return (stack.spec().observes() || stack.spec().terragrunt != null ? "" : " -reconfigure")
                + stack.passedBackend().stream()
                        .flatMap(it -> backendArguments(it).entrySet().stream())
                        .map(it -> " \\\n  -backend-config=" + ShellWord.of(it.getKey()) + "="
                                + (it.getValue().isEmpty() ? "" : ShellWord.of(it.getValue())))
                        .collect(Collectors.joining());
    }

    /** The engines take the nested endpoints only as one object. */
    private Map<String, String> backendArguments(S3Backend backend) {
        Map<String, String> arguments = new TreeMap<>(backend.config());
        String endpoints = arguments.entrySet().stream()
                .filter(it -> it.getKey().startsWith(ENDPOINTS))
                .map(it -> it.getKey().substring(ENDPOINTS.length()) + "=\"" + it.getValue() + "\"")
                .collect(Collectors.joining(","));
        arguments.keySet().removeIf(it -> it.startsWith(ENDPOINTS));
        if (!endpoints.isEmpty()) {
            arguments.put("endpoints", "{" + endpoints + "}");
        }
        if (signIn.isEmpty()) {
            // A profile in the backend block would win over the shell's login.
            arguments.put("profile", "");
        }
        return arguments;
    }
}
