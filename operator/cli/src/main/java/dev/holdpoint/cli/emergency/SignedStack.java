package dev.holdpoint.cli.emergency;

import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A stack as the ledger last recorded it. */
record SignedStack(String name, StackSpec spec) {
    static List<SignedStack> all(SettingsSet settings) {
        return settings.all(InfrastructureStack.class).stream()
                .map(it -> new SignedStack(it.getMetadata().getName(), it.getSpec()))
                .toList();
    }

    static SignedStack named(SettingsSet settings, String name) {
        List<SignedStack> all = all(settings);
        return all.stream()
                .filter(it -> it.name.equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine("this repository has no stack " + name + "; it has "
                        + all.stream().map(SignedStack::name).collect(Collectors.joining(", "))));
    }

    /** The stack's files at the clone's current commit. */
    Tree.Reading files(Clone clone) {
        return StaticScan.inputs(path -> clone.tree("HEAD", path), spec).tree();
    }

    /** The stack's path with a final slash; empty at the repository's root. */
    String folder() {
        return spec.path == null || spec.path.isEmpty() ? "" : spec.path + "/";
    }

    String engine() {
        return spec.engine.name == EngineName.Terraform ? "terraform" : "tofu";
    }

    String program() {
        return spec.terragrunt == null ? engine() : "terragrunt";
    }

    /** The backend that Holdpoint keeps current and locked. */
    Optional<S3Backend> keptBackend() {
        return spec.observes() ? Optional.empty() : S3Backend.of(spec);
    }

    /** The same if on-call passes its arguments. A Terragrunt unit gets them in a file, as it undoes another {@code init}. */
    Optional<S3Backend> passedBackend() {
        return keptBackend().filter(any -> spec.terragrunt == null);
    }

    /** The cloud variables of applies, or of plans if the stack has none. */
    Map<String, String> cloudVariables() {
        Map<String, String> variables = new LinkedHashMap<>();
        if (spec.cloud != null) {
            List<CloudVariable> signed = spec.cloud.apply == null ? spec.cloud.plan : spec.cloud.apply;
            each(signed).forEach(it -> variables.put(it.name, it.value));
        }
        return variables;
    }

    static <T> Stream<T> each(List<T> optional) {
        return Stream.ofNullable(optional).flatMap(List::stream);
    }
}
