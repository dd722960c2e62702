package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.scan.Constants;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the stack behind a remote state whose address contains the caller's AWS account. A wrong guess redirects nothing, because a
 * run compares the address that the engine computes.
 */
final class AccountUpstreams {
    private static final String ACCOUNT = "<account>";
    private static final Pattern ID = Pattern.compile("(?<![0-9])[0-9]{12}(?![0-9])");
    private static final int MAX_DEPTH = 8;

    private AccountUpstreams() {}

    /** Fills the draft's {@code statesInAccount}. */
    static void read(StackDraft draft, LoadedModules modules) {
        for (Constants.Scope module :
                modules.constants().apply(Objects.requireNonNullElse(draft.spec.workspace, "default"))) {
            for (Block data : module.body().blocks("data")) {
                if (data.label(0).equals("terraform_remote_state")
                        && Blocks.value(data, "config").orElse(null) instanceof Expr.ObjectOf config) {
                    module.instances(data)
                            .forEach(values -> address(data, config, values)
                                    .ifPresent(address -> draft.statesInAccount
                                            .computeIfAbsent(
                                                    data.label(0) + "." + data.label(1), any -> new TreeSet<>())
                                            .add(address)));
                }
            }
        }
    }

    private static Optional<String> address(Block data, Expr.ObjectOf config, Constants.Scope values) {
        Map<String, String> settings = new HashMap<>();
        config.members().forEach((name, value) -> settings.put(name, text(value, values, 0)));
        UnitValue workspace = values.argument(data, "workspace");
        return values.argument(data, "backend")
                .string()
                .flatMap(type -> RemoteStateAddress.of(
                        type,
                        settings,
                        workspace.isAbsent() ? "default" : workspace.string().orElse(RemoteStateAddress.UNKNOWN)))
                .filter(address -> address.contains(ACCOUNT));
    }

    private static String text(Expr expr, Constants.Scope values, int depth) {
        Optional<String> known = values.of(expr).printed();
        List<String> names = expr instanceof Expr.Reference reference ? reference.names() : List.of();
        if (known.isPresent() || depth > MAX_DEPTH) {
            return known.orElse(RemoteStateAddress.UNKNOWN);
        }
        if (String.join(".", names).matches("data\\.aws_caller_identity\\.[^.]+\\.(account_)?id")) {
            return ACCOUNT;
        }
        if (expr instanceof Expr.Text text && text.parts().size() <= MAX_DEPTH) {
            return text.parts().stream()
                    .map(part -> switch (part) {
                        case Expr.Part.Chars(String chars) -> chars;
                        case Expr.Part.Hole(Expr inside) -> text(inside, values, depth + 2);
                        case Expr.Part.Directive directive -> RemoteStateAddress.UNKNOWN;
                    })
                    .collect(Collectors.joining());
        }
        return values.body().blocks("locals").stream()
                .filter(any -> names.size() == 2 && names.getFirst().equals("local"))
                .flatMap(locals -> Blocks.value(locals, names.getLast()).stream())
                .findFirst()
                .map(value -> text(value, values, depth + 1))
                .orElse(RemoteStateAddress.UNKNOWN);
    }

    /** Puts addresses in place of a data source's name, if each fits one stack, or one in the account of the reader's own state. */
    static void resolve(StackDraft reader, Set<String> addresses) {
        Optional<String> own = reader.stateAddress.flatMap(
                it -> ID.matcher(it).results().map(MatchResult::group).findFirst());
        reader.statesInAccount.forEach((source, wanted) -> {
            List<List<String>> fitting = wanted.stream()
                    .map(one -> addresses.stream()
                            .filter(it -> own.map(id -> it.equals(one.replace(ACCOUNT, id)))
                                    .orElseGet(() ->
                                            ID.matcher(it).replaceAll(ACCOUNT).equals(one)))
                            .toList())
                    .toList();
            if (fitting.stream().allMatch(it -> it.size() == 1)) {
                reader.remoteStates.remove(source);
                fitting.forEach(reader.remoteStates::addAll);
            }
        });
    }
}
