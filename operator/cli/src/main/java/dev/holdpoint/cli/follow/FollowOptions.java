package dev.holdpoint.cli.follow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.review.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the output that the commands of this package share. */
final class FollowOptions {
    static final String CHANGE = ChangeResolver.CHANGE;
    static final String EXITS =
            "Exit 0: applied, or on a stack that observes reviewed or merged; 3: waits for approval, or is a planned draft; 4: refused, failed or closed;"
                    + " 5: still in progress; 6: an administrator must act.";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private Results results = new Results();

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the changes (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    int run(ToIntFunction<ChangeFollower> command) {
        return UserError.reported(spec, () -> {
            try (ChangeFollower changes = ChangeFollower.connect(cluster, namespace)) {
                return command.applyAsInt(changes);
            }
        });
    }

    /** Prints the report and returns its exit code. */
    int report(ChangeReport report) {
        return report(report, Optional.empty());
    }

    /** The same with a diff. */
    int report(ChangeReport report, Optional<String> diff) {
        print(
                new WithDiff(report, diff.orElse(null)),
                Stream.concat(
                                diff.stream()
                                        .flatMap(it -> (it + "\n\n").lines())
                                        .map(Sentences::visible),
                                report.lines().stream())
                        .toList());
        return report.state().exit();
    }

    /** The report's JSON with one more field. */
    record WithDiff(
            @JsonUnwrapped ChangeReport report,
            @JsonInclude(JsonInclude.Include.NON_NULL) String diff) {}

    void print(Record json, List<String> text) {
        if (results.areJson()) {
            results.print(json);
        } else {
            text.forEach(spec.commandLine().getOut()::println);
            spec.commandLine().getOut().flush();
        }
    }
}
