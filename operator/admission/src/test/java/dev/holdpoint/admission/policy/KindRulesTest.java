package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.WindowSpec;
import dev.holdpoint.review.derive.Calendars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Rules that stand in the kinds themselves, asked on paper as {@link Paper} asks the others: one that fails denies. The attack
 * suite plays them on a real API server, which has a list of time zones of its own.
 */
class KindRulesTest {
    private static final CelOptions OPTIONS =
            CelOptions.current().enableHeterogeneousNumericComparisons(true).build();
    private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar("self", SimpleType.DYN)
            .build();
    private static final CelRuntime RUNTIME =
            CelRuntimeFactory.plannerRuntimeBuilder().setOptions(OPTIONS).build();

    /** Whether the rules at a place of a kind's schema let a value pass. */
    private static boolean passes(String kind, String place, Object self) throws IOException, CelValidationException {
        JsonNode crd = new YAMLMapper()
                .readTree(Path.of(System.getProperty("holdpoint.root"), "crds", kind + ".holdpoint.dev.yaml")
                        .toFile());
        JsonNode rules = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec" + place)
                .path("x-kubernetes-validations");
        assertThat(rules).as(place).isNotEmpty();
        for (JsonNode rule : rules) {
            if (rule.path("rule").asText().contains("oldSelf")) {
                continue; // asked of edits alone
            }
            try {
                Object value = RUNTIME.createProgram(
                                COMPILER.compile(rule.path("rule").asText()).getAst())
                        .eval(Map.of("self", self));
                if (!Boolean.TRUE.equals(value)) {
                    return false;
                }
            } catch (CelEvaluationException e) {
                return false;
            }
        }
        return true;
    }

    @Test
    void a_time_zone_that_nobody_knows_is_refused_when_it_is_written() throws Exception {
        String zone = "/properties/windows/items/properties/zone";
        for (String known :
                List.of("Europe/Berlin", "America/Argentina/Buenos_Aires", "UTC", "Z", "UTC+2", "GMT-09", "UT+18")) {
            assertThat(passes("changepolicies", zone, known)).as(known).isTrue();
            assertThat(Calendars.problem(window(known))).as(known).isEmpty();
        }
        for (String unknown : List.of("Europe/Berlim", "Berlin", "UTC+19", "UTC+", "X")) {
            assertThat(passes("changepolicies", zone, unknown)).as(unknown).isFalse();
            assertThat(Calendars.problem(window(unknown))).as(unknown).isPresent();
        }
    }

    private static PolicySpec window(String zone) {
        WindowSpec window = new WindowSpec();
        window.from = "09:00";
        window.until = "16:00";
        window.zone = zone;
        PolicySpec policy = new PolicySpec();
        policy.windows = List.of(window);
        return policy;
    }

    @Test
    void only_a_stack_that_is_not_production_is_disposable_and_until_a_day_of_the_calendar() throws Exception {
        Map<String, String> until = Map.of("until", "2027-01-31");
        assertThat(passes("infrastructurestacks", "", Map.of("stage", "Development", "disposable", until)))
                .isTrue();
        assertThat(passes("infrastructurestacks", "", Map.of("stage", "Production")))
                .isTrue();
        assertThat(passes("infrastructurestacks", "", Map.of("stage", "Production", "disposable", until)))
                .isFalse();

        String day = "/properties/disposable/properties/until";
        assertThat(passes("infrastructurestacks", day, "2027-01-31")).isTrue();
        assertThat(passes("infrastructurestacks", day, "2027-02-30")).isFalse();
        assertThat(passes("infrastructurestacks", day, "1999-12-31")).isFalse();
    }
}
