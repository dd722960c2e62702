package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a provider block or a remote state signs in to AWS, as far as it is known before a run.
 *
 * @param role the last one of a chain; null if there is none
 * @param profile null if there is none
 * @param sessionPolicy whether a policy narrows the role's session
 */
public record AwsLogin(UnitValue role, UnitValue profile, boolean sessionPolicy) {
    /** The settings that name a role, in the order in which the roles are assumed. */
    public static final List<String> ROLE_SETTINGS = List.of("assume_role_with_web_identity", "assume_role");

    /** The type of a provider, such as {@code aws}, by its local name in a module. */
    public static String providerType(Body module, String name) {
        return module.blocks("terraform").stream()
                .flatMap(terraform -> terraform.body().blocks("required_providers").stream())
                .flatMap(required -> required.body().attribute(name).stream())
                .flatMap(line -> ProviderNames.source(line).stream())
                .map(source -> source.substring(source.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse(name);
    }

    /** Whether a module has two local names for the AWS provider. The engine then ignores the blocks of one, with only a warning. */
    public static boolean hasTwoNames(Body module) {
        Stream<String> required = module.blocks("terraform").stream()
                .flatMap(terraform -> terraform.body().blocks("required_providers").stream())
                .flatMap(block -> block.body().attributes().stream())
                .map(Attribute::name);
        return Stream.concat(required, module.blocks("provider").stream().map(block -> block.label(0)))
                        .distinct()
                        .filter(name -> providerType(module, name).equals("aws"))
                        .count()
                > 1;
    }

    /** The logins of each provider block, by its key in a plan. A block has several if it has {@code for_each}. */
    public static Map<String, List<AwsLogin>> byProvider(List<Constants.Scope> modules) {
        Map<String, List<AwsLogin>> all = new TreeMap<>();
        for (Constants.Scope module : modules) {
            for (Block provider : module.body().blocks("provider")) {
                all.put(
                        module.path().replaceFirst("\\.$", ":") + ProviderBindings.called(provider),
                        module.instances(provider).stream()
                                .map(it -> of(provider, it))
                                .toList());
            }
        }
        return all;
    }

    public static AwsLogin of(Block provider, Constants.Scope values) {
        List<UnitValue> chain = new ArrayList<>();
        for (String name : ROLE_SETTINGS) {
            chain.addAll(objects(values.argument(provider, name)));
            for (Block block : provider.body().blocks()) {
                if (block.type().equals(name)) {
                    chain.add(arguments(block, values));
                } else if (block.type().equals("dynamic") && block.label(0).equals(name)) {
                    chain.addAll(expanded(block, values));
                }
            }
        }
        // The JSON syntax has its dynamic blocks in an argument.
        provider.body()
                .attribute("dynamic")
                .filter(it -> !(it.value() instanceof Expr.ObjectOf object)
                        || ROLE_SETTINGS.stream()
                                .anyMatch(name -> object.value(name).isPresent()))
                .ifPresent(any -> chain.add(UnitValue.Special.UNKNOWN));
        return ofChain(chain, values.argument(provider, "profile"));
    }

    /** @param config of an S3 backend, which also takes the role's settings at its top level */
    public static AwsLogin ofBackend(UnitValue config) {
        List<UnitValue> chain = new ArrayList<>(objects(config.get(ROLE_SETTINGS.getFirst())));
        chain.add(new UnitValue.Obj(
                Map.of(
                        "role_arn", config.get("role_arn"),
                        "policy", config.get("assume_role_policy"),
                        "policy_arns", config.get("assume_role_policy_arns")),
                false));
        chain.addAll(objects(config.get(ROLE_SETTINGS.getLast())));
        return ofChain(chain, config.get("profile"));
    }

    private static AwsLogin ofChain(List<UnitValue> chain, UnitValue profile) {
        UnitValue named = isSet(profile) ? profile : UnitValue.Special.NULL;
        return chain.reversed().stream()
                .filter(it -> isSet(it.get("role_arn")))
                .findFirst()
                .map(last -> new AwsLogin(
                        last.get("role_arn"),
                        named,
                        last instanceof UnitValue.Obj && (isSet(last.get("policy")) || isSet(last.get("policy_arns")))))
                .orElse(new AwsLogin(UnitValue.Special.NULL, named, false));
    }

    private static boolean isSet(UnitValue value) {
        return !value.isAbsent() && !value.equals(UnitValue.of("")) && !value.equals(new UnitValue.Seq(List.of()));
    }

    private static List<UnitValue> objects(UnitValue value) {
        return value.isAbsent() ? List.of() : value instanceof UnitValue.Seq(var items) ? items : List.of(value);
    }

    private static UnitValue arguments(Block block, Constants.Scope values) {
        return new UnitValue.Obj(
                block.body().attributes().stream()
                        .collect(Collectors.toMap(Attribute::name, it -> values.of(it.value()))),
                false);
    }

    private static List<UnitValue> expanded(Block dynamic, Constants.Scope values) {
        String iterator = dynamic.body()
                .attribute("iterator")
                .map(it ->
                        it.value() instanceof Expr.Reference name ? name.names().getFirst() : "")
                .orElse(dynamic.label(0));
        return values.argument(dynamic, "for_each")
                .elements()
                .map(all -> all.entrySet().stream()
                        .map(it -> values.with(
                                iterator, new UnitValue.Obj(Map.of("key", it.getKey(), "value", it.getValue()), false)))
                        .flatMap(scope ->
                                dynamic.body().blocks("content").stream().map(it -> arguments(it, scope)))
                        .toList())
                .orElse(List.of(UnitValue.Special.UNKNOWN));
    }
}
