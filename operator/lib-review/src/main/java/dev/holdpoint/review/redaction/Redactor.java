package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Phrases;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.template.StackParameters;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.RuleBook;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Redacts everything from a plan before it is printed: first the values that the engine marks as sensitive, then
 * their copies elsewhere (taint), then strings that look like credentials. No output may bypass this class.
 */
public final class Redactor {
    /** Is shown in place of a secret. */
    public static final String MASK = Taint.MASK;

    private static final String COMPUTED = "(computed)";

    /** The unique ID that RDS gives to an instance or a cluster. */
    private static final Pattern RDS_ID = Pattern.compile("(db|cluster)-[A-Z0-9]{26}");

    /** Whoever copies a step has to know that this is no key. */
    private static final Pattern HIDDEN_KEY = Pattern.compile("\\[\"\\(computed[ 0-9]*\\)\"]");

    private static final String KEY_TO_WRITE = "[\"(put the key here)\"]";

    /** Rules whose sentences Holdpoint writes itself. Custom rules pass on other people's text. */
    private static final Set<String> OWN_WORDS = Stream.concat(
                    RuleBook.names().stream(), RuleBook.beside().lines().map(line -> line.split(" ", 2)[0]))
            .filter(rule -> !rule.equals("own-rule"))
            .collect(Collectors.toSet());

    private static final Pattern COMMAND = Pattern.compile("(holdpoint|terraform|tofu) ");

    /** The scan quotes in this way. */
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");

    /** Reads what stands in strings; for a verdict's plan it remembers what the rules have read. */
    private final Catalog documents;

    private final Taint taint;
    private final PublicKeys knownKeys = new PublicKeys();
    private final Map<String, String> computed = new HashMap<>();
    private Phrases places = new Phrases(Set.of());

    /** Secrets in which the name of a resource appears; they are masked whole, before names are exempted. */
    private Taint around = new Taint(Set.of());

    private final ShortSecrets shortOnes = new ShortSecrets();
    private final PublicIds ids = new PublicIds();
    private final SchemaNames schema;
    private Set<String> templateNames = Set.of();
    private Map<PlannedAction, Map<String, EncodedDocument.Sides>> inPart = Map.of();

    private Redactor(Catalog documents, Plan plan, Taint taint) {
        this.schema = new SchemaNames(plan, taint);
        this.documents = documents;
        this.taint = taint;
    }

    /** For the plan of a verdict, with the secrets and addresses of its state. */
    public static Redactor of(CheckInput seen) {
        return of(seen, seen.predicted());
    }

    /** @param plan the verdict's plan, with more secrets to mask */
    public static Redactor of(CheckInput seen, Plan plan) {
        Set<String> written = seen.source().map(StackSource::literals).orElse(Set.of());
        Redactor redactor =
                of(seen.terms().catalog(), plan, seen.secrets(), seen.known(), written, TemplateNames.deployed(seen));
        redactor.templateNames = TemplateNames.names(seen);
        return redactor;
    }

    /**
     * For one plan.
     *
     * @param documents reads what stands in strings
     * @param secrets strings that the registered state marks as sensitive, besides the plan's own
     * @param registered addresses of the registered state: their instance keys may be shown
     */
    public static Redactor of(Catalog documents, Plan plan, Set<String> secrets, Set<String> registered) {
        return of(documents, plan, secrets, registered, Set.of(), Set.of());
    }

    private static Redactor of(
            Catalog documents,
            Plan plan,
            Set<String> secrets,
            Set<String> registered,
            Set<String> written,
            Set<String> inTemplates) {
        Set<String> all = new HashSet<>(plan.words().secrets());
        all.addAll(secrets);
        all.addAll(StackParameters.secrets(
                plan, documents, (name, value) -> NamedSecrets.isSecret(Map.of(name, value), name)));
        Stream.concat(plan.actions().stream(), plan.drift().stream()).forEach(action -> {
            all.addAll(Marks.replacedSecrets(action.before(), action.after()));
            all.addAll(HiddenFields.of(documents, action));
        });
        // A document that is given as a secret has no harmless parts.
        plan.variables()
                .values()
                .forEach(value -> value.plain()
                        .filter(all::contains)
                        .flatMap(SecretParts::document)
                        .map(NestedJson::scalars)
                        .ifPresent(all::addAll));
        Redactor redactor = new Redactor(documents, plan, new Taint(all));
        redactor.knownKeys.addAll(plan.words().literals());
        redactor.knownKeys.addAll(written);
        registered.forEach(address -> redactor.knownKeys.addAll(Address.keys(address)));
        // In the order of the plan, which engines have sorted: to sort them once more then costs next to nothing.
        Set<String> changed = new LinkedHashSet<>();
        for (PlannedAction action : plan.actions()) {
            changed.add(action.address());
            action.previousAddress().ifPresent(changed::add);
            redactor.noteShort(action);
            redactor.ids.add(action, documents);
        }
        plan.drift().forEach(redactor::noteShort);
        plan.drift().forEach(action -> redactor.ids.add(action, documents));
        plan.actions().forEach(redactor::noteShownKeys);
        changed.addAll(plan.prior());
        changed.addAll(inTemplates);
        // The longest first, so that hidden keys are counted in the same order each time.
        changed.stream()
                .filter(address -> address.contains("[\""))
                .sorted(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .forEach(redactor::address);
        changed.addAll(registered);
        plan.drift().forEach(action -> changed.add(action.address()));
        redactor.places = new Phrases(names(changed));
        redactor.around = new Taint(all.stream()
                .filter(secret -> !redactor.places.in(secret).isEmpty())
                .collect(Collectors.toSet()));
        return redactor;
    }

    /** What stands in Git of these addresses, and could not be a plain word. */
    private static Set<String> names(Set<String> addresses) {
        Set<String> names = new LinkedHashSet<>(addresses);
        for (String address : addresses) {
            String place = Address.configured(address);
            names.add(place);
            names.add(Address.type(place));
        }
        names.removeIf(name -> name.indexOf('_') <= 0 && name.indexOf('.') <= 0);
        return names;
    }

    /** Whether a word looks like a credential, whoever chose it. */
    public static boolean suspects(String word) {
        return !Patterns.scrub(word).equals(word);
    }

    /** Whether a name says that its value is a credential. */
    public static boolean isCredentialName(String name) {
        return Patterns.secretName(name);
    }

    /** Sets the sensitive attributes whose public parts the diff shows. */
    public void showInPart(Map<PlannedAction, Map<String, EncodedDocument.Sides>> attributes) {
        inPart = attributes;
    }

    public Map<String, EncodedDocument.Sides> inPart(PlannedAction action) {
        return inPart.isEmpty() ? Map.of() : inPart.getOrDefault(action, Map.of());
    }

    /** For the public parts of a document. Masking a literal because it equals a secret would confirm a guess. */
    public Redactor withoutTaint() {
        return new Redactor(documents, Plan.nothing(), new Taint(Set.of()));
    }

    /** A resource type, an attribute's name or a dotted path. Only the keys of maps are redacted. */
    public String name(String path) {
        return schema.redact(path, this::string);
    }

    private void noteShort(PlannedAction action) {
        if (action.before().isEmpty() && action.after().isEmpty()) {
            return;
        }
        Stream.concat(
                        HiddenFields.of(documents, action).stream(),
                        Stream.of(action.before(), action.after()).flatMap(side -> Marks.secrets(side).stream()))
                .forEach(secret -> shortOnes.add(action, secret));
    }

    /** A key is no secret if the diff shows it in clear: as the resource's name, or as an attribute of a new resource. */
    private void noteShownKeys(PlannedAction action) {
        if (!action.address().contains("[\"") || !(action.after() instanceof Value.Fields(var fields))) {
            return;
        }
        Set<String> keys = Address.keys(action.address());
        fields.forEach((name, value) -> {
            if ((name.equals("name") || action.effect() == Effect.CREATE)
                    && value instanceof Value.Text(var text)
                    && keys.contains(text)
                    && !NamedSecrets.isSecret(fields, name)
                    && !shortOnes.contains(action.address(), text)
                    && string(text).equals(text)) {
                knownKeys.addAll(Set.of(text));
            }
        });
    }

    /** An address. Its names are in Git, so they are never masked. Only the instance keys in {@link PublicKeys} are shown. */
    public String address(String address) {
        return TemplateNames.withLogicalId(
                Address.withKeys(address, this::key), id -> Patterns.withoutShapes(taint.scrub(id)));
    }

    private String key(String key) {
        if (knownKeys.contains(key)) {
            return taint.scrub(Patterns.withoutShapes(taint.scrub(key)));
        }
        return computed.computeIfAbsent(
                key, k -> computed.isEmpty() ? COMPUTED : "(computed " + (computed.size() + 1) + ")");
    }

    /** Text from elsewhere, such as an engine's error, that may contain addresses and values anywhere. */
    public String sentence(String text) {
        return aroundAddresses(text, this::string);
    }

    /**
     * A sentence of Holdpoint's own, which quotes every value between backticks. Masking one of its fixed words because a secret
     * happens to equal it would mangle the sentence and give the secret away.
     */
    public String ownSentence(String text) {
        return ownSentence(text, false);
    }

    /** @param remedy whether a quote may be a command, whose words are ours too */
    private String ownSentence(String text, boolean remedy) {
        boolean[] quoted = {false};
        return aroundAddresses(text, between -> {
            String[] parts = taint.scrub(Patterns.scrub(taint.scrub(between, true), ids::contains), true)
                    .split("`", -1);
            for (int i = 0; i < parts.length; i++) {
                quoted[0] ^= i > 0;
                if (remedy && i > 0 && COMMAND.matcher(parts[i]).lookingAt()) {
                    continue;
                }
                parts[i] = quoted[0]
                        ? schema.redact(parts[i], taint::scrub)
                        : QUOTED.matcher(parts[i])
                                .replaceAll(value -> Matcher.quoteReplacement(taint.scrub(value.group())));
            }
            return String.join("`", parts);
        });
    }

    private String aroundAddresses(String text, UnaryOperator<String> scrub) {
        String rest = around.scrub(text);
        StringBuilder out = new StringBuilder();
        int from = 0;
        int i = 0;
        while (i < rest.length()) {
            int length = places.at(rest, i);
            if (length > 0 && isName(rest, i, i + length)) {
                out.append(scrub.apply(rest.substring(from, i))).append(address(rest.substring(i, i + length)));
                from = i + length;
                i = from;
            } else {
                i++;
            }
        }
        return out.append(scrub.apply(rest.substring(from))).toString();
    }

    /** Whether the name ends where it seems to, and is no part of another word; a key has to be looked at wherever it stands. */
    private static boolean isName(String text, int from, int to) {
        boolean begins = from == 0 || !isOfName(text.charAt(from - 1));
        boolean ends = to == text.length() || !isOfName(text.charAt(to));
        return (begins && ends) || text.substring(from, to).contains("[\"");
    }

    private static boolean isOfName(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '-';
    }

    /** Any string of the plan, without what is secret in it. */
    public String string(String text) {
        if (templateNames.contains(text)) {
            // AWS::SecretsManager::Secret has the shape of an assignment to a secret.
            return Arrays.stream(taint.scrub(text).split("::", -1))
                    .map(Patterns::withoutShapes)
                    .collect(Collectors.joining("::"));
        }
        return taint.scrub(Patterns.scrub(taint.scrub(text), ids::contains));
    }

    /** An identifier of a cloud resource. The IDs of RDS look random and are no secret, so only a mark hides them. */
    public String identifier(String text) {
        return RDS_ID.matcher(text).matches() ? taint.scrub(text) : string(text);
    }

    /** Whether parsing the text would show a value that is masked only as part of a longer secret. */
    public boolean isSplitByParsing(String text, Value document) {
        String masked = taint.scrub(text);
        return !masked.equals(text)
                && NestedJson.scalars(document).stream()
                        .anyMatch(it -> !masked.contains(it) && taint.scrub(it).equals(it));
    }

    /** Whether the text has a known secret in an escaped or folded form, which only its parsed document reveals. */
    public boolean hasEscapedSecret(String text, Value document) {
        return NestedJson.scalars(document).stream()
                .anyMatch(it -> !taint.scrub(it).equals(it) && !text.contains(it));
    }

    /** A verdict, as it may leave. */
    public Verdict verdict(Verdict raw) {
        List<Finding> findings = raw.findings().stream().map(this::finding).toList();
        return switch (raw) {
            case Verdict.Refused refused -> new Verdict.Refused(refused.tier(), findings);
            case Verdict.Humans humans -> new Verdict.Humans(humans.tier(), findings);
        };
    }

    /** A finding, as it may leave. */
    public Finding finding(Finding raw) {
        UnaryOperator<String> sentence = OWN_WORDS.contains(raw.rule()) ? this::ownSentence : this::sentence;
        return new Finding(
                raw.rule(),
                raw.severity(),
                raw.tier(),
                raw.type().isEmpty() && raw.effect().isEmpty() ? sentence.apply(raw.address()) : address(raw.address()),
                raw.effect(),
                raw.type(),
                sentence.apply(shortOnes.saw(raw)),
                raw.why(),
                raw.remedy().stream()
                        .map(step -> shortOnes.wholeQuotes(raw, step))
                        .map(step -> OWN_WORDS.contains(raw.rule()) ? ownSentence(step, true) : sentence(step))
                        .map(step -> HIDDEN_KEY.matcher(step).replaceAll(KEY_TO_WRITE))
                        .toList(),
                raw.nextActor());
    }

    /**
     * A value with every place masked whose name says that it holds a secret, and with JSON inside strings opened, so
     * that the same holds in there.
     */
    public Value masked(Value value) {
        return switch (value) {
            case Value.Fields(var entries) -> fields(entries);
            case Value.Many(var items) ->
                new Value.Many(items.stream().map(this::masked).toList());
            case Value.Text(var text) ->
                documents.document(text).map(this::masked).orElse(value);
            case Value.Secret s -> s;
            case Value.Null n -> n;
            case Value.Unknown u -> u;
            case Value.Flag f -> f;
            case Value.Digits d -> d;
        };
    }

    /** What stands in a text, as it may be shown; empty for plain text. */
    public Optional<Value> document(String text) {
        return documents.template(text).map(this::masked);
    }

    private Value fields(Map<String, Value> entries) {
        Map<String, Value> out = new TreeMap<>();
        entries.forEach((name, item) ->
                out.put(name, NamedSecrets.isSecret(entries, name) ? new Value.Secret(item) : masked(item)));
        return Value.Fields.of(out);
    }

    /** One value as one short text. */
    public String show(Value value, int most) {
        return new ValueExcerpt(this::string, this::name).show(value, most);
    }
}
