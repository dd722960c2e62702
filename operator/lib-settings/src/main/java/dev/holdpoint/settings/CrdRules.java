package dev.holdpoint.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Java equivalents of the CEL validation rules in the settings' CRDs, because starting CEL takes longer than all the
 * rest of {@code check}. They are looked up by the rule's text, so an edited rule has no equivalent, and a test fails.
 */
final class CrdRules {
    /** Settings have these; the rules of a change are about its files, which no verdict on a plan reads. */
    private static final String MARK = "holdpoint/S1: ";

    private static final int FIRST_YEAR = 2026;

    private static final Map<String, Predicate<JsonNode>> RULES = Map.ofEntries(
            Map.entry(
                    "timestamp(self.from) < timestamp(self.until)",
                    self -> moment(self.path("from").asText())
                            .isBefore(moment(self.path("until").asText()))),
            Map.entry(
                    "timestamp(self.taken) <= timestamp(self.restored)",
                    self -> !moment(self.path("taken").asText())
                            .isAfter(moment(self.path("restored").asText()))),
            Map.entry("timestamp(self).getFullYear() >= 2026", self -> isToCome(self.asText())),
            Map.entry(
                    "timestamp(self + 'T00:00:00Z').getFullYear() >= 2026",
                    self -> isToCome(self.asText() + "T00:00:00Z")),
            Map.entry(
                    "self.all(one, self.exists_one(other, other.name == one.name))",
                    self -> self.valueStream()
                                    .map(one -> one.path("name"))
                                    .distinct()
                                    .count()
                            == self.size()),
            Map.entry(
                    "self.effects.exists(e, e == 'Update') == has(self.attributes)",
                    self -> self.path("effects")
                                    .valueStream()
                                    .anyMatch(effect -> effect.asText().equals("Update"))
                            == self.hasNonNull("attributes")),
            Map.entry(
                    "self.all(type, type.matches('^[a-z][a-z0-9_]*$'))",
                    self -> self.valueStream().allMatch(type -> type.asText().matches("[a-z][a-z0-9_]*"))),
            Map.entry(
                    "self.matches('^(Z|(UTC|GMT|UT)([+-](0?[0-9]|1[0-8]))?)$') || timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0",
                    self -> !ZoneId.of(self.asText()).getId().isEmpty()),
            Map.entry(
                    "!has(self.disposable) || self.stage != 'Production'",
                    self -> !self.hasNonNull("disposable")
                            || !self.path("stage").asText("Production").equals("Production")),
            Map.entry(
                    "has(self.image) ? has(self.version) && has(self.sha256) : has(self.version) || (self.name == 'OpenTofu' && !has(self.sha256))",
                    self -> self.hasNonNull("image")
                            ? self.hasNonNull("version") && self.hasNonNull("sha256")
                            : self.hasNonNull("version")
                                    || (self.path("name").asText().equals("OpenTofu") && !self.hasNonNull("sha256"))),
            Map.entry(
                    "!has(self.upgrades) || self.upgrades == 'Deny' || !has(self.sha256)",
                    self -> !self.path("upgrades").asText().equals("Allow") || !self.hasNonNull("sha256")),
            Map.entry(
                    "!has(self.moduleDownloads) || has(self.capabilities)",
                    self -> !self.hasNonNull("moduleDownloads") || self.hasNonNull("capabilities")),
            Map.entry(
                    "!has(self.observe) || has(self.capabilities)",
                    self -> !self.hasNonNull("observe") || self.hasNonNull("capabilities")),
            Map.entry(
                    "has(self.addresses) || has(self.types) || has(self.holds)",
                    self -> self.hasNonNull("addresses") || self.hasNonNull("types") || self.hasNonNull("holds")));

    private CrdRules() {}

    /** The CRD's own message for the first rule of this place that does not hold. */
    static Optional<String> broken(JsonNode schema, JsonNode value) {
        return schema.path("x-kubernetes-validations")
                .valueStream()
                .filter(rule -> rule.path("message").asText().startsWith(MARK))
                // A file has no version before it.
                .filter(rule -> !rule.path("rule").asText().contains("oldSelf"))
                .filter(rule -> !holds(rule.path("rule").asText(), value))
                .map(rule -> rule.path("message").asText().substring(MARK.length()))
                .findFirst();
    }

    private static boolean holds(String rule, JsonNode value) {
        if (!RULES.containsKey(rule)) {
            throw new IllegalStateException("a rule of a CRD has none in Java: " + rule);
        }
        try {
            return RULES.get(rule).test(value);
        } catch (DateTimeException e) {
            return false; // as a rule does that cannot be evaluated
        }
    }

    private static boolean isToCome(String text) {
        return moment(text).atOffset(ZoneOffset.UTC).getYear() >= FIRST_YEAR;
    }

    private static Instant moment(String text) {
        return OffsetDateTime.parse(text).toInstant();
    }
}
