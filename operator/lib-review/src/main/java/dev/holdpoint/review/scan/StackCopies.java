package dev.holdpoint.review.scan;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Derives settings from a signed stack, which is shared and must not be edited. */
public final class StackCopies {
    private static final ObjectMapper JSON = new ObjectMapper();

    private StackCopies() {}

    /** The stack with this release of its engine. */
    public static StackSpec withEngine(StackSpec stack, String version) {
        StackSpec copy = copy(stack);
        copy.engine.version = version;
        return copy;
    }

    /** The stack with these providers listed too, at any version. */
    static StackSpec withProviders(StackSpec stack, Collection<String> sources) {
        StackSpec copy = copy(stack);
        copy.providers = new ArrayList<>(Objects.requireNonNullElse(copy.providers, List.of()));
        for (String source : sources) {
            ProviderSpec provider = new ProviderSpec();
            provider.source = source;
            copy.providers.add(provider);
        }
        return copy;
    }

    private static StackSpec copy(StackSpec stack) {
        return JSON.convertValue(JSON.valueToTree(stack), StackSpec.class);
    }
}
