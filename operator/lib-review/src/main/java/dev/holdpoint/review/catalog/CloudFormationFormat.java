package dev.holdpoint.review.catalog;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.TemplateFormat;
import dev.holdpoint.core.verdict.catalog.TemplateType;
import dev.holdpoint.review.NestedJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads templates, and the built-in facts about CloudFormation's types. The facts are loaded when the first template needs them. */
final class CloudFormationFormat implements TemplateFormat {
    /** Name without underscores → catalog type. Most types differ from CloudFormation's in punctuation only. */
    private final Map<String, String> catalogTypes = new HashMap<>();

    private final Map<String, String> flatNames = new HashMap<>();
    private final Set<String> catalog;
    private final Map<String, Map<String, List<String>>> facts = new HashMap<>();

    CloudFormationFormat(Set<String> catalog) {
        this.catalog = catalog;
    }

    @Override
    public Optional<Value> parse(String text) {
        return NestedJson.parse(text).or(() -> TemplateYaml.parse(text)).filter(Value.Fields.class::isInstance);
    }

    @Override
    public synchronized Optional<TemplateType> generated(String type) {
        if (!type.startsWith("awscc_")) {
            return Optional.empty();
        }
        loadOnce();
        return Optional.ofNullable(flatNames.get(type.replace("awscc_", "aws").replace("_", "")))
                .flatMap(this::type);
    }

    private void loadOnce() {
        if (facts.isEmpty()) {
            catalog.stream().sorted().forEach(type -> catalogTypes.put(type.replace("_", ""), type));
            load("schemas.txt");
            load("overrides.txt");
            facts.keySet().forEach(name -> flatNames.put(name.replace("::", "").toLowerCase(Locale.ROOT), name));
        }
    }

    @Override
    public synchronized Optional<TemplateType> type(String name) {
        loadOnce();
        return Optional.ofNullable(facts.get(name)).map(entry -> {
            Function<String, List<String>> field = key -> entry.getOrDefault(key, List.of());
            return new TemplateType(
                    field.apply("as").stream().findAny().orElseGet(() -> catalogType(name)),
                    field.apply("holds").stream().findAny().map(word -> CatalogFiles.holds(word, name)),
                    field.apply("name"),
                    field.apply("replace"),
                    field.apply("maybe").stream()
                            .filter(path -> !field.apply("in-place").contains(path))
                            .toList(),
                    field.apply("routine"),
                    field.apply("first").contains("delete"),
                    field.apply("watch").stream()
                            .map(pair -> pair.split(":", 2))
                            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        });
    }

    private String catalogType(String name) {
        int last = name.lastIndexOf("::");
        String words = name.substring(0, last).replace("::", "_").toLowerCase(Locale.ROOT) + "_"
                + TemplateType.snakeCase(name.substring(last + 2));
        String flat = words.replace("_", "");
        // Terraform omits the service from the names of most EC2 types.
        return catalogTypes.getOrDefault(flat, catalogTypes.getOrDefault(flat.replaceFirst("^awsec2", "aws"), words));
    }

    /** A line has types and {@code FIELD=VALUE,VALUE} words. Lines on one type add up. */
    private void load(String file) {
        try (InputStream in = Objects.requireNonNull(
                CloudFormationFormat.class.getResourceAsStream("/cloudformation/" + file), file)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        List<String> words = List.of(line.split(" ", -1));
                        words.stream().filter(word -> !word.contains("=")).forEach(type -> add(type, words));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the built-in " + file, e);
        }
    }

    private void add(String type, List<String> words) {
        Map<String, List<String>> entry =
                facts.computeIfAbsent(type.startsWith("Custom::") ? type : "AWS::" + type, any -> new HashMap<>());
        words.stream()
                .map(word -> word.split("=", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> entry.computeIfAbsent(field[0], any -> new ArrayList<>())
                        .addAll(List.of(field[1].split(",", -1))));
    }
}
