package dev.holdpoint.review.scan;

import dev.holdpoint.core.scan.AwsLogin;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.hcl.Unreadable;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A provider block whose expressions can be copied into a generated file.
 *
 * @param arguments each expression in native syntax; it may span lines and end with a comment
 * @param roles for each block that names a role, in the order of their use, an expression for a list of its ARNs
 * @param fixedRole the last role, if its ARN is written out
 */
record ProviderText(String name, Map<String, String> arguments, List<String> roles, Optional<String> fixedRole) {
    private static final String ROLE = "role_arn";

    /** The provider blocks of a configuration file; none if it cannot be parsed. */
    static List<ProviderText> in(String path, String text) {
        try {
            return path.endsWith(".json") ? inJson(text) : inNative(text);
        } catch (Unreadable e) {
            // The scan refuses such a file before any run.
            return List.of();
        }
    }

    /** The expression in parentheses, or {@code null} if the argument is not set. */
    String argument(String argument) {
        return enclosed(arguments.get(argument));
    }

    private static String enclosed(String expression) {
        return expression == null ? "null" : "(\n" + expression + "\n)";
    }

    private static ProviderText of(String name, Map<String, String> arguments, List<String> roles) {
        Optional<String> fixed = roles.stream()
                .reduce((first, last) -> last)
                .filter(last -> last.matches("\\[\\(\\s*\"[^\"]*\"\\s*\\)]"))
                .map(last -> last.split("\"")[1])
                .filter(AwsRoles::isArn);
        return new ProviderText(name, arguments, roles, fixed);
    }

    private static List<ProviderText> inNative(String text) {
        IdentityHashMap<Attribute, String> sources = new IdentityHashMap<>();
        if (!(HclReader.read(text, sources::put) instanceof HclReading.Read(var file))) {
            return List.of();
        }
        Function<Block, Map<String, String>> arguments =
                block -> block.body().attributes().stream().collect(Collectors.toMap(Attribute::name, sources::get));
        List<ProviderText> found = new ArrayList<>();
        for (Block provider : file.blocks("provider")) {
            Map<String, String> own = arguments.apply(provider);
            List<String> roles = new ArrayList<>();
            for (String setting : AwsLogin.ROLE_SETTINGS) {
                if (own.containsKey(setting)) {
                    roles.add(inObject(own.get(setting)));
                }
                for (Block block : provider.body().blocks()) {
                    if (block.type().equals(setting)) {
                        roles.add("[" + enclosed(arguments.apply(block).get(ROLE)) + "]");
                    } else if (block.type().equals("dynamic") && block.label(0).equals(setting)) {
                        Map<String, String> loop = arguments.apply(block);
                        block.body()
                                .blocks("content")
                                .forEach(content -> roles.add(dynamic(
                                        loop.getOrDefault("iterator", setting),
                                        loop.get("for_each"),
                                        arguments.apply(content).get(ROLE))));
                    }
                }
            }
            found.add(of(provider.label(0), own, roles));
        }
        return found;
    }

    private static List<ProviderText> inJson(String text) throws Unreadable {
        List<ProviderText> found = new ArrayList<>();
        for (JsonValue.Members byName : DataSourceText.objects(JsonValue.read(text), "provider")) {
            for (String name : byName.all().keySet()) {
                for (JsonValue.Members provider : DataSourceText.objects(byName, name)) {
                    Map<String, String> own = DataSourceText.members(provider);
                    // An alias is no template.
                    if (provider.all().get("alias") instanceof JsonValue.Text alias) {
                        own.put("alias", DataSourceText.quoted(alias.text()));
                    }
                    List<String> roles = new ArrayList<>();
                    for (String setting : AwsLogin.ROLE_SETTINGS) {
                        roles.addAll(inJson(provider, setting));
                    }
                    found.add(of(name, own, roles));
                }
            }
        }
        return found;
    }

    private static List<String> inJson(JsonValue.Members provider, String setting) throws Unreadable {
        List<String> roles = new ArrayList<>();
        for (String key : provider.all().keySet()) {
            if (key.equals(setting) && provider.all().get(key) instanceof JsonValue.Text) {
                roles.add(inObject(DataSourceText.members(provider).get(key)));
            } else if (key.equals(setting)) {
                for (JsonValue.Members block : DataSourceText.objects(provider, setting)) {
                    roles.add("[" + enclosed(role(block)) + "]");
                }
            } else if (key.equals("dynamic")) {
                for (JsonValue.Members block : DataSourceText.objects(provider, key, setting)) {
                    String iterator =
                            block.all().get("iterator") instanceof JsonValue.Text name ? name.text() : setting;
                    for (JsonValue.Members content : DataSourceText.objects(block, "content")) {
                        roles.add(
                                dynamic(iterator, DataSourceText.members(block).get("for_each"), role(content)));
                    }
                }
            }
        }
        return roles;
    }

    private static String role(JsonValue.Members block) throws Unreadable {
        return block.all().get(ROLE) instanceof JsonValue.Text text && AwsRoles.isArn(text.text())
                ? DataSourceText.quoted(text.text())
                : DataSourceText.members(block).get(ROLE);
    }

    /** The provider {@code awscc} takes an object in place of a block. */
    private static String inObject(String object) {
        return "[for it in [" + enclosed(object) + "] : try(it.role_arn, null)]";
    }

    /** The engine rejects an iterator that is no name, in the original block. */
    private static String dynamic(String iterator, String collection, String role) {
        String name = iterator.strip().replaceFirst("(?s)\\s*(#|//|/\\*).*", "");
        return "[for " + (HclReader.isName(name) ? name : "it") + " in [for k, v in " + enclosed(collection)
                + " : { key = k, value = v }] : " + enclosed(role) + "]";
    }
}
