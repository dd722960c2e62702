package dev.holdpoint.review.scan;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.PublicValues;
import dev.holdpoint.core.scan.SecretFlow;
import dev.holdpoint.core.scan.SecretVariables;
import dev.holdpoint.core.scan.Sensitivity;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Parses configuration and variable files, in native or JSON syntax, for callers that describe it and judge nothing. */
public final class ConfigurationParser {
    private ConfigurationParser() {}

    /** The modules that a stack loads from a tree. */
    public static LoadedModules modules(Tree tree, StackSpec stack) {
        return LoadedModules.of(tree, StaticScan.loading(stack));
    }

    /** See {@link SecretVariables#override}. */
    public static Optional<TreeEntry> secretOverride(Tree tree, StackSpec stack) {
        return SecretVariables.override(tree, StaticScan.loading(stack));
    }

    /** See {@link PublicValues#of}. */
    public static Optional<PublicValues> publicValues(Tree tree, StackSpec stack, PublicValues.Outside outside) {
        return PublicValues.of(tree, StaticScan.loading(stack), outside);
    }

    /** See {@link SecretFlow}. */
    public static SecretFlow secretFlow(Tree tree, StackSpec stack, Function<String, Sensitivity> marks) {
        return new SecretFlow(tree, StaticScan.loading(stack), marks);
    }

    /** The file's body; empty if it has a syntax error. The name selects the syntax. */
    public static Optional<Body> parse(String name, String text) {
        return read(name, text) instanceof HclReading.Read(var body) ? Optional.of(body) : Optional.empty();
    }

    /** Like {@link #parse}, with the place of a syntax error. */
    public static HclReading read(String name, String text) {
        return !name.endsWith(".json")
                ? HclReader.read(text)
                : name.endsWith(".tfvars.json")
                        ? JsonConfiguration.AS_LOADED.variables(text)
                        : JsonConfiguration.AS_LOADED.configuration(text);
    }

    /** The declared resources, by address without instance keys. */
    public static Map<String, DeclaredResource> resources(Tree tree, StackSpec stack) {
        return StackSource.resourcesOf(tree, StaticScan.loading(stack));
    }
}
