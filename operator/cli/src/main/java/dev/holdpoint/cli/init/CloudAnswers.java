package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.init.CloudOptions.Flag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The value of each cloud flag for a stack: from the command line, or else from the person, who is asked each question once. */
final class CloudAnswers {
    static final String LATER = "later";

    private final InitContext context;
    private final boolean observe;
    private final Map<String, Optional<String>> answers = new HashMap<>();
    private final Set<Map.Entry<Flag, String>> used = new HashSet<>();

    /** @param observe whether the stacks need no identity for applies */
    CloudAnswers(InitContext context, boolean observe) {
        this.observe = observe;
        this.context = context;
    }

    /** Whether the command line has a value for this stack alone. */
    boolean names(Flag flag, String stack) {
        return context.options().cloud.byStack(flag).containsKey(stack);
    }

    Optional<String> given(Flag flag, String stack) {
        String key = names(flag, stack) ? stack : "";
        used.add(Map.entry(flag, key));
        return Optional.ofNullable(context.options().cloud.byStack(flag).get(key));
    }

    /** Empty if the person postpones the answer, or if there is neither a person nor a usual value. */
    Optional<String> ask(Flag flag, String question, Optional<String> usual) {
        return answers.computeIfAbsent(
                question,
                any -> context.value(
                        null,
                        question,
                        usual.filter(flag::accepts).or(() -> Optional.of(LATER)),
                        "",
                        answer -> Optional.of(answer)
                                .filter(it -> !it.equals(LATER))
                                .map(flag::valid)));
    }

    String required(Flag flag, String stack, String question, Optional<String> usual) {
        return given(flag, stack)
                .or(() -> ask(flag, question, usual))
                .orElseThrow(() -> UserError.badInputLine("the stack " + stack + " also needs " + flag.option()));
    }

    /** The identities of the plan and the apply; empty if neither is given. */
    Optional<Pair> pair(Flag plan, Flag apply, String stack, String noun) {
        Optional<String> forApplies = given(apply, stack);
        String question = "Read-only " + noun + " for plans of " + stack;
        Optional<String> forPlans = forApplies.isPresent()
                ? Optional.of(required(plan, stack, question, Optional.empty()))
                : given(plan, stack).or(() -> ask(plan, question, Optional.empty()));
        return forPlans.map(it -> new Pair(
                it,
                observe
                        ? forApplies.orElse("")
                        : required(apply, stack, noun + " for applies of " + stack, Optional.empty())));
    }

    /** The identities of a stack's two phases. That of applies may be empty if the stack observes. */
    record Pair(String plan, String apply) {
        Pair {
            if (plan.equalsIgnoreCase(apply)) {
                throw UserError.badInputLine("plans and applies cannot both use " + plan
                        + "; plans run before anyone approves, so give them a read-only identity");
            }
        }

        String awsAccount() {
            return EarlierClouds.account(apply.isEmpty() ? plan : apply);
        }
    }

    /**
     * The flags that no new stack used.
     *
     * @param stacks all names, old and new; a mistyped name would leave a stack in the account of the others
     */
    List<String> unused(Set<String> stacks) {
        List<String> unused = new ArrayList<>();
        for (Flag flag : Flag.values()) {
            for (String stack : context.options().cloud.byStack(flag).keySet()) {
                if (!stack.isEmpty() && !stacks.contains(stack)) {
                    throw UserError.badInputLine(
                            flag.option() + " names " + stack + ", but the stacks are: " + String.join(", ", stacks));
                }
                if (!used.contains(Map.entry(flag, stack))) {
                    unused.add(flag.option() + (stack.isEmpty() ? "" : " for " + stack));
                }
            }
        }
        return unused;
    }
}
