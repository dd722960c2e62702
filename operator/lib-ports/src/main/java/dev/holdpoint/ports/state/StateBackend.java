package dev.holdpoint.ports.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.ports.Stalled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The team's own backend, from which an observing stack reads its state. It comes from the signed stack, and never from a
 * {@code backend} block of the repository.
 *
 * @param config the arguments; a nested one has a dot in its name
 */
public record StateBackend(String type, Map<String, String> config, String workspace) {
    /** A variable of {@code secrets.planEnv} with this prefix is a secret argument, such as {@code STATE_BACKEND_TOKEN}. */
    public static final String SECRET_PREFIX = "STATE_BACKEND_";

    private static final String PROFILE_PREFIX = "state:";
    private static final String DEFAULT = "default";
    private static final JsonMapper JSON = new JsonMapper();

    public StateBackend {
        config = Map.copyOf(config);
    }

    /**
     * Empty unless the stack observes.
     *
     * @throws Stalled if the stack names an argument twice
     */
    public static Optional<StateBackend> of(StackSpec stack) {
        return Optional.ofNullable(stack.observe).map(observe -> {
            Map<String, String> config = new HashMap<>();
            for (BackendArgument argument : Objects.requireNonNullElse(observe.config, List.<BackendArgument>of())) {
                if (config.put(argument.name, argument.value) != null) {
                    throw new Stalled(
                            "`observe.config` sets " + argument.name + " twice; correct it and sign the stack again");
                }
            }
            return new StateBackend(observe.backend, config, Objects.requireNonNullElse(stack.workspace, DEFAULT));
        });
    }

    /** The name of the entry of {@code cloud.awsProfiles} with which a stack's plans read the states in a bucket. */
    public static String profileOf(String bucket) {
        return PROFILE_PREFIX + bucket;
    }

    /** Whether this entry of {@code cloud.awsProfiles} is for a bucket of states, and not for a provider. */
    public static boolean isStateProfile(AwsProfile profile) {
        return profile.name.startsWith(PROFILE_PREFIX);
    }

    /** The backend as this stack's plans read it: with the stack's profile for the bucket, if it has one. */
    public StateBackend readBy(StackSpec reader) {
        String profile = profileOf(config.getOrDefault("bucket", ""));
        if (!type.equals("s3")
                || reader.cloud == null
                || Stream.ofNullable(reader.cloud.awsProfiles)
                        .flatMap(List::stream)
                        .noneMatch(it -> it.name.equals(profile))) {
            return this;
        }
        Map<String, String> all = new HashMap<>(config);
        all.put("profile", profile);
        return new StateBackend(type, all, workspace);
    }

    /** For people, such as {@code s3 BUCKET/KEY}; only the type if the address has no short form. */
    public String address() {
        return RemoteStateAddress.of(type, config, workspace).orElse(type);
    }

    /** The value of {@code TF_WORKSPACE}; empty if {@link #configuration} alone names the state. */
    public Optional<String> selectedWorkspace() {
        return Optional.of(workspace)
                .filter(name -> !name.equals(DEFAULT)
                        && !List.of("s3", "azurerm", "remote", "http").contains(type));
    }

    /** Whether the other backend's secret arguments are for this one too, because both are on the same server. */
    public boolean sharesLogin(StateBackend other) {
        return type.equals(other.type) && server().equals(other.server());
    }

    private List<String> server() {
        return Stream.of("hostname", "address", "endpoint", "endpoints.s3", "storage_account_name")
                .map(name -> arguments().getOrDefault(name, "").replaceFirst("^(\\w+://[^/]*).*", "$1"))
                .toList();
    }

    /** A root module in JSON syntax that has only this backend. */
    public String configuration() {
        ObjectNode root = JSON.createObjectNode();
        ObjectNode block = root.putObject("terraform").putObject("backend").putObject(type);
        arguments().forEach((name, value) -> {
            String[] path = name.split("\\.", 2);
            if (path.length == 1) {
                block.put(name, value);
            } else {
                (block.get(path[0]) instanceof ObjectNode nested ? nested : block.putObject(path[0]))
                        .put(path[1], value);
            }
        });
        return root.toString();
    }

    /**
     * An engine creates a selected workspace that it does not find, under the backend's lock. So the workspace becomes a part
     * of the address where the backend allows that.
     */
    private Map<String, String> arguments() {
        Map<String, String> all = new TreeMap<>(config);
        boolean named = !workspace.equals(DEFAULT);
        if (type.equals("s3") && named) {
            RemoteStateAddress.s3Key(config, workspace).ifPresent(key -> all.put("key", key));
        } else if (type.equals("azurerm") && named) {
            all.computeIfPresent("key", (name, key) -> key + "env:" + workspace);
        } else if (type.equals("remote")) {
            all.putIfAbsent("workspaces.name", config.getOrDefault("workspaces.prefix", "") + workspace);
            all.remove("workspaces.prefix");
            all.putIfAbsent("hostname", "app.terraform.io");
        } else if (type.equals("consul")) {
            all.put("lock", "false");
        } else if (type.equals("pg")) {
            List.of("schema", "table", "index").forEach(part -> all.put("skip_" + part + "_creation", "true"));
        }
        return all;
    }

    /** The value of one of the {@code RunVariables}: backends by the names of their stacks. */
    public static String encode(Map<String, StateBackend> backends) {
        return JSON.valueToTree(new TreeMap<>(backends)).toString();
    }

    /** Reads what {@link #encode} wrote. */
    public static Map<String, StateBackend> decode(String text) {
        try {
            return JSON.readValue(text, new TypeReference<TreeMap<String, StateBackend>>() {});
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the run's backends cannot be read", e);
        }
    }
}
