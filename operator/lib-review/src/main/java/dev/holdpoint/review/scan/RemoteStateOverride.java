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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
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
        if (upstreams.isEmpty()) {
            return List.of();
        }
        List<TreeEntry> files = new ArrayList<>();
        int room = Tree.MAX_FILE;
        for (Map.Entry<String, SortedMap<String, byte[]>> module :
                StaticScan.moduleFiles(tree, stack).entrySet()) {
            String folder = module.getKey();
            StringBuilder text = new StringBuilder();
            for (String name : module.getValue().keySet()) {
                byte[] content = module.getValue().get(name);
                for (DataSourceText source : DataSourceText.in(name, content, TYPE)) {
                    text.append(block(source, upstreams, stack));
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

    /** A conditional would convert both configurations to one type, so a tuple is indexed instead. */
    private static String block(DataSourceText source, Map<String, String> upstreams, StackSpec stack) {
        String given = "{\nbackend = " + source.argument("backend") + "\nconfig = " + source.argument("config")
                + "\nworkspace = coalesce(" + source.argument("workspace") + ", \"default\")\nroot = abspath(\""
                + toRoot(stack) + "\")\n}";
        // The engine reads this file after the one for roles, and replaces whole arguments.
        String config = AwsRoles.areListed(stack) ? AwsRoleOverride.config(source) : source.argument("config");
        String table = table(upstreams);
        String former = upstreams.keySet().stream().anyMatch(it -> it.contains("/env:/"))
                ? "lookup(" + table + ", " + RemoteStateAddress.FORMER_EXPRESSION + ", \"\")"
                : "\"\"";
        String file = "[for r in [" + given + "] : lookup(" + table + ", " + RemoteStateAddress.EXPRESSION + ", "
                + former + ")][0]";
        String choice = "][" + file + " == \"\" ? 0 : 1]\n";
        return "data \"" + TYPE + "\" " + DataSourceText.quoted(source.name()) + " {\n"
                + "backend = [" + source.argument("backend") + ", \"local\"" + choice
                + "config = [" + config + ", { path = pathexpand(\"~/${" + file + "}\") }" + choice
                + "workspace = [" + source.argument("workspace") + ", null" + choice
                + "}\n";
    }

    /** An HCL object with the path of each upstream's state, from the engine's home folder. */
    public static String table(Map<String, String> upstreams) {
        return upstreams.entrySet().stream()
                .map(upstream -> DataSourceText.quoted(upstream.getKey()) + " = "
                        + DataSourceText.quoted(UpstreamStates.file(upstream.getValue())))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String toRoot(StackSpec stack) {
        return stack.path == null || stack.path.isEmpty() ? "." : stack.path.replaceAll("[^/]+", "..");
    }
}
