package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names stacks after their Atlantis project, or their folder and environment. A name is a DNS label. */
final class StackNames {
    private static final int MAX_LENGTH = 63;
    private static final int HASH_LENGTH = 8;

    /** Leading folders that say nothing about a stack. */
    private static final Pattern GENERIC = Pattern.compile("^(?:(?:deployments|iac|stacks|terraform|tf|tofu)/){1,3}");

    private StackNames() {}

    /**
     * A distinct name for each deployment. Deployments that would share a name get a hash of their own path and arguments, so no name
     * depends on the order of discovery.
     *
     * @param taken the {@code path} of the stack that an earlier run wrote under a name; that stack keeps the name
     */
    static SortedMap<String, Deployment> of(
            List<Deployment> all, String repository, Function<String, Optional<String>> taken) {
        // Earlier releases repeated a word, as in app-prod-prod for prod/prod.tfvars.
        distinct(all, repository, taken).forEach((name, one) -> {
            if (!one.label.isEmpty()
                    && !one.names.isEmpty()
                    && !taken.apply(name).equals(Optional.of(one.path))) {
                one.label = String.join("-", new LinkedHashSet<>(one.names));
            }
        });
        return distinct(all, repository, taken);
    }

    private static SortedMap<String, Deployment> distinct(
            List<Deployment> all, String repository, Function<String, Optional<String>> taken) {
        Map<String, List<Deployment>> byName = new TreeMap<>();
        Map<String, Long> users = all.stream()
                .collect(Collectors.groupingBy(one -> plain(one, shortPath(one), repository), Collectors.counting()));
        for (Deployment one : all) {
            String name = plain(one, shortPath(one), repository);
            boolean free = users.get(name) == 1 || taken.apply(name).equals(Optional.of(one.path));
            byName.computeIfAbsent(free ? name : plain(one, one.path, repository), any -> new ArrayList<>())
                    .add(one);
        }
        SortedMap<String, Deployment> named = new TreeMap<>();
        byName.forEach((name, rivals) -> {
            List<Deployment> keeping = rivals.size() == 1
                    ? rivals
                    : rivals.stream()
                            .filter(one -> taken.apply(name).equals(Optional.of(one.path)))
                            .toList();
            for (Deployment one : rivals) {
                boolean keeps = name.length() <= MAX_LENGTH && keeping.equals(List.of(one));
                String chosen = keeps ? name : hashed(name, identity(one));
                for (int attempt = 2; named.containsKey(chosen) || (!keeps && byName.containsKey(chosen)); attempt++) {
                    chosen = hashed(name, identity(one) + attempt);
                }
                named.put(chosen, one);
            }
        });
        return named;
    }

    private static String shortPath(Deployment one) {
        return GENERIC.matcher(one.path).replaceFirst("");
    }

    private static String plain(Deployment one, String path, String repository) {
        return Stream.of(one.project, (path.isEmpty() ? repository : path) + "-" + one.label, "stack")
                .map(StackNames::slug)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    static String slug(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
    }

    private static String identity(Deployment one) {
        return String.join("\n", one.path, one.label, one.project);
    }

    /** A long name keeps its end, which is the most specific part of a path. */
    private static String hashed(String name, String identity) {
        int excess = name.length() - (MAX_LENGTH - HASH_LENGTH - 1);
        int word = name.indexOf('-', excess - 1) + 1;
        String end = excess <= 0 ? name : name.substring(word > 0 ? word : excess);
        return end + "-"
                + Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).hex().substring(0, HASH_LENGTH);
    }
}
