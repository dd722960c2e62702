package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.WrittenValues.Written;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the provider configuration that manages each resource, and that provider's target. */
final class ProviderBindings {
    /** Settings by which a provider finds the place that it manages; every cloud has its own words. */
    private static final Set<String> PLACES = Set.of(
            "region",
            "zone",
            "project",
            "billing_project",
            "account_id",
            "access_key",
            "profile",
            "auth_url",
            "tenant_name",
            "vsphere_server",
            "server_url",
            "uri",
            "assume_role",
            "assume_role_with_web_identity",
            "impersonate_service_account",
            "subscription_id",
            "tenant_id",
            "environment",
            "host",
            "hostname",
            "address",
            "endpoint",
            "endpoints",
            "url",
            "base_url",
            "api_url",
            "server",
            "port",
            "database",
            "owner",
            "organization",
            "namespace",
            "config_path",
            "config_context",
            "cluster_ca_certificate",
            "kubernetes");

    /** How to get there, and not where. What stands in neither list may be either. */
    private static final Set<String> WAYS = Set.of(
            "alias",
            "version",
            "for_each",
            "default_tags",
            "default_labels",
            "ignore_tags",
            "max_retries",
            "retry_mode",
            "request_timeout",
            "timeout",
            "user_agent",
            "secret_key",
            "username",
            "user",
            "client_id",
            "client_secret",
            "api_key",
            "api_token",
            "credentials",
            "use_oidc",
            "resource_provider_registrations",
            "skip_provider_registration",
            "storage_use_azuread",
            "session_name",
            "duration",
            "external_id",
            "policy",
            "policy_arns",
            "tags",
            "transitive_tag_keys",
            "source_identity",
            "token",
            "password",
            "client_key",
            "client_certificate",
            "insecure");

    /**
     * One configuration of a provider.
     *
     * @param module where it stands
     * @param name local name, with its alias, as {@code aws.west}
     */
    record Binding(ModuleCall module, String name) {
        String path() {
            return module.path() + name;
        }
    }

    private final WrittenValues values;
    private final Map<String, SortedMap<String, Written>> known = new HashMap<>();

    ProviderBindings(WrittenValues values) {
        this.values = values;
    }

    /** The one that manages a resource. */
    Binding of(Block resource, ModuleCall in) {
        String type = resource.label(0);
        String usual = type.substring(0, type.indexOf('_') < 0 ? type.length() : type.indexOf('_'));
        return passed(
                in,
                resource.body()
                        .attribute("provider")
                        .map(Attribute::value)
                        .map(ProviderBindings::name)
                        .orElse(usual));
    }

    /** {@code aws.west}, as a reference or as a text; of {@code aws.by_region["eu"]} the part that names a block. */
    private static String name(Expr written) {
        return switch (written) {
            case Expr.Reference reference -> String.join(".", reference.names());
            case Expr.Text text -> text.literal().orElse("");
            case Expr.Compound compound -> name(compound.inside().getFirst());
            case Expr.Call call -> "";
            case Expr.ListOf list -> "";
            case Expr.ObjectOf object -> "";
            case Expr.For loop -> "";
            case Expr.Scalar scalar -> "";
        };
    }

    /** A module uses what its caller passes on, then its own, then, without an alias, what its caller has. */
    private Binding passed(ModuleCall in, String name) {
        Optional<Block> call = in.call();
        if (call.isEmpty()) {
            return new Binding(in, name);
        }
        Optional<Expr> handed = call.get()
                .body()
                .attribute("providers")
                .map(Attribute::value)
                .flatMap(map -> map instanceof Expr.ObjectOf object
                        ? object.entries().stream()
                                .filter(entry -> name(entry.key()).equals(name))
                                .map(Expr.Entry::value)
                                .findFirst()
                        : Optional.empty());
        if (handed.isPresent()) {
            return passed(in.caller().get(), name(handed.get()));
        }
        return name.contains(".") || block(in, name).isPresent()
                ? new Binding(in, name)
                : passed(in.caller().get(), name);
    }

    static Optional<Block> block(ModuleCall in, String name) {
        return in.body().blocks("provider").stream()
                .filter(provider -> name.equals(called(provider)))
                .findFirst();
    }

    /** Local name and alias of a provider block. */
    static String called(Block provider) {
        return provider.label(0)
                + provider.body()
                        .attribute("alias")
                        .flatMap(one -> one.value().literal())
                        .map(alias -> "." + alias)
                        .orElse("");
    }

    /** Setting → what it comes to; nothing where the engine's environment decides. */
    SortedMap<String, Written> places(Binding binding) {
        return known.computeIfAbsent(
                binding.path(),
                path -> block(binding.module(), binding.name())
                        .map(provider -> places(provider, binding.module()))
                        .orElseGet(TreeMap::new));
    }

    /** The same of one block. */
    SortedMap<String, Written> places(Block provider, ModuleCall in) {
        SortedMap<String, Written> found = new TreeMap<>();
        collect("", provider.body(), in, found);
        // OpenTofu makes one provider per key, each with its own values.
        provider.body().attribute("for_each").ifPresent(each -> found.put("for_each", values.of(each.value(), in)));
        return found;
    }

    private void collect(String above, Body body, ModuleCall in, Map<String, Written> into) {
        for (Attribute one : body.attributes()) {
            if (!isWay(one.name())) {
                into.put(above + one.name(), values.of(one.value(), in));
            }
        }
        for (Block block : body.blocks()) {
            String name = block.type().equals("dynamic") ? block.label(0) : block.type();
            if (!isWay(name)) {
                collect(above + name + ".", block.body(), in, into);
            }
        }
    }

    private static boolean isWay(String setting) {
        return WAYS.contains(setting) || setting.startsWith("skip_");
    }

    /** Whether a setting is known to name a place; one that is not may do so, too. */
    static boolean isPlace(String setting) {
        return setting.contains(".") || PLACES.contains(setting);
    }

    /** Whether a setting says what the provider spares when it deletes. */
    static boolean isCare(String setting) {
        return setting.startsWith("features.");
    }

    /** Whether both are known to point at the same place. */
    static boolean isSame(SortedMap<String, Written> before, SortedMap<String, Written> after) {
        return !before.isEmpty()
                && before.equals(after)
                && before.values().stream().allMatch(Written::settled);
    }

    /** What both sides write, in one list. */
    static List<String> settings(SortedMap<String, Written> before, SortedMap<String, Written> after) {
        TreeMap<String, Written> all = new TreeMap<>(before);
        all.putAll(after);
        return List.copyOf(all.keySet());
    }
}
