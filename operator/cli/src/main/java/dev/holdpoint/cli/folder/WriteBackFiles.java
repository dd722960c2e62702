package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The files of an {@link AwsModule} that let the attestor write states back, and deny those states to runs. Each state has a file of
 * data, so a later command only adds files, and no address from a repository becomes HCL.
 */
public final class WriteBackFiles {
    /** The SHA-256 of the first release's attestor.tf, denied.tf and deny.tf, which do not split their policies by size. */
    private static final Set<String> RELEASED = Set.of(
            "1491a03b0daeac738bd13bafeaad4616b81dc802f7640d316a15cab9bc8374ec",
            "18b3277ce9d2ea4283bdd7c5da5672db61c033da4282faa3b71ffdfb3b9684aa",
            "8a310411ac06ebdb6c61e2e6e9b5fadd995b80364e3f6e0017f501df83959208");

    /** IAM's default for one role. */
    private static final int MAX_POLICIES = 10;

    /** The characters of each kind of policy without its lists, rounded up. */
    private static final int GRANT_OVERHEAD = 900;

    private static final int DENIAL_OVERHEAD = 250;

    private WriteBackFiles() {}

    /**
     * The files that are new or differ when the attestor gets access to these stacks' states.
     *
     * @throws Stalled if a policy would exceed a limit of AWS
     */
    public static Map<Path, String> grants(AwsAccounts accounts, Map<String, S3Backend> states) {
        Map<Path, String> files = new LinkedHashMap<>();
        if (states.isEmpty() || accounts.modules().isEmpty()) {
            return files;
        }
        Path first = accounts.all().getFirst().root();
        addGrants(
                files,
                first,
                "attestor",
                "written-back",
                "write-back",
                AwsModule.template("attestor.tf"),
                data(states, it -> it.role().isEmpty()));
        for (AwsModule module : accounts.all()) {
            Map<String, ObjectNode> own = data(
                    states, it -> it.role().isPresent() && accounts.granting(it).equals(Optional.of(module)));
            if (!own.isEmpty()) {
                String attestor = roleArn(
                        accounts.ofAttestor().orElse("ACCOUNT"),
                        states.values().iterator().next(),
                        "attestor");
                addGrants(
                        files,
                        module.root(),
                        "backend",
                        "backend-role",
                        "backend",
                        AwsModule.template("backend-role.tf").replace("@ATTESTOR@", attestor),
                        own);
            }
        }
        states.values().stream().flatMap(it -> it.role().stream()).forEach(role -> {
            addIfAbsent(files, first.resolve("attestor-roles.tf"), AwsModule.template("attestor-roles.tf"));
            addIfAbsent(
                    files,
                    first.resolve(
                            "attestor-roles/" + role.replaceFirst(".*?::", "").replaceAll("[:/]", "-") + ".json"),
                    JsonNodeFactory.instance.objectNode().put("role", role) + "\n");
        });
        return files;
    }

    private static Map<String, ObjectNode> data(Map<String, S3Backend> states, Predicate<S3Backend> wanted) {
        Map<String, ObjectNode> data = new TreeMap<>();
        states.forEach((stack, backend) -> {
            if (wanted.test(backend)) {
                data.put(
                        stack,
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("bucket", arn(backend, backend.bucket()))
                                .put("object", objectArn(backend))
                                .put(
                                        "table",
                                        backend.table()
                                                .map(name -> tableArn(backend, name))
                                                .orElse(""))
                                .put("acl", backend.acl().isPresent()));
            }
        });
        return data;
    }

    /** @param role the name of the role's resource, whose code is {@code head} */
    private static void addGrants(
            Map<Path, String> files,
            Path module,
            String role,
            String folder,
            String policy,
            String head,
            Map<String, ObjectNode> states) {
        StateList.Update update =
                new StateList(module.resolve(folder), WriteBackFiles::grantSize, MAX_POLICIES).with(states);
        String code = head
                + AwsModule.template("write-back.tf")
                        .replace("@ROLE@", role)
                        .replace("@FOLDER@", folder)
                        .replace("@STATES@", folder.replace('-', '_'))
                        .replace("@NAME@", policy)
                        .replace("@POLICY@", policy.replace('-', '_'));
        addCode(
                files,
                module.resolve(role.equals("attestor") ? "attestor.tf" : "backend-role.tf"),
                code,
                update,
                "state.policy",
                "");
        files.putAll(update.files());
    }

    private static int grantSize(List<ObjectNode> states) {
        return GRANT_OVERHEAD
                + 2 * StateList.listed(states, "bucket", "")
                + StateList.listed(states, "bucket", "/*")
                + StateList.listed(states, "object", "")
                + StateList.listed(states, "object", ".tflock")
                + StateList.listed(states, "table", "");
    }

    /**
     * The files that are new or differ when every module denies these states, and all that any module denies already.
     *
     * @param roles the stacks whose roles are in a module
     * @throws Stalled if a policy would exceed a limit of AWS
     */
    public static Map<Path, String> denials(
            AwsAccounts accounts, Function<AwsModule, Collection<String>> roles, Map<String, S3Backend> states) {
        Map<String, ObjectNode> all = new TreeMap<>();
        accounts.all().reversed().forEach(module -> all.putAll(denied(module).states()));
        states.forEach((stack, backend) ->
                all.put(stack, JsonNodeFactory.instance.objectNode().put("object", objectArn(backend))));
        Map<Path, String> files = new LinkedHashMap<>();
        for (AwsModule module : accounts.all()) {
            Path code = module.root().resolve("denied.tf");
            if (all.isEmpty() && !Files.exists(code)) {
                continue;
            }
            StateList.Update update = denied(module).with(all);
            addCode(files, code, AwsModule.template("denied.tf"), update, "state.policy", "");
            roles.apply(module)
                    .forEach(stack -> addCode(
                            files,
                            module.root().resolve("stack-" + stack + ".deny.tf"),
                            AwsModule.template("deny.tf").replace("@STACK@", stack),
                            update,
                            "setproduct",
                            stack));
            files.putAll(update.files());
        }
        return files;
    }

    /** Each role has one of AWS's managed policies too. */
    private static StateList denied(AwsModule module) {
        return new StateList(
                module.root().resolve("denied"),
                states -> DENIAL_OVERHEAD + StateList.listed(states, "object", ""),
                MAX_POLICIES - 1);
    }

    /** The module's files that deny this state. */
    public static List<Path> denialsOf(AwsModule module, S3Backend backend) {
        StateList denied = denied(module);
        return denied.states().entrySet().stream()
                .filter(it -> it.getValue().path("object").asText().equals(objectArn(backend)))
                .map(it -> denied.folder().resolve(it.getKey() + ".json"))
                .toList();
    }

    /**
     * Replaces the first release's code along with an update, and never code that the user has edited.
     *
     * @param splits a text that only code for several policies contains
     */
    private static void addCode(
            Map<Path, String> files, Path file, String code, StateList.Update update, String splits, String stack) {
        addIfAbsent(files, file, code);
        if (update.files().isEmpty() || !Files.exists(file)) {
            return;
        }
        String text = SettingsReader.text(file).replace("\r\n", "\n").strip();
        String template = stack.isEmpty()
                ? text
                : text.replaceAll("(?<=deny_states_|\\.stack_)" + Pattern.quote(stack), "@STACK@");
        if (RELEASED.contains(
                Sha256.of(template.getBytes(StandardCharsets.UTF_8)).hex())) {
            files.put(file, code);
        } else if (update.policies() > 1 && !text.contains(splits)) {
            throw new Stalled(file + " has your edits, and cannot split its policy at AWS's limit of 6,144 characters."
                    + " Move the file away, run this again, and repeat your edits in the new file");
        }
    }

    private static void addIfAbsent(Map<Path, String> files, Path file, String text) {
        if (!Files.exists(file)) {
            files.put(file, text);
        }
    }

    public static String objectArn(S3Backend backend) {
        return arn(backend, backend.path());
    }

    private static String arn(S3Backend backend, String path) {
        return "arn:" + AwsModule.partition(backend.region()) + ":s3:::" + path;
    }

    private static String tableArn(S3Backend backend, String table) {
        return table.startsWith("arn:")
                ? table
                : "arn:" + AwsModule.partition(backend.region()) + ":dynamodb:" + backend.region() + ":*:table/"
                        + table;
    }

    /** The ARN of one of the roles that the module creates, such as {@code attestor}. */
    public static String roleArn(String account, S3Backend backend, String role) {
        return "arn:" + AwsModule.partition(backend.region()) + ":iam::" + account + ":role/holdpoint-" + role;
    }

    /** The step that gives the attestor its role. */
    public static String signInStep(String account, S3Backend backend) {
        return "kubectl -n holdpoint-system annotate serviceaccount attestor eks.amazonaws.com/role-arn="
                + roleArn(account, backend, "attestor")
                + " && kubectl -n holdpoint-system rollout restart deployment/attestor";
    }
}
