package dev.holdpoint.cli.guard;

import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.AddressPatterns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** Lets a signer supply the instance keys that a refusal may not publish. */
final class MaskedAddresses {
    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description =
                    "with --for: the full address of a resource whose key the refusal masks; repeatable, in the refusal's order")
    private List<String> given = new ArrayList<>();

    /** Replaces each masked address with the full one. */
    void complete(List<LiftStatus> lifts, UnaryOperator<String> ask) {
        Deque<String> left = new ArrayDeque<>(given);
        for (LiftStatus lift : lifts) {
            if (Boolean.TRUE.equals(lift.masked)) {
                String shown = Sentences.visible(lift.address);
                String full = left.isEmpty()
                        ? ask.apply("The key of " + shown
                                + " is masked, and the guard's file will show it. Type the full address: ")
                        : left.remove();
                if (full.equals(lift.address)
                        || !AddressPatterns.isExact(full)
                        || !shape(full).equals(shape(lift.address))) {
                    throw UserError.badInputLine("nothing was lifted. Give the address " + shown
                            + " with its real key, at the prompt or with --address");
                }
                lift.address = full;
            }
        }
        if (!left.isEmpty()) {
            throw UserError.badInputLine(
                    "the refusal has no masked address for --address " + left.peek() + "; leave it out");
        }
    }

    private static String shape(String address) {
        return Address.withKeys(Address.stack(address).orElse(address), key -> "") + " " + Address.type(address);
    }
}
