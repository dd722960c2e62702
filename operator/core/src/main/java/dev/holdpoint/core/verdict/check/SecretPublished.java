package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.LeafValues;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.secrets.AttributeReaders;
import dev.holdpoint.core.verdict.secrets.SecretStrings;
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
            Rule.Group.EXPOSURE,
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
    public List<Finding> judge(CheckInput seen) {
        SecretStrings hidden = new SecretStrings(seen);
        if (hidden.isEmpty()) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            Map<String, Value> before =
                    LeafValues.of(one.action().before(), seen.terms().catalog());
            Set<String> told = new HashSet<>(); // providers repeat tags and labels under other names
            Map<String, AttributeReaders> known = new HashMap<>();
            LeafValues.of(one.action().after(), seen.terms().catalog()).forEach((path, value) -> {
                AttributeReaders readers =
                        known.computeIfAbsent(AttributeReaders.place(path), place -> AttributeReaders.of(one, place));
                boolean people = readers == AttributeReaders.PEOPLE;
                boolean marked = people || readers == AttributeReaders.COLLEAGUES;
                Value old = before.getOrDefault(path, Value.nothing());
                if (readers != AttributeReaders.NOBODY_ELSE && !value.bare().equals(old.bare())) {
                    (readers == AttributeReaders.MACHINES && value instanceof Value.Secret
                                    ? hidden.within(value, old)
                                    : hidden.in(value, marked))
                            .filter(secret -> told.add(readers + secret))
                            .ifPresent(secret -> found.add(judged(
                                            hidden,
                                            people,
                                            hidden.in(old, marked),
                                            secret,
                                            "`" + FindingPhrases.place(path) + "`")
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
                                    "the output `" + FindingPhrases.place(output.name()) + "`")
                            .at("output." + output.name())
                            .requester("Declare the output `sensitive = true`, or leave it out.")));
        }
        return found;
    }

    /** The key of a tag is read as its value is. */
    private static Optional<Finding> inKeys(SecretStrings hidden, ClassifiedChange one, Set<String> told) {
        for (String labels : AttributeReaders.LABELS_AT) {
            Set<String> old = keys(one.action().before(), labels).collect(Collectors.toSet());
            Optional<String> secret = keys(one.action().after(), labels)
                    .filter(key -> !old.contains(key))
                    .flatMap(key -> hidden.in(new Value.Text(key), false).stream())
                    .filter(word -> !told.contains(AttributeReaders.PEOPLE + word))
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

    private static Stream<String> keys(Value resource, String path) {
        return resource.bare().at(path).stream()
                .flatMap(map -> map instanceof Value.Fields(var entries) ? entries.keySet().stream() : Stream.empty());
    }

    /** An output may hold many values, and beside the number of an account a password. */
    private static Optional<String> worst(CheckInput seen, SecretStrings hidden, Value output) {
        return LeafValues.of(output, seen.terms().catalog()).values().stream()
                .flatMap(value -> hidden.in(value, false).stream())
                .min(Comparator.comparing(hidden::isName));
    }

    /** @param before the secret that stood there; a mere name opens no place for others */
    private static FindingDraft judged(
            SecretStrings hidden, boolean people, Optional<String> before, String secret, String where) {
        boolean name = hidden.isName(secret);
        String saw = "a sensitive value is written to " + where
                + (before.isPresent() ? ", replacing another one" : "")
                + (name ? "; it looks like a name, so it may not be a secret" : "") + ".";
        boolean known = before.filter(old -> !hidden.isName(old)).isPresent();
        return (people && !known && !name ? RULE.refuse(Tier.HIGH) : RULE.ask(Tier.HIGH)).saw(saw);
    }
}
