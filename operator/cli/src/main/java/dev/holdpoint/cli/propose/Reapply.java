package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import java.util.List;

/** A change without edits, which applies the base branch to a stack again. */
record Reapply(String stack, boolean onForge) {
    static final String TITLE = "Apply the base branch again";

    static Reapply of(String name, List<InfrastructureStack> stacks, List<ChangeRepository> repositories) {
        InfrastructureStack stack = stacks.stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.badInput("the cluster has no stack " + Sentences.visible(name)
                        + "; `kubectl get infrastructurestacks` lists them"));
        return new Reapply(
                name,
                repositories.stream()
                        .anyMatch(it -> it.getMetadata().getName().equals(stack.getSpec().repository)
                                && it.getSpec().forge != null));
    }

    ChangeSpec spec(String requester, List<String> replace, List<String> expected) {
        ChangeSpec spec = new ChangeSpec();
        spec.requester = requester;
        spec.stacks = List.of(stack);
        spec.source.reapply = true;
        spec.replace = replace.isEmpty() ? null : replace;
        spec.intent = expected.isEmpty() ? null : Proposal.intent(expected);
        return spec;
    }
}
