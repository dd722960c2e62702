package dev.holdpoint.review.catalog;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.verdict.catalog.ExpiryRule;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.catalog.UpdateEffects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the catalog says of one type, while it is read. */
final class CatalogEntry {
    private final JsonParser parser;
    private final String place;
    private final Map<String, String> words = new LinkedHashMap<>();
    private final Map<String, SafeSide> protections = new LinkedHashMap<>();
    private final Set<String> backups = new LinkedHashSet<>();
    private final Set<String> standards = new LinkedHashSet<>();
    private final Set<String> contents = new LinkedHashSet<>();
    private final List<String> settings = new ArrayList<>();
    private final Map<String, Set<String>> exposures = new LinkedHashMap<>();
    private final Map<String, Set<String>> privileges = new LinkedHashMap<>();
    private final Map<String, Set<String>> acts = new LinkedHashMap<>();
    private final Map<String, String> later = new LinkedHashMap<>();
    private final Map<String, SafeSide> hardening = new LinkedHashMap<>();
    private final Map<String, List<String>> stable = new LinkedHashMap<>();
    private final List<Traits.Ingress> ingresses = new ArrayList<>();
    private final List<ExpiryRule> expires = new ArrayList<>();
    private final List<String> policies = new ArrayList<>();
    private final List<String> holders = new ArrayList<>();
    private final List<String> serves = new ArrayList<>();
    private final List<String> filled = new ArrayList<>();
    private final List<String> identity = new ArrayList<>();
    private final List<String> grants = new ArrayList<>();
    private final Set<String> routine = new LinkedHashSet<>();
    private final List<UpdateEffects.Disruption> disruptions = new ArrayList<>();
    private final List<UpdateEffects.Wipe> wipes = new ArrayList<>();
    private final List<TypeFacts.Protector> protector = new ArrayList<>();
    private final Map<String, Map<String, Holds>> where = new LinkedHashMap<>();

    CatalogEntry(JsonParser parser, String place) {
        this.parser = parser;
        this.place = place;
    }

    /** One field, at whose value the parser stands. */
    void read(String name) throws IOException {
        switch (name) {
            case "holds", "replace", "restore", "credential", "beyond", "overwrites", "configures", "effect" ->
                words.put(name, CatalogFiles.word(parser, place));
            case "protections" -> sides(path -> {});
            case "backups" -> sides(backups::add);
            case "standards" -> sides(standards::add);
            case "contents" -> sides(contents::add);
            case "settings" -> settings.addAll(CatalogFiles.words(parser, place));
            case "exposures" -> warned(exposures);
            case "privileges" -> warned(privileges);
            case "acts" -> acts();
            case "hardening" ->
                CatalogFiles.each(parser, place, path -> hardening.put(path, CatalogFiles.side(parser, place)));
            case "stable" ->
                CatalogFiles.each(parser, place, path -> stable.put(path, CatalogFiles.words(parser, place)));
            case "doors" -> list(name, any -> ingresses.add(CatalogFiles.ingress(parser, place)));
            case "expires" -> list(name, any -> expires.add(expiry()));
            case "disrupts", "locks", "notes" -> list(name, any -> disruptions.add(disruption(name)));
            case "wipes" -> list(name, any -> wipes.add(wipe()));
            case "routine" -> routine.addAll(CatalogFiles.words(parser, place));
            case "grants" -> grants.addAll(CatalogFiles.words(parser, place));
            case "policies" -> policies.addAll(CatalogFiles.words(parser, place));
            case "holders" -> holders.addAll(CatalogFiles.words(parser, place));
            case "serves" -> serves.addAll(CatalogFiles.words(parser, place));
            case "filled" -> filled.addAll(CatalogFiles.words(parser, place));
            case "identity" -> identity.addAll(CatalogFiles.words(parser, place));
            case "protects" -> protector.add(CatalogFiles.protector(parser, place));
            case "where" -> CatalogFiles.each(parser, place, path -> where.put(path, told()));
            default -> throw new IllegalArgumentException(place + ": there is no field " + name);
        }
    }

    private void list(String name, CatalogFiles.Field item) throws IOException {
        demand(parser.currentToken() == JsonToken.START_ARRAY, name + " is a list");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            item.read(name);
        }
    }

    private UpdateEffects.Disruption disruption(String kind) throws IOException {
        Map<String, List<String>> lists = new HashMap<>();
        Map<String, String> fields = new HashMap<>();
        Map<String, Set<String>> when = new TreeMap<>();
        CatalogFiles.each(parser, place, name -> {
            switch (name) {
                case "changes", "from", "to" -> lists.put(name, CatalogFiles.words(parser, place));
                case "effect", "target" -> fields.put(name, CatalogFiles.word(parser, place));
                case "when" ->
                    CatalogFiles.each(
                            parser, place, path -> when.put(path, Set.copyOf(CatalogFiles.words(parser, place))));
                default -> throw new IllegalArgumentException(place + ": " + kind + " has no field " + name);
            }
        });
        demand(lists.containsKey("changes") && fields.containsKey("effect"), kind + " needs changes and effect");
        return new UpdateEffects.Disruption(
                UpdateEffects.Disruption.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
                lists.get("changes"),
                Set.copyOf(lists.getOrDefault("from", List.of())),
                Set.copyOf(lists.getOrDefault("to", List.of())),
                when,
                Optional.ofNullable(fields.get("target")),
                fields.get("effect"));
    }

    private UpdateEffects.Wipe wipe() throws IOException {
        Map<String, String> fields = new HashMap<>();
        Map<String, Set<String>> when = new TreeMap<>();
        CatalogFiles.each(parser, place, name -> {
            switch (name) {
                case "target", "harm" -> fields.put(name, CatalogFiles.word(parser, place));
                case "when" ->
                    CatalogFiles.each(
                            parser, place, path -> when.put(path, Set.copyOf(CatalogFiles.words(parser, place))));
                default -> throw new IllegalArgumentException(place + ": wipes has no field " + name);
            }
        });
        demand(fields.containsKey("target") && fields.containsKey("harm"), "wipes needs target and harm");
        return new UpdateEffects.Wipe(fields.get("target"), when, fields.get("harm"));
    }

    private ExpiryRule expiry() throws IOException {
        Map<String, String> flags = new HashMap<>();
        Map<String, List<String>> lists = new HashMap<>();
        Map<String, Map<String, Set<String>>> conditions = Map.of("when", new TreeMap<>(), "archived", new TreeMap<>());
        CatalogFiles.each(parser, place, name -> {
            switch (name) {
                case "in", "after", "versions", "least", "prefix", "only" ->
                    lists.put(name, CatalogFiles.words(parser, place));
                case "zero" -> flags.put(name, CatalogFiles.word(parser, place));
                case "when", "archived" ->
                    CatalogFiles.each(
                            parser,
                            place,
                            path -> conditions.get(name).put(path, Set.copyOf(CatalogFiles.words(parser, place))));
                default -> throw new IllegalArgumentException(place + ": an expiry rule has no field " + name);
            }
        });
        demand(lists.containsKey("in") || lists.containsKey("after"), "an expiry rule needs in or after");
        Function<String, List<String>> field = name -> lists.getOrDefault(name, List.of());
        return new ExpiryRule(
                String.join("", field.apply("in")),
                conditions.get("when"),
                field.apply("after"),
                field.apply("versions"),
                conditions.get("archived"),
                field.apply("least"),
                field.apply("prefix"),
                field.apply("only"),
                CatalogFiles.flag(flags, "zero", place));
    }

    private void sides(CatalogFiles.Field each) throws IOException {
        CatalogFiles.each(parser, place, path -> {
            protections.put(path, CatalogFiles.side(parser, place));
            each.read(path);
        });
    }

    private void warned(Map<String, Set<String>> into) throws IOException {
        CatalogFiles.each(
                parser,
                place,
                path -> into.put(
                        path,
                        CatalogFiles.warned(
                                parser, place, name -> demand(false, "there is no field " + name + " beside unsafe"))));
    }

    private void acts() throws IOException {
        words.put("acts", "");
        CatalogFiles.each(
                parser,
                place,
                path -> acts.put(path, CatalogFiles.warned(parser, place, name -> {
                    demand(name.equals("effect"), "there is no field " + name + " beside unsafe and effect");
                    later.put(path, CatalogFiles.word(parser, place));
                })));
    }

    /** An attribute of {@code acts} has its own effect, or that of its type. */
    private Map<String, String> later() {
        demand(
                !words.containsKey("acts") || words.containsKey("effect") || words.containsKey("beyond"),
                "acts needs the field effect beside it, which says what happens, such as `effect: older logs are deleted`");
        Map<String, String> all = new HashMap<>(later);
        if (words.containsKey("effect")) {
            acts.keySet().forEach(path -> all.putIfAbsent(path, words.get("effect")));
        }
        return all;
    }

    private Map<String, Holds> told() throws IOException {
        Map<String, Holds> told = new LinkedHashMap<>();
        CatalogFiles.each(
                parser, place, value -> told.put(value, CatalogFiles.holds(CatalogFiles.word(parser, place), place)));
        return told;
    }

    TypeFacts facts(String type) {
        demand(words.containsKey("holds"), "holds is missing");
        String replace = words.getOrDefault("replace", "new-thing");
        demand(replace.equals("new-thing") || replace.equals("new-version"), "replace is new-version or absent");
        // Of some types only a thing itself tells; the rest of them is judged like a type that no catalog knows.
        boolean known = !words.get("holds").equals("unknown");
        demand(known || !where.isEmpty(), "holds is unknown, and nothing tells where it is not");
        Holds holds = known ? CatalogFiles.holds(words.get("holds"), place) : Holds.NOTHING;
        String restore = words.getOrDefault("restore", "");
        demand(
                holds.stateful() || !restore.startsWith("nothing"),
                "what nothing brings back holds data, keys or secrets");
        return new TypeFacts(
                        type,
                        known,
                        holds,
                        protections,
                        replace.equals("new-version"),
                        protector.stream().findFirst(),
                        identity,
                        traits(),
                        restore)
                .where(where);
    }

    private Traits traits() {
        return new Traits(
                exposures,
                ingresses,
                privileges,
                policies,
                CatalogFiles.flag(words, "credential", place),
                backups,
                standards,
                contents,
                settings,
                acts,
                holders,
                serves,
                Set.copyOf(filled),
                CatalogFiles.flag(words, "beyond", place),
                CatalogFiles.flag(words, "overwrites", place),
                List.copyOf(expires),
                Optional.ofNullable(words.get("configures")),
                grants,
                new UpdateEffects(routine, watched(), hardening, disruptions, wipes, later(), stable));
    }

    /** A protection that only has to be present says nothing about its values, and {@code settings} are judged by name alone. */
    private Set<String> watched() {
        return Stream.of(
                        protections.keySet().stream()
                                .filter(path -> !(protections.get(path) instanceof SafeSide.Present)),
                        exposures.keySet().stream(),
                        privileges.keySet().stream(),
                        acts.keySet().stream(),
                        policies.stream(),
                        ingresses.stream().flatMap(Traits.Ingress::paths),
                        expires.stream().filter(rule -> !rule.isForTemplates()).flatMap(ExpiryRule::paths),
                        disruptions.stream()
                                .filter(UpdateEffects.Disruption::coversAllValues)
                                .flatMap(it -> it.changes().stream()))
                .flatMap(paths -> paths)
                .collect(Collectors.toSet());
    }

    private void demand(boolean holds, String otherwise) {
        CatalogFiles.demand(holds, place, otherwise);
    }
}
