package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The resources that a change only gives another name: one {@code moved} block, within one module and type, from a name that
 * disappears to one that is new. Such a resource keeps its state, so it is compared with its former block.
 */
final class Renames {
    private static final String RESOURCE = "resource.";

    /** Former addresses within their module, by the full new address. */
    private final Map<String, String> former = new HashMap<>();

    private final Set<String> renamed = new HashSet<>();

    Renames(Declarations before, Declarations after) {
        for (ModuleCall module : after.tree().calls()) {
            before.same(module).ifPresent(old -> {
                for (Block moved : module.body().blocks("moved")) {
                    String from = address(moved, "from");
                    String to = address(moved, "to");
                    Optional<Block> was = before.block(old, from)
                            .filter(it -> after.block(module, from).isEmpty());
                    Optional<Block> now = after.block(module, to)
                            .filter(it -> before.block(old, to).isEmpty());
                    if (was.isPresent()
                            && now.isPresent()
                            && was.get().label(0).equals(now.get().label(0))) {
                        Set<String> added = new HashSet<>(after.relocations(was.get(), module));
                        added.addAll(after.relocations(now.get(), module));
                        added.removeAll(before.relocations(was.get(), old));
                        if (added.size() == 1) {
                            former.put(module.path() + to, from);
                            renamed.add(module.path() + from);
                        }
                    }
                }
            });
        }
    }

    /** Empty for an address with an instance key. */
    private static String address(Block moved, String argument) {
        return moved.body()
                .attribute(argument)
                .filter(it -> it.value() instanceof Expr.Reference)
                .map(it -> RESOURCE + Moves.address(moved, argument))
                .orElse("");
    }

    /** The address before the change, such as {@code resource.aws_vpc.main}. */
    String formerAddress(ModuleCall module, String address) {
        return former.getOrDefault(module.path() + address, address);
    }

    /** A reference as it was written before the change. */
    String formerName(ModuleCall module, List<String> names) {
        String start = String.join(".", names.subList(0, Math.min(2, names.size())));
        return formerAddress(module, RESOURCE + start).substring(RESOURCE.length())
                + String.join(".", names).substring(start.length());
    }

    /** @param resource of the configuration before the change */
    boolean isRenamed(Block resource, ModuleCall module) {
        return renamed.contains(module.path() + Declarations.address(resource));
    }
}
