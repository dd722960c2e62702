package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A provider block of an approved provider can still read files, start programs ({@code credential_process}) or send
 * its requests elsewhere. The identity of a run comes from its account, not from the tree.
 */
final class ProviderSettings implements ScanRule {
    private static final String RULE = "scan-provider-setting";
    private static final String REMEDY = "Remove it; credentials and endpoints come from the run's own account.";
    private static final Set<String> NAMES = Set.of(
            "profile",
            "exec",
            "credentials",
            "credential_process",
            "shared_config_files",
            "shared_config_file",
            "shared_credentials_files",
            "shared_credentials_file",
            "web_identity_token_file",
            "custom_ca_bundle",
            "endpoint",
            "endpoints",
            "http_proxy",
            "https_proxy",
            "proxy_url",
            "proxy_command",
            "metadata_host",
            "metadata_url",
            "config_context_file",
            "kubeconfig",
            "auth_plugin",
            "command",
            "program",
            "private_key_path");
    private static final List<String> ENDINGS = List.of(
            "_file",
            "_files",
            "_path",
            "_paths",
            "_endpoint",
            "_endpoints",
            "_command",
            "_program",
            "_proxy",
            "_plugin");

    /** Booleans by their providers' schemas, whatever expression sets them. */
    private static final Set<String> SWITCHES = Set.of("use_fips_endpoint", "use_dualstack_endpoint");

    /** Arguments that hold settings of their own: written out, or they could hold anything. */
    private static final Set<String> NESTED = Set.of(
            "kubernetes",
            "registry",
            "registries",
            "assume_role",
            "assume_role_with_web_identity",
            "auth_login",
            "experiments",
            "features");

    /** Free names below these are labels, no settings. */
    private static final Set<String> LABELS =
            Set.of("default_tags", "ignore_tags", "default_labels", "default_annotations");

    /** Settings that choose an address or a named identity, and read no file of the repository. */
    private static final Pattern NO_FILES = Pattern.compile("profile|.*(endpoints?|_proxy|_url|_host)");

    /** @param readsFiles whether the provider may read or run a file because of it */
    private record Setting(int line, String saw, String remedy, boolean readsFiles) {}

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block provider : source.body().blocks("provider")) {
                settings(provider)
                        .forEach(it ->
                                notes.capability(all.policy(), RULE, source.at(it.line()), it.saw(), it.remedy()));
            }
        }
    }

    /** Whether a provider block makes its provider read or run a file. */
    static boolean readsFiles(Block provider) {
        return settings(provider).stream().anyMatch(Setting::readsFiles);
    }

    private static List<Setting> settings(Block provider) {
        List<Setting> found = new ArrayList<>();
        collect(provider.body(), found);
        return found;
    }

    private static void collect(Body body, List<Setting> into) {
        for (Attribute attribute : body.attributes()) {
            if (!isSwitch(attribute.name(), attribute.value())) {
                named(attribute.name(), attribute.line(), into);
            }
            if (!LABELS.contains(attribute.name())) {
                if (NESTED.contains(attribute.name()) && !isWrittenOut(attribute.value())) {
                    into.add(new Setting(
                            attribute.line(),
                            "the provider setting " + Place.quoted(attribute.name()) + " is computed.",
                            "Write the settings out.",
                            true));
                }
                inside(attribute.value(), into);
            }
        }
        for (Block block : body.blocks()) {
            if (block.type().equals("exec") && TokenCommands.isOne(block.body())) {
                into.add(setting("exec", block.line(), false));
                continue;
            }
            String name = block.type().equals("dynamic") ? block.label(0) : block.type();
            named(name, block.line(), into);
            if (!LABELS.contains(name)) {
                collect(block.body(), into);
            }
        }
    }

    /** Settings that are written as objects. */
    private static void inside(Expr value, List<Setting> into) {
        if (value instanceof Expr.ObjectOf object) {
            for (Expr.Entry entry : object.entries()) {
                Optional<String> key = entry.key().literal();
                if (key.isEmpty()) {
                    into.add(new Setting(
                            entry.key().line(), "a key of a provider setting is computed.", "Write it out.", true));
                } else if (key.get().equals("exec") && TokenCommands.isOne(entry.value())) {
                    into.add(setting("exec", entry.key().line(), false));
                } else if (!LABELS.contains(key.get())) {
                    if (!isSwitch(key.get(), entry.value())) {
                        named(key.get(), entry.key().line(), into);
                    }
                    inside(entry.value(), into);
                }
            }
        } else {
            value.children().forEach(child -> inside(child, into));
        }
    }

    /** A boolean such as {@code use_fips_endpoint} names no address and no file. */
    private static boolean isSwitch(String name, Expr value) {
        return SWITCHES.contains(name)
                || (!NAMES.contains(name)
                        && value instanceof Expr.Scalar scalar
                        && Set.of("true", "false").contains(scalar.text()));
    }

    /** An object with literal keys, or a list of such, all the way down to where values begin. */
    private static boolean isWrittenOut(Expr value) {
        return switch (value) {
            case Expr.ObjectOf object -> true;
            case Expr.ListOf list -> list.items().stream().allMatch(ProviderSettings::isWrittenOut);
            case Expr.Scalar scalar -> true;
            case Expr.Text text -> text.literal().isPresent();
            case Expr.Reference reference -> false;
            case Expr.Call call -> false;
            case Expr.For loop -> false;
            case Expr.Compound compound -> false;
        };
    }

    private static void named(String name, int line, List<Setting> into) {
        if (NAMES.contains(name) || ENDINGS.stream().anyMatch(name::endsWith)) {
            into.add(setting(name, line, !NO_FILES.matcher(name).matches()));
        }
    }

    private static Setting setting(String name, int line, boolean readsFiles) {
        return new Setting(
                line,
                "the provider setting " + Place.quoted(name)
                        + " reads a file, starts a program or sends requests elsewhere.",
                REMEDY,
                readsFiles);
    }
}
