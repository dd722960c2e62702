package dev.holdpoint.cli.follow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that reads the changes of one namespace, and answers in text or JSON. */
abstract class FollowCommand extends ClusterCommand {
    static final String CHANGE = ChangeResolver.CHANGE;
    static final String EXITS =
            "Exit 0: applied, or on a stack that observes reviewed or merged; 3: waits for approval, or is a planned draft; 4: refused, failed or closed;"
                    + " 5: still in progress; 6: an administrator must act.";

    @Mixin
    private Results results = new Results();

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the changes (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    abstract int run(ChangeFollower changes);

    @Override
    protected int run(KubernetesClient client) {
        return run(new ChangeFollower(client, namespace));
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
        results.print(terminal, json, any -> terminal.print(text));
    }
}
