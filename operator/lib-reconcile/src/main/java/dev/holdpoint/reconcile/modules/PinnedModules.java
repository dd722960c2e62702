package dev.holdpoint.reconcile.modules;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Supplies a tree's downloaded modules from pins alone, so that every role reads the same files. The change commit gets what
 * it pins. An earlier commit gets what the stack's last apply pinned: if a moved tag changed both sides of the comparison,
 * new code would pass as reviewed.
 */
public final class PinnedModules {
    private final ChangeContext context;
    private final ModulePins change;
    private final Map<ModuleRequest, ModulePin> applied;

    /** Whether a call without an applied pin was never pinned, as opposed to pinned by a commit that is lost. */
    private final boolean firstUse;

    /** @param stack whose last apply counts */
    public PinnedModules(ChangeContext context, String stack, ModulePins change) {
        this.context = context;
        this.change = change;
        Optional<AppliedCommit> last = AppliedCommit.of(context, stack);
        Optional<String> merged = last.flatMap(
                it -> context.refs().at(context.baseRef()).flatMap(head -> it.reviewedIn(context.repository(), head)));
        this.applied = merged.map(
                        commit -> ModulePins.of(context.repository(), commit).own())
                .orElse(Map.of());
        this.firstUse = last.isPresent() == merged.isPresent();
    }

    /** For any commit, by the pins of the context's change commit. */
    public static ModulePackage.Supply at(ChangeContext context, String stack, String commit) {
        Optional<String> pinning = context.modules().commit().filter(it -> stack.equals(context.stack()));
        PinnedModules modules = new PinnedModules(
                context,
                stack,
                pinning.map(it -> ModulePins.of(context.repository(), it)).orElse(ModulePins.NONE));
        return pinning.equals(Optional.of(commit)) ? modules::ofChange : modules::ofEarlier;
    }

    private Optional<ModulePackage> ofChange(ModuleRequest request) {
        return Optional.ofNullable(change.own().get(request)).map(pin -> new ModulePackage(pin, files(context, pin)));
    }

    /**
     * Without an applied pin, today's content stands for the reviewed one only if the call names it exactly. A tag may have
     * moved, so {@link CapabilityBaselines} asks a person for any other.
     */
    private Optional<ModulePackage> ofEarlier(ModuleRequest request) {
        return applied(request)
                .or(() -> change.find(request)
                        .map(pin -> new ModulePackage(
                                firstUse && !applied.containsKey(request) && pin.isExact() ? pin : pin.unreviewed(),
                                files(context, pin))));
    }

    /** Empty if the last apply did not pin it, or if its content is lost. */
    public Optional<ModulePackage> applied(ModuleRequest request) {
        return Optional.ofNullable(applied.get(request)).flatMap(pin -> {
            boolean pinnedAgain =
                    change.all().stream().anyMatch(it -> it.digest().equals(pin.digest()));
            return (pinnedAgain ? Optional.of(files(context, pin)) : ModuleStore.read(context, pin.digest()))
                    .map(files -> new ModulePackage(pin, files));
        });
    }

    /** The content of a pin of the change commit. */
    static List<TreeEntry> files(ChangeContext context, ModulePin pin) {
        Optional<ModuleDownloader> downloader = context.modules().downloader();
        return downloader
                .flatMap(it -> it.cached(pin.digest()))
                .or(() -> ModuleStore.read(context, pin.digest()))
                .orElseThrow(() -> new Unavailable("the module " + pin.label() + " is neither cached nor on the branch "
                        + RefNames.MODULE_DOWNLOADS + " with its pinned content"));
    }
}
