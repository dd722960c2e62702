package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.scan.AwsRoles;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says what a team must add to its own AWS roles, where applies keep the role that the code assumes. No module of {@code init} manages
 * those roles.
 *
 * @param stacks by name
 */
public record TeamRoles(Map<String, StackSpec> stacks) {
    private static final String STATEMENT = "HoldpointApplies";
    private static final String POLICY = "holdpoint-deny-states";
    private static final Pattern ISSUER =
            Pattern.compile("(?s)variable \"issuer\" \\{[^}]*default\\s*=\\s*\"(https://[^\"]+)\"");

    /** IAM's limits, in characters without whitespace. That of a trust policy can be raised. */
    private static final int MAX_TRUST = 2_048;

    private static final int MAX_INLINE = 10_240;

    /** The issuer that the modules' roles trust. */
    public static Optional<String> issuer(List<AwsModule> modules) {
        return modules.stream()
                .map(module -> module.root().resolve("main.tf"))
                .filter(Files::exists)
                .flatMap(main -> ISSUER.matcher(SettingsReader.text(main)).results())
                .map(found -> found.group(1))
                .findFirst();
    }

    /** The stacks that apply as each role, by its ARN. */
    private SortedMap<String, Set<String>> users() {
        SortedMap<String, Set<String>> users = new TreeMap<>();
        stacks.forEach((name, stack) -> AwsRoles.profiles(stack).stream()
                .filter(profile -> profile.applyRole.equals(profile.name))
                .forEach(profile -> users.computeIfAbsent(profile.name, any -> new TreeSet<>())
                        .add(name)));
        return users;
    }

    /** The roles of these stacks, each with all the stacks that apply as it. */
    private SortedMap<String, Set<String>> usersBeside(Collection<String> some) {
        SortedMap<String, Set<String>> users = users();
        users.values().removeIf(names -> Collections.disjoint(names, some));
        return users;
    }

    /** The statement for the trust policy of each role of these stacks. */
    public List<String> trust(Collection<String> some, Optional<String> issuer) {
        List<String> lines = new ArrayList<>();
        usersBeside(some).forEach((role, names) -> {
            String statement = statement(
                    role,
                    names,
                    issuer.map(it -> it.replaceFirst("^https://", "")).orElse("ISSUER"));
            lines.add("Add this statement to the trust policy of " + role + ", or applies cannot sign in"
                    + (some.containsAll(names) ? ":" : ". It replaces the earlier one:"));
            lines.add("  " + statement);
            if (statement.length() > MAX_TRUST * 3 / 4) {
                lines.add("  It has " + statement.length() + " characters, and IAM allows a whole trust policy "
                        + MAX_TRUST + " by default. Raise that quota, or give some stacks another applyRole.");
            }
        });
        if (!lines.isEmpty() && issuer.isEmpty()) {
            lines.add(
                    "ISSUER is the cluster's OIDC issuer without https://. To print it: kubectl get --raw /.well-known/openid-configuration");
        }
        return lines;
    }

    private String statement(String role, Set<String> names, String issuer) {
        ObjectNode statement =
                JsonNodeFactory.instance.objectNode().put("Sid", STATEMENT).put("Effect", "Allow");
        statement.putObject("Principal").put("Federated", role.replaceFirst(":role/.*", ":oidc-provider/") + issuer);
        statement.put("Action", "sts:AssumeRoleWithWebIdentity");
        ArrayNode subjects = statement
                .putObject("Condition")
                .putObject("StringEquals")
                .put(issuer + ":aud", stacks.get(names.iterator().next()).cloud.tokenAudience)
                .putArray(issuer + ":sub");
        names.forEach(name -> subjects.add(subject(name)));
        return statement.toString();
    }

    private String subject(String stack) {
        return "system:serviceaccount:" + Namespaces.RUNS_APPLY + ":"
                + Optional.ofNullable(stacks.get(stack).accounts)
                        .map(it -> it.apply)
                        .orElse(stack);
    }

    /**
     * The commands that deny the states which Holdpoint writes back, once these stacks apply. Each replaces a role's whole denial. A new
     * state concerns every role, and a stack without one only its own roles.
     */
    public List<String> denial(Collection<String> some) {
        List<String> states = states(Set.of());
        Set<String> roles = (states.equals(states(some)) ? usersBeside(some) : users()).keySet();
        List<String> lines = new ArrayList<>();
        if (!states.isEmpty() && !roles.isEmpty()) {
            lines.add(
                    "Applies run an agent's code as your own roles, so deny them the states that Holdpoint writes back.");
            roles.forEach(role -> lines.addAll(List.of(heading(role), denial(role, states))));
        }
        return lines;
    }

    /** What to remove from the roles when these stacks are handed back. */
    public List<String> removal(Collection<String> leaving) {
        List<String> lines = new ArrayList<>();
        List<String> left = states(leaving);
        users().forEach((role, names) -> {
            List<String> gone =
                    names.stream().filter(leaving::contains).map(this::subject).toList();
            boolean stays = gone.size() < names.size();
            lines.add(heading(role));
            if (!gone.isEmpty()) {
                lines.add("  Remove " + (stays ? String.join(" and ", gone) + " from " : "") + "the statement "
                        + STATEMENT + " in the role's trust policy");
            }
            lines.add(stays && !left.isEmpty() ? denial(role, left) : "  aws iam delete-role-policy " + policyOf(role));
        });
        return lines;
    }

    private List<String> states(Collection<String> without) {
        return stacks.entrySet().stream()
                .filter(it -> !without.contains(it.getKey()))
                .flatMap(it -> S3Backend.of(it.getValue()).stream())
                .map(WriteBackFiles::objectArn)
                .sorted()
                .toList();
    }

    private static String heading(String role) {
        return "For " + role + ", as an administrator of its account:";
    }

    private static String denial(String role, List<String> states) {
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17");
        ObjectNode deny = policy.putArray("Statement").addObject().put("Effect", "Deny");
        ArrayNode actions = deny.putArray("Action");
        Stream.of("GetObject", "GetObjectVersion", "PutObject", "DeleteObject", "DeleteObjectVersion")
                .forEach(it -> actions.add("s3:" + it));
        states.forEach(deny.putArray("Resource")::add);
        return policy.toString().length() > MAX_INLINE * 3 / 4
                ? "  Attach the managed policies " + POLICY + "* to " + role + "; its inline policies may have only "
                        + MAX_INLINE + " characters"
                : "  aws iam put-role-policy " + policyOf(role) + " --policy-document "
                        + ShellWord.of(policy.toString());
    }

    private static String policyOf(String role) {
        return "--role-name " + ShellWord.of(role.substring(role.lastIndexOf('/') + 1)) + " --policy-name " + POLICY;
    }
}
