package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.protobuf.NullValue;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.validator.CelValidator;
import dev.cel.validator.CelValidatorFactory;
import dev.cel.validator.validators.HomogeneousLiteralValidator;
import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A rule asked about one request, on paper: its expressions with the macros and functions that the API server gives them, and
 * no API server. The attack suite plays the same on a real one; here it takes no minutes. Where R3 asks who may, everybody may.
 */
final class Paper {
    private static final CelOptions OPTIONS =
            CelOptions.current().enableHeterogeneousNumericComparisons(true).build();
    private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addLibraries(CelExtensions.optional(), CelExtensions.strings())
            .addVar("request", SimpleType.DYN)
            .addVar("object", SimpleType.DYN)
            .addVar("oldObject", SimpleType.DYN)
            .addVar("variables", SimpleType.DYN)
            .build();
    private static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder()
            .setOptions(OPTIONS)
            .addLibraries(CelExtensions.optional(), CelExtensions.strings())
            .build();
    /** The API server refuses what this finds: a list of a word and of something that may be any. */
    private static final CelValidator MIXED_LISTS = CelValidatorFactory.standardCelValidatorBuilder(COMPILER, RUNTIME)
            .addAstValidators(HomogeneousLiteralValidator.newInstance())
            .build();

    /** A question to the API server's authorizer; the name that it is about is still worked out, and may fail. */
    private static final Pattern AUTHORIZER = Pattern.compile("authorizer\\..*\\.name\\(([^)]*)\\).*\\.allowed\\(\\)");

    private static final Map<String, CelRuntime.Program> PROGRAMS = new ConcurrentHashMap<>();

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .build();

    /** What is installed. */
    static final String IMAGE = "localhost/holdpoint@sha256:" + "1".repeat(64);

    /** ada and ben are two people, and whoever installs is called installer. */
    static final PolicyValues VALUES = new PolicyValues(
            List.of("installer"),
            List.of(),
            List.of(IMAGE),
            "",
            List.of("joiner", "kubernetes.io/kube-apiserver-client=authenticator"),
            List.of("identity", "engine=kyverno"));

    private Paper() {}

    /**
     * One write.
     *
     * @param who a user name; with {@code CN=} before it, whoever has a certificate that says so, and with {@code JWT=} whoever
     *     an identity provider calls so
     * @param resource as {@code apps/deployments}; without a group for those that have none
     * @param namespace empty for what is in none
     * @param before YAML, empty for a creation
     * @param after YAML, empty for a deletion
     */
    record Write(String who, String resource, String namespace, String before, String after) {
        private String group() {
            return resource.contains("/") ? resource.substring(0, resource.indexOf('/')) : "";
        }

        private String plural() {
            return resource.substring(resource.indexOf('/') + 1);
        }

        private String operation() {
            return before.isEmpty() ? "CREATE" : after.isEmpty() ? "DELETE" : "UPDATE";
        }

        private Map<String, Object> names() {
            // An account comes with a token that the API server issued to its pod, and a person by a certificate.
            boolean inPod = who.startsWith("system:serviceaccount:");
            Map<String, Object> extra = new HashMap<>(Map.of(
                    "authentication.kubernetes.io/credential-id",
                    List.of(inPod || who.startsWith("JWT=") ? "JTI=1" : "X509SHA256=1")));
            if (inPod) {
                extra.put("authentication.kubernetes.io/pod-uid", List.of("1"));
            }
            Map<String, Object> user =
                    new HashMap<>(Map.of("username", who.replaceFirst("^(CN|JWT)=", ""), "extra", extra));
            if (List.of("ada", "ben").contains(who)) {
                user.put("groups", List.of("holdpoint-breakglass"));
            } else if (who.startsWith("system:node:")) {
                user.put("groups", List.of("system:nodes"));
            }
            JsonNode object = tree(before.isEmpty() ? after : before);
            Map<String, Object> request = new HashMap<>(Map.of(
                    "operation", operation(),
                    "resource", Map.of("group", group(), "resource", plural()),
                    "userInfo", user,
                    "namespace", namespace,
                    "name", object.at("/metadata/name").asText()));
            return Map.of("request", request, "oldObject", value(before), "object", value(after));
        }
    }

    static AdmissionPolicy rule(String id) {
        return Policies.of(VALUES).stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** What the writer is told by this rule: empty when it lets the write pass, or does not look at it. */
    static String answer(String rule, Write write) {
        return answer(rule(rule), write);
    }

    static String answer(AdmissionPolicy policy, Write write) {
        return looks(policy, write)
                ? denied(policy, write.names())
                        .map(Validation::message)
                        .findFirst()
                        .orElse("")
                : "";
    }

    /**
     * What of this rule is false of a request; an expression that fails is an error here.
     *
     * @param request {@code request}, {@code object} and {@code oldObject}, as the rules know them
     */
    static Stream<Validation> denied(AdmissionPolicy policy, Map<String, Object> request) {
        Map<String, Object> names = new HashMap<>(request);
        names.put("variables", Map.of());
        if (!policy.when().stream().allMatch(one -> isTrue(one.cel(), names))) {
            return Stream.empty();
        }
        Map<String, Object> variables = new HashMap<>();
        for (Named variable : policy.variables()) {
            names.put("variables", Map.copyOf(variables));
            known(variable.cel(), names).ifPresent(value -> variables.put(variable.name(), value));
        }
        names.put("variables", variables);
        return policy.validations().stream().filter(validation -> !isTrue(validation.cel(), names));
    }

    private static boolean looks(AdmissionPolicy policy, Write write) {
        return (policy.namespaces().isEmpty()
                        || write.namespace().isEmpty()
                        || policy.namespaces().contains(write.namespace()))
                && policy.resources().stream()
                        .anyMatch(one -> one.group().equals("*")
                                || (one.group().equals(write.group())
                                        && one.plurals().contains(write.plural())
                                        && one.operations().contains(write.operation())));
    }

    /** An expression that fails denies, and a test that wants a denial must not take that for one. */
    private static boolean isTrue(String cel, Map<String, Object> names) {
        try {
            return (boolean) value(cel, names);
        } catch (CelEvaluationException e) {
            throw new AssertionError(cel, e);
        }
    }

    /** The API server asks for a variable where it is needed, and only then is it an error. */
    private static Optional<Object> known(String cel, Map<String, Object> names) {
        try {
            return Optional.of(value(cel, names));
        } catch (CelEvaluationException e) {
            return Optional.empty();
        }
    }

    private static Object value(String cel, Map<String, Object> names) throws CelEvaluationException {
        return PROGRAMS.computeIfAbsent(cel, Paper::program).eval(names);
    }

    private static CelRuntime.Program program(String cel) {
        try {
            CelAbstractSyntaxTree tree = COMPILER.compile(
                            AUTHORIZER.matcher(cel).replaceAll("($1.size() >= 0)"))
                    .getAst();
            CelValidationResult result = MIXED_LISTS.validate(tree);
            if (result.hasError()) {
                throw new AssertionError(result.getErrorString());
            }
            return RUNTIME.createProgram(tree);
        } catch (CelValidationException | CelEvaluationException e) {
            throw new AssertionError(cel, e);
        }
    }

    private static Object value(String yaml) {
        return value(yaml.isEmpty() ? NullNode.getInstance() : tree(yaml));
    }

    /** As the rules see it. */
    static Object value(JsonNode object) {
        return object.isNull() ? NullValue.NULL_VALUE : YAML.convertValue(object, Object.class);
    }

    private static JsonNode tree(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(yaml, e);
        }
    }
}
