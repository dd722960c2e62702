package dev.holdpoint.git;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.git.Repository;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jgit.transport.RefSpec;

/**
 * Which refs of a remote a process asks for; a server that speaks protocol 2 sends no others.
 *
 * @param names full names
 * @param prefixes of full names, each with its last slash
 * @param shallow whether older commits are fetched only when a read needs them
 */
public record RefScope(List<String> names, List<String> prefixes, boolean shallow) {

    /** All branches and tags. */
    public static final RefScope ALL = new RefScope(List.of(), List.of(RefNames.HEADS, RefNames.TAGS));

    public RefScope {
        names = List.copyOf(names);
        prefixes = List.copyOf(prefixes);
    }

    /** These refs with all their history. */
    public RefScope(List<String> names, List<String> prefixes) {
        this(names, prefixes, false);
    }

    /**
     * What the operator and the attestor poll: the base branch, the ledger, the branches and approval tags of all changes,
     * modules, and the names of agents' branches. Any other ref is fetched only when a change names it.
     */
    public static RefScope ofRole(String baseBranch) {
        return new RefScope(
                List.of(RefNames.HEADS + baseBranch, RefNames.LEDGER),
                List.of(RefNames.OWN_BRANCHES, RefNames.HELD, RefNames.MODULES, RefNames.AGENTS, RefNames.OWN_TAGS),
                true);
    }

    /** What one change needs: the base branch, the ledger, its own branch, its votes, and modules that its stack may list. */
    public static RefScope of(String baseBranch, ChangeId change) {
        return new RefScope(
                List.of(RefNames.HEADS + baseBranch, RefNames.LEDGER, RefNames.branchRef(change), RefNames.APPLIED),
                List.of(RefNames.MODULES, RefNames.tags(change)),
                true);
    }

    /** Whether the ledger gets a copy of its own, so that fetching another branch's history never fetches the ledger's. */
    boolean hasLedgerApart() {
        return names.size() > 1 && names.contains(RefNames.LEDGER);
    }

    /** Whether the objects of a ref are in {@link Repository#ledger}. */
    boolean isApart(String ref) {
        return hasLedgerApart() && ref.equals(RefNames.LEDGER);
    }

    static RefScope only(String ref) {
        return new RefScope(List.of(ref), List.of());
    }

    static RefScope below(String prefix) {
        return new RefScope(List.of(), List.of(prefix));
    }

    /** What of it are tags. */
    RefScope tags() {
        return new RefScope(
                List.of(),
                prefixes.stream()
                        .filter(prefix -> prefix.startsWith(RefNames.TAGS))
                        .toList());
    }

    boolean holds(String ref) {
        return names.contains(ref) || prefixes.stream().anyMatch(ref::startsWith);
    }

    /** Whether nothing can be done without this ref. The branch of a change or a module concerns only some changes. */
    boolean requires(String ref) {
        return !ref.equals(RefNames.APPLIED)
                && (names.contains(ref)
                        || !(isGuest(ref)
                                || Stream.of(RefNames.OWN_BRANCHES, RefNames.HELD, RefNames.MODULES)
                                        .anyMatch(ref::startsWith)));
    }

    List<RefSpec> specs() {
        return Stream.concat(
                        names.stream().map(name -> new RefSpec(name + ":" + name)),
                        prefixes.stream().map(prefix -> new RefSpec(prefix + "*:" + prefix + "*")))
                .toList();
    }

    static boolean isGuest(String ref) {
        return ref.startsWith(RefNames.AGENTS) || ref.startsWith(RefNames.TAGS);
    }
}
