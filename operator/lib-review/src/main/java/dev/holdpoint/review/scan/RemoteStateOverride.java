package dev.holdpoint.review.scan;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.UpstreamStates;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Redirects {@code terraform_remote_state} to the outputs of a stack's upstreams. Each module that has such a data source
 * gets an override file, which repeats its arguments inside a lookup. The engine thus computes the address, whatever
 * variables or {@code for_each} it depends on. An address that the stack does not list keeps its arguments.
 */
public final class RemoteStateOverride {
    /** The scan refuses a file of this name in Git. */
    public static final String FILE = "holdpoint_upstreams_override.tf";

    static final String TYPE = "terraform_remote_state";

    private RemoteStateOverride() {}

    /** The override files for a tree that the scan did not refuse; none unless an upstream has an address. */
    public static List<TreeEntry> files(Tree tree, StackSpec stack) {
        SortedMap<String, String> upstreams = addresses(stack);
        return upstreams.isEmpty() ? List.of() : files(tree, stack, source -> block(source, upstreams, stack));
    }

    /**
     * The override files for an engine outside Holdpoint, which reads upstreams from their buckets.
     *
     * @param profiles by address, the AWS profile that takes the place of a remote state's own login
     */
    public static List<TreeEntry> withProfiles(Tree tree, StackSpec stack, SortedMap<String, String> profiles) {
        return profiles.isEmpty()
                ? List.of()
                : files(tree, stack, source -> {
                    String profile = lookup(source, profiles, stack);
                    return header(source) + "config = [" + config(source, stack) + ", "
                            + AwsRoleOverride.withProfile(source.argument("config"), profile) + choice(profile) + "}\n";
                });
    }

    private static List<TreeEntry> files(Tree tree, StackSpec stack, Function<DataSourceText, String> block) {
        List<TreeEntry> files = new ArrayList<>();
        int room = Tree.MAX_FILE;
        for (Map.Entry<String, SortedMap<String, byte[]>> module :
                StaticScan.moduleFiles(tree, stack).entrySet()) {
            String folder = module.getKey();
            StringBuilder text = new StringBuilder();
            for (String name : module.getValue().keySet()) {
                byte[] content = module.getValue().get(name);
                for (DataSourceText source : DataSourceText.in(name, content, TYPE)) {
                    text.append(block.apply(source));
                    if (text.length() > room) {
                        throw new Stalled(folder + name + ":" + source.line() + ": the configuration has too many "
                                + TYPE + " blocks to redirect; use for_each instead");
                    }
                }
            }
            if (!text.isEmpty()) {
                files.add(new TreeEntry(
                        folder + FILE, TreeEntry.REGULAR, text.toString().getBytes(StandardCharsets.UTF_8)));
            }
            room -= text.length();
        }
        return files;
    }

    /**
     * The name of the upstream at each address.
     *
     * @throws Stalled if two upstreams have one address
     */
    public static SortedMap<String, String> addresses(StackSpec stack) {
        SortedMap<String, String> stacks = new TreeMap<>();
        for (UpstreamSpec upstream : Objects.requireNonNullElse(stack.upstreams, List.<UpstreamSpec>of())) {
            String other = upstream.address == null ? null : stacks.put(upstream.address, upstream.stack);
            if (other != null && !other.equals(upstream.stack)) {
                throw new Stalled("`upstreams` gives the address " + upstream.address + " to both " + other + " and "
                        + upstream.stack + ". An administrator must remove one and sign the stack again");
            }
        }
        return stacks;
    }

    private static String block(DataSourceText source, Map<String, String> upstreams, StackSpec stack) {
        String file = lookup(source, stateFiles(upstreams), stack);
        return header(source)
                + "backend = [" + source.argument("backend") + ", \"local\"" + choice(file)
                + "config = [" + config(source, stack) + ", { path = pathexpand(\"~/${" + file + "}\") }" + choice(file)
                + "workspace = [" + source.argument("workspace") + ", null" + choice(file)
                + "}\n";
    }

    private static String header(DataSourceText source) {
        return "data \"" + TYPE + "\" " + DataSourceText.quoted(source.name()) + " {\n";
    }

    /** The engine reads this file after the one for roles, and replaces whole arguments. */
    private static String config(DataSourceText source, StackSpec stack) {
        return AwsRoles.areListed(stack) ? AwsRoleOverride.config(source) : source.argument("config");
    }

    /** A conditional would convert both configurations to one type, so a tuple is indexed instead. */
    private static String choice(String found) {
        return "][" + found + " == \"\" ? 0 : 1]\n";
    }

    /** An expression for the value at the data source's address, or else an empty string. */
    private static String lookup(DataSourceText source, Map<String, String> byAddress, StackSpec stack) {
        String given = "{\nbackend = " + source.argument("backend") + "\nconfig = " + source.argument("config")
                + "\nworkspace = coalesce(" + source.argument("workspace") + ", \"default\")\nroot = abspath(\""
                + toRoot(stack) + "\")\n}";
        String table = object(byAddress);
        String former = byAddress.keySet().stream().anyMatch(it -> it.contains("/env:/"))
                ? "lookup(" + table + ", " + RemoteStateAddress.FORMER_EXPRESSION + ", \"\")"
                : "\"\"";
        return "[for r in [" + given + "] : lookup(" + table + ", " + RemoteStateAddress.EXPRESSION + ", " + former
                + ")][0]";
    }

    /** An HCL object with the path of each upstream's state, from the engine's home folder. */
    public static String table(Map<String, String> upstreams) {
        return object(stateFiles(upstreams));
    }

    private static Map<String, String> stateFiles(Map<String, String> upstreams) {
        Map<String, String> files = new LinkedHashMap<>(upstreams);
        files.replaceAll((address, stack) -> UpstreamStates.file(stack));
        return files;
    }

    private static String object(Map<String, String> texts) {
        return texts.entrySet().stream()
                .map(it -> DataSourceText.quoted(it.getKey()) + " = " + DataSourceText.quoted(it.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String toRoot(StackSpec stack) {
        return stack.path == null || stack.path.isEmpty() ? "." : stack.path.replaceAll("[^/]+", "..");
    }
}
