package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.difference.Leaves;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Hidden;
import dev.holdpoint.core.verdict.evidence.Readers;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flags secrets that are written where people or logs can read them. */
final class SecretPublished implements Check {
    static final Rule RULE = new Rule(
            "secret-published",
            "a sensitive value is written to a tag, label, name, description, DNS record, repository file or"
                    + " non-sensitive output; or in clear to environment variables, job arguments or a container definition;"
                    + " or to user data (not detectable if the provider stores only its hash)",
            "refuse; ask, high, if only a program reads the place, if it is a name attribute other than `name`, if"
                    + " it contained a secret before, or if the value looks like a name, account number, ARN or other cloud"
                    + " id, address, or URL without credentials; a UUID counts as an id only in a variable like"
                    + " `subscription_id` or `tenant_id`",
            "Anyone who can describe the resource, or read its logs or its bill, learns the secret.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        Hidden hidden = new Hidden(seen);
        if (hidden.isEmpty()) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.arriving()) {
            Map<String, Value> before =
                    Leaves.of(one.action().before(), seen.terms().catalog());
            Set<String> told = new HashSet<>(); // providers repeat tags and labels under other names
            Map<String, Readers> known = new HashMap<>();
            Leaves.of(one.action().after(), seen.terms().catalog()).forEach((path, value) -> {
                Readers readers = known.computeIfAbsent(Readers.place(path), place -> Readers.of(one, place));
                boolean people = readers == Readers.PEOPLE;
                boolean marked = people || readers == Readers.COLLEAGUES;
                Value old = before.getOrDefault(path, Value.nothing());
                if (readers != Readers.NOBODY_ELSE && !value.bare().equals(old.bare())) {
                    (readers == Readers.MACHINES && value instanceof Value.Secret
                                    ? hidden.within(value, old)
                                    : hidden.in(value, marked))
                            .filter(secret -> told.add(readers + secret))
                            .ifPresent(secret -> found.add(judged(
                                            hidden,
                                            people,
                                            hidden.in(old, marked),
                                            secret,
                                            "`" + Sentences.place(path) + "`")
                                    .at(one.action())
                                    .requester(
                                            "Remove the value. Give programs a reference instead: a secret's ARN, `valueFrom`, or a mounted secret.",
                                            "If it was already applied anywhere, rotate the secret.")));
                }
            });
            inKeys(hidden, one, told).ifPresent(found::add);
        }
        for (OutputChange output : seen.plan().outputs()) {
            worst(seen, hidden, output.after())
                    .ifPresent(secret -> found.add(judged(
                                    hidden,
                                    true,
                                    worst(seen, hidden, output.before()),
                                    secret,
                                    "the output `" + Sentences.place(output.name()) + "`")
                            .at("output." + output.name())
                            .requester("Declare the output `sensitive = true`, or leave it out.")));
        }
        return found;
    }

    /** The key of a tag is read as its value is. */
    private static Optional<Finding> inKeys(Hidden hidden, Weighed one, Set<String> told) {
        for (String labels : Readers.LABELS_AT) {
            Set<String> old = keys(one.action().before(), labels).collect(Collectors.toSet());
            Optional<String> secret = keys(one.action().after(), labels)
                    .filter(key -> !old.contains(key))
                    .flatMap(key -> hidden.in(new Value.Text(key), false).stream())
                    .filter(word -> !told.contains(Readers.PEOPLE + word))
                    .min(Comparator.comparing(hidden::isName));
            if (secret.isPresent()) {
                return Optional.of(judged(hidden, true, Optional.empty(), secret.get(), "a key of `" + labels + "`")
                        .at(one.action())
                        .requester(
                                "Use a key that is not a secret.",
                                "If it was already applied anywhere, rotate the secret."));
            }
        }
        return Optional.empty();
    }

    private static Stream<String> keys(Value thing, String path) {
        return thing.bare().at(path).stream()
                .flatMap(map -> map instanceof Value.Fields(var entries) ? entries.keySet().stream() : Stream.empty());
    }

    /** An output may hold many values, and beside the number of an account a password. */
    private static Optional<String> worst(Case seen, Hidden hidden, Value output) {
        return Leaves.of(output, seen.terms().catalog()).values().stream()
                .flatMap(value -> hidden.in(value, false).stream())
                .min(Comparator.comparing(hidden::isName));
    }

    /** @param before the secret that stood there; a mere name opens no place for others */
    private static FindingDraft judged(
            Hidden hidden, boolean people, Optional<String> before, String secret, String where) {
        boolean name = hidden.isName(secret);
        String saw = "a sensitive value is written to " + where
                + (before.isPresent() ? ", replacing another one" : "")
                + (name ? "; it looks like a name, so it may not be a secret" : "") + ".";
        boolean known = before.filter(old -> !hidden.isName(old)).isPresent();
        return (people && !known && !name ? RULE.refuse(Tier.HIGH) : RULE.ask(Tier.HIGH)).saw(saw);
    }
}
