package dev.holdpoint.reconcile.modules;

import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a shared module's files at the commit that the stack's settings name. The commit must be in the stack's own
 * repository: no role has a credential for another, and someone who verifies from a clone must find it there.
 */
public final class ModuleCommits {
    private ModuleCommits() {}

    /** @throws Stalled when no branch holds the commit: a role that starts tomorrow would not find it */
    public static List<TreeEntry> files(ChangeContext context, ModuleSpec module) {
        Repository repository = context.repository();
        Set<String> heads = Stream.concat(Stream.of(context.baseRef()), context.refs().below(RefNames.MODULES).stream())
                .filter(ref -> !context.refs().unread().containsKey(ref))
                .flatMap(ref -> context.refs().at(ref).stream())
                .collect(Collectors.toSet());
        boolean held = heads.contains(module.commit)
                || heads.stream().anyMatch(head -> repository.contains(head, module.commit));
        if (!held) {
            throw new Stalled("the stack " + context.stack() + " lists the module " + module.name + " at the commit "
                    + module.commit + ", which neither the base branch nor one below modules/ holds; push it:"
                    + " `git push origin " + module.commit + ":" + RefNames.MODULES + module.name
                    + "`" + skipped(context));
        }
        return repository.tree(module.commit, Objects.requireNonNullElse(module.path, ""));
    }

    /** The commit may be on a branch that exceeds a size limit. */
    private static String skipped(ChangeContext context) {
        return context.refs().unread().entrySet().stream()
                .filter(ref -> ref.getKey().startsWith(RefNames.MODULES))
                .map(ref -> ". Not searched: " + ref.getValue())
                .collect(Collectors.joining());
    }
}
