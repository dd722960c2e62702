package dev.holdpoint.core.scan;

import dev.holdpoint.core.text.Frozen;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The stack's settings that the static scan enforces on its configuration.
 *
 * @param root folder of the root module in the tree; empty when the tree is the root module
 * @param providers allowed sources, such as {@code hashicorp/aws}; empty in a scan without a stack, which checks no
 *     providers
 * @param provisioners whether provisioners, connections and actions are allowed, subject to approval
 * @param external whether data sources that start a program are allowed, subject to approval
 * @param remoteStates the remote states that may be read, each as backend type, space, address
 * @param modules the modules from outside the tree that may be called
 * @param variables the variables that the stack sets
 * @param capabilities whether capabilities are left to {@link Capabilities}
 */
public record ScanPolicy(
        String root,
        Optional<Set<String>> providers,
        Permit provisioners,
        Permit external,
        Set<String> remoteStates,
        SharedModules modules,
        VariableSources variables,
        CapabilitySettings capabilities) {

    private static final List<String> DEFAULT_HOSTS = List.of("registry.terraform.io", "registry.opentofu.org");

    /** Whether something that runs code is refused, or left for people to decide. */
    public enum Permit {
        REFUSE,
        ASK
    }

    public ScanPolicy {
        providers = providers.map(
                all -> Frozen.set(all.stream().map(ScanPolicy::source).toList()));
        remoteStates = Frozen.set(remoteStates);
    }

    /** For a stack without capabilities. */
    public ScanPolicy(
            String root,
            Optional<Set<String>> providers,
            Permit provisioners,
            Permit external,
            Set<String> remoteStates,
            SharedModules modules,
            VariableSources variables) {
        this(root, providers, provisioners, external, remoteStates, modules, variables, CapabilitySettings.OFF);
    }

    /** For a stack that sets no variables. */
    public ScanPolicy(
            String root,
            Optional<Set<String>> providers,
            Permit provisioners,
            Permit external,
            Set<String> remoteStates,
            SharedModules modules) {
        this(root, providers, provisioners, external, remoteStates, modules, VariableSources.NONE);
    }

    /** The strictest policy that compares no providers: for a scan of a folder whose stack is unknown. */
    public static ScanPolicy strict(String root) {
        return new ScanPolicy(root, Optional.empty(), Permit.REFUSE, Permit.REFUSE, Set.of(), SharedModules.none(root));
    }

    /** The same where the tree is the root module. */
    public static ScanPolicy strict() {
        return strict("");
    }

    /** Whether runs may use the provider of this source; what is built into the engine always. */
    boolean allowsProvider(String written) {
        String source = source(written);
        return providers.isEmpty()
                || providers.get().contains(source)
                || source.equals("terraform.io/builtin/terraform");
    }

    /**
     * One spelling for one provider: lower case, {@code hashicorp/} where no namespace is written, and without the
     * engines' own registries, which serve the same namespaces under two hosts.
     */
    public static String source(String written) {
        String lower = written.toLowerCase(Locale.ROOT);
        int slash = lower.indexOf('/');
        if (slash < 0) {
            return "hashicorp/" + lower;
        }
        return DEFAULT_HOSTS.contains(lower.substring(0, slash)) && lower.indexOf('/', slash + 1) > 0
                ? lower.substring(slash + 1)
                : lower;
    }
}
