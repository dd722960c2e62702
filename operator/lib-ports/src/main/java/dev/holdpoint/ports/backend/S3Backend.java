package dev.holdpoint.ports.backend;

import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateBackend;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of an S3 backend, checked.
 *
 * @param config the arguments of the backend block; a nested one has a dot in its name
 * @param role the attestor assumes it; people and plans never do
 */
public record S3Backend(
        Map<String, String> config, String workspace, Optional<String> caBundle, Optional<String> role) {
    private static final Pattern ARGUMENTS = Pattern.compile("bucket|key|region|workspace_key_prefix"
            + "|use_lockfile|dynamodb_table|encrypt|kms_key_id|acl|use_fips_endpoint"
            + "|(dynamodb_|sts_|iam_)?endpoint|endpoints\\.(s3|dynamodb|sts|iam)|(use|force)_path_style"
            + "|skip_(credentials_validation|region_validation|requesting_account_id|metadata_api_check|s3_checksum)");
    private static final List<String> FLAGS =
            List.of("use_lockfile", "encrypt", "use_path_style", "force_path_style", "use_fips_endpoint");
    private static final List<String> ENDPOINTS = List.of(
            "endpoints.s3", "endpoint", "endpoints.dynamodb", "dynamodb_endpoint", "endpoints.sts", "sts_endpoint");

    /** @throws Stalled if an argument is missing, unknown or malformed */
    public S3Backend {
        config = Map.copyOf(config);
        if (config.containsKey("sse_customer_key")) {
            throw invalid("has sse_customer_key, and customer-provided keys are not supported; use kms_key_id");
        }
        for (String name : config.keySet().stream().sorted().toList()) {
            String value = config.get(name);
            if (!isArgument(name)) {
                throw invalid(
                        "has " + Excerpt.of(name, 64)
                                + ", which is no argument for the address, locking or encryption of an S3 backend; correct or remove it");
            }
            if (FLAGS.contains(name) && !value.matches("true|false")) {
                throw invalid("sets " + name + " to neither true nor false; correct it");
            }
            if (ENDPOINTS.contains(name)
                    && !value.matches("(https?://)?[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?(/[A-Za-z0-9._/-]*)?")) {
                throw invalid("has no URL in " + name + "; write it as https://HOST or https://HOST:PORT");
            }
            if (List.of("bucket", "region").contains(name) && !value.matches("([A-Za-z0-9][A-Za-z0-9._-]*)?")) {
                throw invalid("has no valid name in " + name + "; write the name alone, without s3:// or a path");
            }
            if (value.chars().anyMatch(Character::isISOControl)) {
                throw invalid("has a control character in " + name + "; remove it");
            }
        }
        for (String name : List.of("bucket", "key", "region")) {
            if (config.getOrDefault(name, "").isBlank()) {
                throw invalid("lacks " + name + "; add the value that `terraform init` gets");
            }
        }
    }

    /** A backend without a role. */
    public S3Backend(Map<String, String> config, String workspace, Optional<String> caBundle) {
        this(config, workspace, caBundle, Optional.empty());
    }

    /**
     * Empty unless the stack has {@code spec.backend}.
     *
     * @throws Stalled if an argument is missing, repeated, unknown or malformed
     */
    public static Optional<S3Backend> of(StackSpec stack) {
        return Optional.ofNullable(stack.backend).map(backend -> {
            Map<String, String> config = new HashMap<>();
            for (BackendArgument argument : Objects.requireNonNullElse(backend.config, List.<BackendArgument>of())) {
                if (config.put(argument.name, argument.value) != null) {
                    throw invalid("sets " + argument.name + " twice; remove one");
                }
            }
            return new S3Backend(
                    config,
                    Objects.requireNonNullElse(stack.workspace, "default"),
                    Optional.ofNullable(backend.caBundle),
                    Optional.ofNullable(backend.role));
        });
    }

    /** Whether this argument of a backend block belongs in {@code spec.backend.config}. Credentials and roles do not. */
    public static boolean isArgument(String name) {
        return ARGUMENTS.matcher(name).matches();
    }

    private static Stalled invalid(String problem) {
        return new Stalled("spec.backend.config " + problem);
    }

    public String bucket() {
        return config.get("bucket");
    }

    /** The key of the workspace's state object. */
    public String key() {
        return path().substring(bucket().length() + 1);
    }

    /** {@code BUCKET/KEY}, which is also the lock's ID in the table. */
    public String path() {
        return RemoteStateAddress.of("s3", config, workspace).orElseThrow().substring("s3 ".length());
    }

    /** {@code s3://BUCKET/KEY}. */
    public String address() {
        return "s3://" + path();
    }

    public String region() {
        return config.get("region");
    }

    public Optional<URI> endpoint() {
        return url("endpoints.s3", "endpoint");
    }

    /** The state object's URL. Every byte of its path is encoded as a signature of AWS requires. */
    public URI objectUrl() {
        String domain = region().startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
        URI store = endpoint()
                .orElseGet(() -> URI.create((fips() ? "https://s3-fips." : "https://s3.") + region() + "." + domain));
        boolean inPath = pathStyle()
                || !bucket().matches("[a-z0-9-]+")
                || store.getRawAuthority().matches("[0-9.:]+");
        String path = URLEncoder.encode(inPath ? path() : key(), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~")
                .replace("%2F", "/");
        return URI.create(store.getScheme() + "://" + (inPath ? "" : bucket() + ".") + store.getRawAuthority()
                + store.getRawPath().replaceFirst("/$", "") + "/" + path);
    }

    public boolean pathStyle() {
        return flag("use_path_style") || flag("force_path_style");
    }

    public Optional<String> table() {
        return argument("dynamodb_table");
    }

    public Optional<URI> tableEndpoint() {
        return url("endpoints.dynamodb", "dynamodb_endpoint");
    }

    /** The token service at which a role for this backend is assumed. */
    public Optional<URI> stsEndpoint() {
        return url("endpoints.sts", "sts_endpoint");
    }

    public boolean fips() {
        return flag("use_fips_endpoint");
    }

    /** The kinds of lock that the backend configures, in the order in which engines take them. */
    public List<LockKind> lockKinds() {
        List<LockKind> kinds = new ArrayList<>();
        if (flag("use_lockfile")) {
            kinds.add(LockKind.FILE);
        }
        table().ifPresent(any -> kinds.add(LockKind.TABLE));
        return List.copyOf(kinds);
    }

    public boolean encrypts() {
        return flag("encrypt");
    }

    public Optional<String> kmsKey() {
        return argument("kms_key_id");
    }

    public Optional<String> acl() {
        return argument("acl");
    }

    /** The same backend for an engine that only reads the state. */
    public StateBackend forReading() {
        Map<String, String> address = new HashMap<>(config);
        address.keySet().removeIf(name -> name.matches("use_lockfile|.*dynamodb.*|encrypt|kms_key_id|acl"));
        return new StateBackend("s3", address, workspace);
    }

    private boolean flag(String name) {
        return "true".equals(config.get(name));
    }

    private Optional<String> argument(String name) {
        return Optional.ofNullable(config.get(name)).filter(value -> !value.isEmpty());
    }

    private Optional<URI> url(String... names) {
        return Stream.of(names)
                .flatMap(name -> argument(name).stream())
                .findFirst()
                .map(url -> URI.create(url.contains("://") ? url : "https://" + url));
    }
}
