package dev.holdpoint.e2e.aws;

import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.image.EngineProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Applies modules of roles to moto with the real engine and provider, and has the simulator judge requests by what they created. */
public final class SimulatedAccounts implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    /** The simulator drops this key from a request, so policies and requests name it as one that it keeps. */
    public static final String S3_CONTEXT = "aws:UserAgent";

    /** It drops the claims of an issuer that it does not know, too. */
    private static final String KNOWN_ISSUER = "accounts.google.com";

    /** Moto has AWS's own texts of these policies. */
    private static final String MANAGED = """
            data "aws_iam_policy" "managed" {
              for_each = toset(["ReadOnlyAccess", "AdministratorAccess"])
              arn      = "arn:aws:iam::aws:policy/${each.key}"
            }
            """;

    private final EngineProgram engine =
            EngineProgram.terraform().orElseGet(() -> abort("terraform is not on the PATH"));
    private final ProviderPackage provider = AwsPackage.find().orElseGet(() -> abort(AwsPackage.missing()));
    private final MotoAccount moto = new MotoAccount();
    private final IamSimulator simulator = new IamSimulator();
    private final Map<String, Role> roles = new TreeMap<>();

    private record Role(JsonNode trust, List<JsonNode> policies, Optional<JsonNode> boundary) {}

    /** @param policy the resource's own; null if it has none */
    public record Resource(String arn, String account, JsonNode policy) {}

    public SimulatedAccounts() throws IOException {}

    /** Applies a module, and takes the roles from its state. */
    public void apply(AwsModule module) throws IOException {
        Files.writeString(module.root().resolve("managed.tf"), MANAGED);
        engine(module, "init");
        engine(module, "apply", "-auto-approve", "-refresh=false", "-parallelism=30");
        JsonNode state =
                JSON.readTree(module.root().resolve("terraform.tfstate").toFile());
        Map<String, JsonNode> managed = instances(state, "aws_iam_policy")
                .collect(Collectors.toMap(
                        it -> it.path("arn").asText(),
                        it -> document(it.path("policy").asText())));
        instances(state, "aws_iam_role").forEach(role -> {
            Predicate<JsonNode> own = it -> it.path("role").equals(role.path("name"));
            roles.put(
                    role.path("arn").asText(),
                    new Role(
                            document(role.path("assume_role_policy").asText()),
                            Stream.concat(
                                            instances(state, "aws_iam_role_policy")
                                                    .filter(own)
                                                    .map(it -> document(
                                                            it.path("policy").asText())),
                                            instances(state, "aws_iam_role_policy_attachment")
                                                    .filter(own)
                                                    .map(it -> managed.get(it.path("policy_arn")
                                                            .asText())))
                                    .toList(),
                            Optional.ofNullable(managed.get(
                                    role.path("permissions_boundary").asText()))));
        });
    }

    /** The resources that the module would create, as in {@code show -json}. */
    public List<JsonNode> plan(AwsModule module) throws IOException {
        engine(module, "init");
        engine(module, "plan", "-refresh=false", "-out=plan");
        return JSON.readTree(engine(module, "show", "-json", "plan"))
                .at("/planned_values/root_module/resources")
                .valueStream()
                .toList();
    }

    private String engine(AwsModule module, String... arguments) throws IOException {
        Credentials keys;
        try (StsClient sts = moto.client(StsClient.builder())) {
            keys = sts.assumeRole(
                            it -> it.roleArn("arn:aws:iam::" + module.account().orElseThrow() + ":role/admin")
                                    .roleSessionName("test"))
                    .credentials();
        }
        Path settings = Files.writeString(
                module.root().resolve("engine.tfrc"),
                "provider_installation {\n filesystem_mirror {\n path = \"" + provider.mirror() + "\"\n }\n}\n");
        return Command.of(Stream.concat(Stream.of(engine.binary().toString()), Stream.of(arguments))
                        .toList())
                .with(Map.of(
                        "TF_CLI_CONFIG_FILE", settings.toString(),
                        "TF_CLI_ARGS", "-no-color",
                        "TF_INPUT", "0",
                        "CHECKPOINT_DISABLE", "1",
                        "AWS_EC2_METADATA_DISABLED", "true",
                        "AWS_ENDPOINT_URL", moto.endpoint.toString(),
                        "AWS_ACCESS_KEY_ID", keys.accessKeyId(),
                        "AWS_SECRET_ACCESS_KEY", keys.secretAccessKey(),
                        "AWS_SESSION_TOKEN", keys.sessionToken()))
                .in(module.root())
                .within(Duration.ofMinutes(10))
                .run();
    }

    private static Stream<JsonNode> instances(JsonNode state, String type) {
        return state.path("resources")
                .valueStream()
                .filter(it -> it.path("type").asText().equals(type))
                .flatMap(it -> it.path("instances").valueStream())
                .map(it -> it.path("attributes"));
    }

    public static JsonNode document(String text) {
        try {
            return JSON.readTree(text.replace("kms:EncryptionContext:aws:s3:arn", S3_CONTEXT)
                    .replaceAll("\"[-\\w./]+:(aud|sub)\":", "\"" + KNOWN_ISSUER + ":$1\":"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a role that no module creates. */
    public void add(String arn, JsonNode trust, List<JsonNode> policies) {
        roles.put(arn, new Role(trust, policies, Optional.empty()));
    }

    public Set<String> roles() {
        return roles.keySet();
    }

    /** The ARNs of the roles that may make this request. */
    public List<String> whoMay(String action, Resource resource, Map<String, String> context) {
        return roles.keySet().stream()
                .filter(role -> may(role, action, resource, context))
                .toList();
    }

    public boolean may(String arn, String action, Resource resource, Map<String, String> context) {
        Role role = Objects.requireNonNull(roles.get(arn), arn);
        ObjectNode simulation = simulation(arn, action, resource, context);
        simulation.withObject("/request/contextVariables").put("aws:PrincipalArn", arn);
        ArrayNode identity = simulation.putArray("identityPolicies");
        role.policies()
                .forEach(it -> identity.addObject()
                        .put("name", "policy" + identity.size())
                        .set("policy", it));
        role.boundary()
                .ifPresent(it -> simulation
                        .putArray("permissionBoundaryPolicies")
                        .addObject()
                        .put("name", "boundary")
                        .set("policy", it));
        return simulator.allows(simulation);
    }

    /** A role, with its trust policy. */
    public Resource role(String arn) {
        return new Resource(arn, arn.split(":")[4], roles.get(arn).trust());
    }

    /** The roles that a pod may take with the token of its service account. */
    public List<String> rolesOf(String issuer, String subject) {
        return roles.keySet().stream()
                .map(this::role)
                .filter(role -> simulator.allows(simulation(
                        "arn:aws:iam::" + role.account() + ":oidc-provider/" + issuer,
                        "sts:AssumeRoleWithWebIdentity",
                        role,
                        Map.of(
                                KNOWN_ISSUER + ":aud",
                                "sts.amazonaws.com",
                                KNOWN_ISSUER + ":sub",
                                "system:serviceaccount:" + subject))))
                .map(Resource::arn)
                .toList();
    }

    private static ObjectNode simulation(
            String principal, String action, Resource resource, Map<String, String> context) {
        ObjectNode simulation = JSON.createObjectNode();
        ObjectNode request =
                simulation.putObject("request").put("principal", principal).put("action", action);
        request.putObject("resource").put("resource", resource.arn()).put("accountId", resource.account());
        request.set("contextVariables", JSON.valueToTree(context));
        if (resource.policy() != null) {
            simulation.set("resourcePolicy", resource.policy());
        }
        return simulation;
    }

    @Override
    public void close() {
        simulator.close();
        moto.close();
    }
}
