package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.CloudUse.Cloud;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps static cloud keys from plans, which run before anyone approves. The AWS provider takes an empty key as none, and then signs in
 * with the run's role. Other providers refuse one, so they need an edit.
 */
final class ProviderKeys {
    private static final Map<Cloud, Set<String>> ARGUMENTS = Map.of(
            Cloud.AWS, Set.of("access_key", "secret_key", "token"),
            Cloud.GOOGLE, Set.of("credentials", "access_token"),
            Cloud.AZURE, Set.of("client_secret", "client_certificate", "client_certificate_password"));

    private enum Use {
        /** It is the whole access key ID of a provider for AWS itself. */
        AWS_ID,
        AWS_SECRET,
        OTHER_KEY,
        ELSEWHERE
    }

    private final LoadedModules modules;
    private final Map<String, String> types;

    private ProviderKeys(LoadedModules modules) {
        this.modules = modules;
        this.types = CredentialNeeds.localNames(modules);
    }

    /** Fills the draft's {@code keyVariables}, and sets them empty or reports them. */
    static void take(StackDraft draft, LoadedModules modules) {
        ProviderKeys keys = new ProviderKeys(modules);
        if (modules.blocks("provider")
                .allMatch(it -> keys.arguments(it).stream()
                        .allMatch(name -> Blocks.value(it, name).isEmpty()))) {
            return;
        }
        Map<String, Set<Use>> uses = new TreeMap<>();
        for (Block variable : modules.root().blocks("variable")) {
            Set<Use> found = EnumSet.noneOf(Use.class);
            keys.follow(
                    draft.spec.path,
                    List.of("var", variable.label(0)),
                    SecretHints.isSecret(variable),
                    found,
                    new HashSet<>());
            if (found.stream().anyMatch(use -> use != Use.ELSEWHERE)) {
                uses.put(variable.label(0), found);
            }
        }
        draft.keyVariables.addAll(uses.keySet());
        List<String> aws = uses.keySet().stream()
                .filter(name ->
                        uses.get(name).contains(Use.AWS_ID) || uses.get(name).contains(Use.AWS_SECRET))
                .toList();
        boolean oneLogin =
                uses.values().stream().filter(it -> it.contains(Use.AWS_ID)).count() == 1
                        && modules.root().blocks("provider").stream()
                                .filter(it -> keys.type(it).equals("aws"))
                                .allMatch(it -> Blocks.value(it, "access_key").isPresent());
        boolean onlyLogin = aws.stream().allMatch(name -> uses.get(name).size() == 1);
        uses.forEach((name, found) -> {
            if (aws.contains(name) && oneLogin && onlyLogin) {
                VariableNeeds.addPlain(draft, name, "");
                draft.notes.add(
                        "The variables that only give the AWS provider a static key are left empty, so runs sign in with the stack's own roles.");
            } else if (found.contains(Use.ELSEWHERE)
                    || !isUnset(modules.values().get(name))) {
                draft.need(NeedKind.CREDENTIAL, "var." + name, hint(aws.contains(name), onlyLogin));
            }
        });
    }

    private static String hint(boolean aws, boolean onlyLogin) {
        return "It gives a provider a static key, which plans must not get, so the stack does not pass it. "
                + (!aws
                        ? "Make the variable's default null, so that the provider uses the stack's cloud. Add it to secrets.variables only if you accept that plans can write."
                        : onlyLogin
                                ? "The providers have different logins, perhaps in different accounts. Give each a profile in place of its key."
                                : "Other code uses the key too. Give that code its own variables, and set these to \"\" in variables.");
    }

    /** @param value null if the variable has none */
    private static boolean isUnset(Expr value) {
        return value != null
                && (value.literal().equals(Optional.of("")) || UnitEvaluator.literal(value) == UnitValue.Special.NULL);
    }

    private String type(Block provider) {
        return types.getOrDefault(provider.label(0), provider.label(0));
    }

    private Set<String> arguments(Block provider) {
        return Cloud.ofProvider(type(provider)).map(ARGUMENTS::get).orElse(Set.of());
    }

    /** Follows a value through locals and the arguments of the repository's modules. */
    private void follow(String folder, List<String> name, boolean secret, Set<Use> found, Set<String> seen) {
        if (!seen.add(folder + " " + name)) {
            return;
        }
        for (Block block : modules.byFolder().get(folder).blocks()) {
            if (block.body().blocks().stream()
                    .flatMap(it -> Blocks.expressions(it.body()))
                    .anyMatch(it -> refersTo(it, name))) {
                found.add(Use.ELSEWHERE);
            }
            for (Attribute argument : block.body().attributes()) {
                if (Blocks.within(argument.value()).noneMatch(it -> refersTo(it, name))) {
                    continue;
                }
                boolean whole = isWhole(argument.value(), name);
                Optional<String> called = Blocks.literal(block, "source")
                        .filter(source -> whole && block.type().equals("module") && source.startsWith("."))
                        .flatMap(source -> RepoPaths.resolve(folder, source))
                        .filter(modules.byFolder()::containsKey);
                if (called.isPresent()) {
                    follow(called.get(), List.of("var", argument.name()), secret, found, seen);
                } else if (whole && block.type().equals("locals")) {
                    follow(folder, List.of("local", argument.name()), secret, found, seen);
                } else if (block.type().equals("provider")
                        && arguments(block).contains(argument.name())
                        && (whole || secret)) {
                    boolean aws = whole
                            && Cloud.ofProvider(type(block)).orElseThrow() == Cloud.AWS
                            && block.body().blocks("endpoints").isEmpty();
                    found.add(
                            !aws ? Use.OTHER_KEY : argument.name().equals("access_key") ? Use.AWS_ID : Use.AWS_SECRET);
                } else {
                    found.add(Use.ELSEWHERE);
                }
            }
        }
    }

    private static boolean refersTo(Expr expr, List<String> name) {
        return expr instanceof Expr.Reference reference && Collections.indexOfSubList(reference.names(), name) == 0;
    }

    /** Old code wraps each reference in a string. */
    private static boolean isWhole(Expr expr, List<String> name) {
        return (expr instanceof Expr.Text text
                        && text.parts().size() == 1
                        && text.parts().getFirst() instanceof Expr.Part.Hole(Expr inside))
                ? isWhole(inside, name)
                : (expr instanceof Expr.Reference reference && reference.names().equals(name));
    }
}
