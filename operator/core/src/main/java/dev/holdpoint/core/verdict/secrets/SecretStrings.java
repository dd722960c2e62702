package dev.holdpoint.core.verdict.secrets;

import dev.holdpoint.core.plan.Phrases;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.attributes.Base64Text;
import dev.holdpoint.core.verdict.attributes.LeafValues;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The secret strings in a plan and its state. Engines also mark values such as regions and ports as sensitive; those
 * appear everywhere and are not treated as secrets.
 */
public final class SecretStrings {
    private static final int LONG = 12;
    private static final int SHORT = 8;
    private static final int MIXED = 3;

    /** Characters that two scripts do not share unless they are one. */
    private static final int TELLING = 1_024;

    /**
     * What teams mark as sensitive all the time, and what is a secret hardly ever. Each is read once from left to right, since
     * whoever writes a plan chooses how long a text is.
     */
    private static final List<Pattern> NAMES = List.of(
            // Regions, hosts and clusters, the number of an account, and what AWS calls its things:
            // vpc-0a1b2c3d4e5f67890.
            Pattern.compile("(\\d{12}|[a-z]++(?=[-_./:]))([-_./:](0[0-9a-f]{16}|[a-z0-9]{1,12}+))*+"),
            Pattern.compile("arn:aws[a-z-]{0,12}+:[a-z0-9-]{1,40}+:[a-z0-9-]{0,40}+:(\\d{12}|aws)?+:[\\w+=,.@:/*$-]++"),
            Pattern.compile("/subscriptions/[0-9a-f-]{36}(/[\\w.()-]{1,90}+)*+"),
            // Addresses and prefixes of both families.
            Pattern.compile("\\d{1,3}+(\\.\\d{1,3}+){3}(:\\d{1,5}+|/\\d{1,2}+)?+"),
            Pattern.compile("[0-9a-fA-F]{0,4}+(:[0-9a-fA-F]{0,4}+){2,7}+(/\\d{1,3}+)?+"));

    /**
     * A URL that lets nobody in: without a user and a query, and with nothing in its path that is longer than a word, as the
     * tokens of webhooks are.
     */
    private static final Pattern URL =
            Pattern.compile("[a-z][a-z0-9+:]{1,24}+(?<=:)//([A-Za-z0-9-]{1,63}+\\.)*+[a-z0-9]{1,20}+"
                    + "([-_.~:/]++([a-z]{1,20}+(?![A-Za-z0-9])|[A-Za-z0-9]{1,12}+))*+/?+");

    /** A sentence, or what people call things; no digits, and no letters as a machine draws them. */
    private static final Pattern WORDS =
            Pattern.compile("[^A-Za-z0-9]*+(([A-Z]{1,5}+|[A-Za-z][a-z]{0,19}+)([^A-Za-z0-9]++|$))*+");

    /**
     * Variables that say by their name that their value, which stands in Git, is an id of Azure: nobody gets in by one. By its shape
     * a UUID may be anything, and some products let in whoever has it: Heroku's tokens, {@code secret_key} of Scaleway, {@code
     * secret_id} of Vault.
     */
    private static final Pattern ID_OF_AZURE =
            Pattern.compile("(.+[._])?(subscription|tenant|client|object|principal)_id");

    private static final Pattern UUID = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

    private final Phrases secrets;
    private final boolean empty;
    private final Set<String> ids;

    /** Those that the plan or the registered state marks. */
    public SecretStrings(CheckInput seen) {
        Set<String> all = Stream.concat(seen.plan().words().secrets().stream(), seen.secrets().stream())
                .filter(SecretStrings::telling)
                .map(secret -> Excerpt.of(secret, TELLING))
                .collect(Collectors.toSet());
        secrets = new Phrases(all);
        empty = all.isEmpty();
        ids = ids(seen);
    }

    /** Whether there is none, so that no value shows one. */
    public boolean isEmpty() {
        return empty;
    }

    /** None that a variable of another name holds as well. */
    private static Set<String> ids(CheckInput seen) {
        Set<String> ids = new HashSet<>();
        Set<String> others = new HashSet<>();
        LeafValues.of(Value.Fields.of(seen.plan().variables()), seen.terms().catalog())
                .forEach((name, value) -> value.plain()
                        .filter(text -> UUID.matcher(text).matches())
                        .ifPresent((ID_OF_AZURE.matcher(name).matches() ? ids : others)::add));
        ids.removeAll(others);
        return ids;
    }

    /**
     * The secret that a value shows, of several one that is no mere name; empty when it shows none.
     *
     * @param marked whether to count what the engine hides in its own output: people read a tag all the same
     */
    public Optional<String> in(Value value, boolean marked) {
        return switch (value) {
            case Value.Secret(var inside) ->
                marked ? inside.plain().filter(SecretStrings::telling).map(this::core) : Optional.empty();
            case Value.Text(var text) ->
                Stream.concat(Stream.of(text), Base64Text.behind(text).stream())
                        .flatMap(form -> secrets.in(form).stream())
                        .map(this::core)
                        .min(Comparator.comparing(this::isName));
            case Value.Null n -> Optional.empty();
            case Value.Unknown u -> Optional.empty();
            case Value.Flag f -> Optional.empty();
            case Value.Digits d -> Optional.empty();
            case Value.Many m -> Optional.empty();
            case Value.Fields f -> Optional.empty();
        };
    }

    /**
     * What makes a text a secret: engines mark the whole of it, also where it is a sentence with the number of an account in it.
     */
    private String core(String secret) {
        boolean name = isName(secret);
        if (name && !URL.matcher(secret).matches()) {
            return secret;
        }
        Set<String> parts = new TreeSet<>(secrets.in(secret.substring(1)));
        parts.addAll(secrets.in(secret.substring(0, secret.length() - 1)));
        Optional<String> real = parts.stream().filter(part -> !isName(part)).findFirst();
        if (name || real.isPresent() || parts.isEmpty()) {
            return real.orElse(secret);
        }
        String rest = new Phrases(parts).replace(secret, part -> " ");
        return WORDS.matcher(rest).matches() ? parts.iterator().next() : secret;
    }

    /**
     * A secret that was put into a text, as into a script, and hides the whole of it from people who read plans; empty where it
     * stood there before.
     */
    public Optional<String> within(Value text, Value before) {
        Set<String> old = inside(before);
        return inside(text).stream()
                .filter(secret -> !old.contains(secret) && !isName(secret))
                .min(Comparator.naturalOrder());
    }

    /** But for the text itself, which the engine calls a secret as well. */
    private Set<String> inside(Value hidden) {
        String text = hidden.bare().plain().orElse("");
        return Stream.concat(Stream.of(text), Base64Text.behind(text).stream())
                .filter(form -> !form.isEmpty())
                .flatMap(form -> secrets.in(form.substring(1)).stream())
                .collect(Collectors.toSet());
    }

    /** Whether it is the name of something, as far as a plan tells, so that a person has to say what it is. */
    public boolean isName(String secret) {
        return ids.contains(secret) || readsLikeName(secret);
    }

    /** By its shape alone. */
    static boolean readsLikeName(String secret) {
        return URL.matcher(secret).matches()
                || NAMES.stream().anyMatch(name -> name.matcher(secret).matches());
    }

    private static boolean telling(String secret) {
        long kinds = IntStream.of(count(secret, 'a', 'z'), count(secret, 'A', 'Z'), count(secret, '0', '9'))
                .filter(many -> many > 0)
                .count();
        return secret.length() >= LONG || (secret.length() >= SHORT && kinds >= MIXED);
    }

    private static int count(String text, char from, char to) {
        return Math.toIntExact(text.chars().filter(c -> c >= from && c <= to).count());
    }
}
