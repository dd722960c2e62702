package dev.holdpoint.admission.local;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.NullValue;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelException;
import dev.cel.common.CelOptions;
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
import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Evaluates a policy on one request, with the macros and functions that the API server has, except its authorizer. */
public final class PolicyEvaluator {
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

    /** The API server refuses a list literal whose items have different types. */
    private static final CelValidator MIXED_LISTS = CelValidatorFactory.standardCelValidatorBuilder(COMPILER, RUNTIME)
            .addAstValidators(HomogeneousLiteralValidator.newInstance())
            .build();

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);
    private static final Map<String, CelRuntime.Program> PROGRAMS = new ConcurrentHashMap<>();

    private PolicyEvaluator() {}

    /** An expression does not compile, or fails on this request. The API server would deny the request. */
    public static final class ExpressionFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ExpressionFailure(String cel, CelException cause) {
            super(cel, cause);
        }
    }

    /** Whether the policy's resources and namespaces include a request. */
    public static boolean matches(AdmissionPolicy policy, JsonNode request) {
        String namespace = request.path("namespace").asText();
        return (policy.namespaces().isEmpty()
                        || namespace.isEmpty()
                        || policy.namespaces().contains(namespace))
                && policy.resources().stream()
                        .anyMatch(one -> one.group().equals("*")
                                || (one.group()
                                                .equals(request.at("/resource/group")
                                                        .asText())
                                        && one.plurals()
                                                .contains(request.at("/resource/resource")
                                                        .asText())
                                        && one.operations()
                                                .contains(request.path("operation")
                                                        .asText())));
    }

    /**
     * The validations that deny a request which the policy {@link #matches}. The API server reports the first.
     *
     * @param review has {@code request}, {@code object} and {@code oldObject}; an absent object is null or missing
     * @throws ExpressionFailure if a condition or a validation cannot be evaluated
     */
    public static Stream<Validation> denials(AdmissionPolicy policy, JsonNode review) {
        Map<String, Object> names = new HashMap<>();
        for (String name : List.of("request", "object", "oldObject")) {
            names.put(
                    name,
                    review.hasNonNull(name) ? JSON.convertValue(review.get(name), Object.class) : NullValue.NULL_VALUE);
        }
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

    private static boolean isTrue(String cel, Map<String, Object> names) {
        try {
            return (boolean) program(cel).eval(names);
        } catch (CelEvaluationException e) {
            throw new ExpressionFailure(cel, e);
        }
    }

    /** The API server evaluates a variable when an expression needs it, so only then is its failure an error. */
    private static Optional<Object> known(String cel, Map<String, Object> names) {
        try {
            return Optional.of(program(cel).eval(names));
        } catch (CelEvaluationException e) {
            return Optional.empty();
        }
    }

    private static CelRuntime.Program program(String cel) {
        return PROGRAMS.computeIfAbsent(cel, text -> {
            try {
                CelAbstractSyntaxTree tree = COMPILER.compile(text).getAst();
                return RUNTIME.createProgram(MIXED_LISTS.validate(tree).getAst());
            } catch (CelException e) {
                throw new ExpressionFailure(text, e);
            }
        });
    }
}
