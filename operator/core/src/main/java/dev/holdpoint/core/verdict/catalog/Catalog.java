package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The facts about resource types. They are data, not code. Policies can tighten them, and list more routine attributes. */
public final class Catalog {
    private final Set<String> types;

    /** Types that are called alike, as {@code google_*_iam_member}; the longest first, since it says most. */
    private final List<String> families;

    private final Function<String, TypeFacts> known;
    private final List<Addition> additions;
    private final Function<String, Optional<Value>> documents;
    private final Function<String, Optional<Value>> templates;
    private final TemplateFormat cloudFormation;
    private final int edition;

    private Catalog(
            Set<String> types,
            Function<String, TypeFacts> known,
            List<Addition> additions,
            Function<String, Optional<Value>> documents,
            Function<String, Optional<Value>> templates,
            TemplateFormat cloudFormation,
            int edition) {
        this.edition = edition;
        this.cloudFormation = cloudFormation;
        this.documents = documents;
        this.templates = templates;
        this.types = types;
        this.families = types.stream()
                .filter(type -> type.indexOf('*') >= 0)
                .sorted(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .toList();
        this.known = known;
        this.additions = List.copyOf(additions);
    }

    private record Addition(CatalogAddend addend, Pattern pattern) {
        boolean covers(String type, String address) {
            return (addend.type().isEmpty() || addend.type().equals(type))
                    && (addend.address().isEmpty() || pattern.matcher(address).matches());
        }
    }

    /**
     * A catalog of these types.
     *
     * @param documents reads JSON that stands in a string; empty when it is none
     * @param templates reads also what people write by hand, as YAML; empty when it is plain text
     */
    public static Catalog of(
            List<TypeFacts> facts,
            Function<String, Optional<Value>> documents,
            Function<String, Optional<Value>> templates) {
        Map<String, TypeFacts> types = new HashMap<>();
        facts.forEach(one -> types.put(one.type(), one));
        return of(Frozen.set(types.keySet()), types::get, documents, templates);
    }

    /**
     * The same where facts are made when somebody asks for them: a plan has things of a few types.
     *
     * @param types that it knows; in one that stands for many {@code *} is any characters
     * @param known called for these alone, and often; returns the same each time
     */
    public static Catalog of(
            Set<String> types,
            Function<String, TypeFacts> known,
            Function<String, Optional<Value>> documents,
            Function<String, Optional<Value>> templates) {
        return new Catalog(types, known, List.of(), documents, templates, TemplateFormat.NONE, 1);
    }

    /** With what policies add. An addition that names neither type nor address covers nothing. */
    public Catalog with(List<CatalogAddend> addends) {
        List<Addition> all = new ArrayList<>(additions);
        for (CatalogAddend addend : addends) {
            if (!addend.type().isEmpty() || !addend.address().isEmpty()) {
                all.add(new Addition(addend, addend.pattern()));
            }
        }
        return new Catalog(types, known, all, documents, templates, cloudFormation, edition);
    }

    /** For policies of this edition; without this, for the first. Types that a later one lists count as unknown. */
    public Catalog inEdition(int number) {
        return new Catalog(types, known, additions, documents, templates, cloudFormation, number);
    }

    /** The same for one judgement, in which each document is read once however many rules ask for it. */
    public Catalog readingOnce() {
        return new Catalog(
                types, known, additions, new ReadOnce(documents), new ReadOnce(templates), cloudFormation, edition);
    }

    /** What is known of a thing of this type at this address. */
    public TypeFacts facts(String type, String address) {
        return tightened(type, address, plain(type, Value.nothing(), Value.nothing()));
    }

    /** A generated type stays unknown in every edition, so it takes nothing from the entries of later editions. */
    private TypeFacts plain(String type, Value before, Value after) {
        return cloudFormation
                .generated(type)
                .map(generated ->
                        GeneratedFacts.of(type, generated, name -> listed(name).forGenericChecks(), before, after))
                .orElseGet(() -> listed(type));
    }

    private TypeFacts listed(String type) {
        return types.contains(type)
                ? known.apply(type)
                : families.stream()
                        .filter(family -> Glob.matches(family, type))
                        .findFirst()
                        .map(known)
                        .orElseGet(() -> TypeFacts.unknown(type));
    }

    /** The same, where some of a type hold more than others and its attributes tell. Where it stood before a move, it has that type. */
    public TypeFacts facts(PlannedAction action, String address) {
        boolean before = action.previousAddress().filter(address::equals).isPresent();
        String type = before ? Address.type(address) : action.type();
        return tightened(
                type, address, plain(type, action.before(), action.after()).of(action.before(), action.after()));
    }

    private TypeFacts tightened(String type, String address, TypeFacts plain) {
        TypeFacts facts = plain.edition() > edition ? plain.beforeItsEdition() : plain;
        for (Addition addition : additions) {
            if (addition.covers(type, address)) {
                CatalogAddend addend = addition.addend();
                facts = facts.tightened(
                        addend.holds(),
                        addend.mustStayTrue(),
                        addend.routine(),
                        !addend.type().isEmpty());
            }
        }
        return facts;
    }

    /** The JSON in a string; empty when it holds none. */
    public Optional<Value> document(String text) {
        return documents.apply(text);
    }

    /** What stands in a template, or in any other text that is written as a document; empty for plain text. */
    public Optional<Value> template(String text) {
        return templates.apply(text);
    }

    /** The types that it knows by itself. */
    public Set<String> types() {
        return types;
    }

    /** The same with CloudFormation's syntax and types. */
    public Catalog withCloudFormation(TemplateFormat format) {
        return new Catalog(types, known, additions, documents, templates, format, edition);
    }

    public TemplateFormat cloudFormation() {
        return cloudFormation;
    }
}
