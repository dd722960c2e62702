package dev.holdpoint.kubernetes.runs;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks service meshes and monitoring agents to leave a run pod alone. Policy R2 denies a pod with their containers or variables. */
final class InjectionOptOut {
    private InjectionOptOut() {}

    static Map<String, String> labels() {
        return new TreeMap<>(Map.of("admission.datadoghq.com/enabled", "false", "sidecar.istio.io/inject", "false"));
    }

    static Map<String, String> annotations() {
        Map<String, String> all =
                new TreeMap<>(Map.of("dynatrace.com/inject", "false", "linkerd.io/inject", "disabled"));
        Stream.of("dotnet", "java", "nodejs", "python").forEach(language -> {
            all.put("cloudwatch.aws.amazon.com/auto-annotate-" + language, "false");
            all.put("instrumentation.opentelemetry.io/inject-" + language, "false");
        });
        return all;
    }
}
