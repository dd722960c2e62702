package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.redaction.TemplateNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notes on guard entries that match no resource: after a typo or a rename, such an entry protects nothing. */
final class UnmatchedGuards {
    private UnmatchedGuards() {}

    /** One sentence per guard with such entries, without a final period. */
    static List<String> notes(CheckInput seen, Redactor redactor) {
        if (seen.terms().guards().isEmpty() || seen.plan().engine().format().isEmpty()) {
            return List.of();
        }
        Set<String> addresses = new TreeSet<>(seen.known());
        addresses.addAll(seen.plan().prior());
        Stream.concat(seen.plan().actions().stream(), seen.plan().drift().stream())
                .forEach(action -> {
                    addresses.add(action.address());
                    action.previousAddress().ifPresent(addresses::add);
                });
        Set<String> unread = new TreeSet<>(addresses);
        seen.classified().forEach(one -> {
            addresses.add(one.action().address());
            one.stack()
                    .filter(TemplateRole.Stack::expanded)
                    .ifPresent(any -> unread.remove(one.action().address()));
        });
        addresses.addAll(TemplateNames.deployed(seen));
        Set<String> types = addresses.stream().map(Address::type).collect(Collectors.toSet());
        List<String> notes = new ArrayList<>();
        for (Guard guard : seen.terms().guards()) {
            List<String> unmatched = new ArrayList<>();
            guard.addresses().stream()
                    .filter(entry -> addresses.stream().noneMatch(address -> Guard.fitsAddress(entry, address)))
                    .filter(entry -> !Guard.mayBeInTemplate(entry, unread))
                    .forEach(entry ->
                            unmatched.add(FindingPhrases.quoted(entry) + suggestion(entry, addresses, redactor)));
            guard.types().stream()
                    .filter(entry -> types.stream().noneMatch(type -> Guard.fits(entry, type)))
                    .filter(entry -> !Guard.mayBeInTemplate(entry, unread))
                    .forEach(entry -> unmatched.add("type " + FindingPhrases.quoted(entry)));
            if (!unmatched.isEmpty()) {
                notes.add("in DeletionGuard " + FindingPhrases.quoted(guard.name()) + ", "
                        + FindingPhrases.first(unmatched) + (unmatched.size() == 1 ? " matches" : " match")
                        + " no resource in this stack");
            }
        }
        return notes;
    }

    /** An address that differs in case, or by being inside a module. */
    private static String suggestion(String entry, Set<String> addresses, Redactor redactor) {
        return addresses.stream()
                .map(Address::configured)
                .filter(address -> address.equalsIgnoreCase(entry) || address.endsWith("." + entry))
                .findFirst()
                .map(address -> " (did you mean " + FindingPhrases.quoted(redactor.address(address)) + "?)")
                .orElse("");
    }
}
