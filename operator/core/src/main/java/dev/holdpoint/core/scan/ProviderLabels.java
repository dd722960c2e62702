package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The default tags or labels of a provider block. They change neither its identity nor where it sends requests. */
final class ProviderLabels {
    private static final Map<String, String> SETTINGS = Map.of(
            "hashicorp/aws",
            "default_tags",
            "hashicorp/google",
            "default_labels",
            "hashicorp/google-beta",
            "default_labels");

    /** The empty name stands for all attributes. */
    private static final Set<String> ATTRIBUTES =
            Set.of("", "tags_all", "default_labels", "effective_labels", "terraform_labels");

    private ProviderLabels() {}

    static Body of(Block provider, String source) {
        return select(provider, name -> name.equals(SETTINGS.get(source)));
    }

    static Block without(Block provider, String source) {
        return new Block(
                provider.type(),
                provider.labels(),
                select(provider, name -> !name.equals(SETTINGS.get(source))),
                provider.line());
    }

    /** Whether an attribute of a resource or data source contains its provider's labels. */
    static boolean flowInto(Block block, String attribute) {
        return ATTRIBUTES.contains(attribute)
                || block.label(0).equals("aws_default_tags")
                || (block.label(0).startsWith("google_") && attribute.equals("metadata"));
    }

    private static Body select(Block provider, Predicate<String> names) {
        return new Body(
                provider.body().attributes().stream()
                        .filter(it -> names.test(it.name()))
                        .toList(),
                provider.body().blocks().stream()
                        .filter(it -> names.test(it.type()))
                        .toList());
    }
}
