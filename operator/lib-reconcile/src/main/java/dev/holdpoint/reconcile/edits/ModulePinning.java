package dev.holdpoint.reconcile.edits;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.modules.ModulePins;
import dev.holdpoint.reconcile.modules.PinnedModules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the pins of downloaded modules to a change commit. The operator and the attestor each download for themselves, so a
 * tag that moves gives another commit and a new round. Once the ledger has the commit's approval, its pins stay as they are.
 */
final class ModulePinning {
    private static final int MAX_MODULES = 200;

    /** Finding the calls means parsing every module, and a change is built in each reconcile. */
    private final Cache<Key, ModulePins> found = Caches.ofSize(256).build();

    private record Key(String settings, String unpinned, AppliedCommit applied, Optional<ModulePins> recorded) {}

    /** What the change's branch claims. Each pin is checked by a download, and the caller compares the whole commit. */
    private record Recorded(String commit, ModulePins pins) {}

    EditsOfChange.Building pin(ChangeContext context, EditsOfChange.Building.Ready ready) {
        Optional<Recorded> recorded = recorded(context);
        String unpinned = context.repository().write(ready.draft());
        Optional<Recorded> rebuilt = recorded.filter(it -> CommitText.haveSameTreeAndParents(
                context.repository().commit(it.commit()), context.repository().commit(unpinned)));
        if (context.modules().downloader().isEmpty()
                || rebuilt.filter(it -> isApproved(context, it.commit())).isPresent()) {
            return with(ready, rebuilt.map(Recorded::pins).orElse(ModulePins.NONE));
        }
        try {
            return new Resolution(
                            context, ready, recorded.map(Recorded::pins).orElse(ModulePins.NONE), rebuilt.isPresent())
                    .building(unpinned);
        } catch (NotYet | Unavailable | Stalled e) {
            if (context.change().getSpec().withdrawal != null) {
                // A failure would keep the change from ending.
                return new EditsOfChange.Building.Refused(List.of(new EditFinding(
                        ModuleRefused.RULE,
                        "(all)",
                        e.getMessage() + ".",
                        "Nothing needs to be done: the change is withdrawn.")));
            }
            throw e instanceof NotYet ? new Unavailable(e.getMessage(), e) : e;
        }
    }

    private static Optional<Recorded> recorded(ChangeContext context) {
        Repository repository = context.repository();
        return context.refs().at(context.changeRefName()).stream()
                .filter(head -> !context.refs().unread().containsKey(context.changeRefName())
                        && !PlaceholderCommit.is(context, head))
                .flatMap(head -> Stream.concat(
                        Stream.of(head),
                        CommitText.parents(repository.commit(head)).stream().limit(1)))
                .filter(commit -> ChangeMessage.isOf(context.change(), repository.commit(commit)))
                .map(commit -> new Recorded(commit, ModulePins.of(repository, commit)))
                .findFirst();
    }

    private static boolean isApproved(ChangeContext context, String commit) {
        return context.history().proven().stream()
                .anyMatch(entry -> entry.fact() instanceof PlanApproved approved
                        && approved.template().subject().changeCommit().equals(commit));
    }

    private static EditsOfChange.Building with(EditsOfChange.Building.Ready ready, ModulePins pins) {
        CommitDraft draft = ready.draft();
        return new EditsOfChange.Building.Ready(
                new CommitDraft(
                        draft.parents(),
                        draft.tree(),
                        draft.writes(),
                        draft.author(),
                        draft.committer(),
                        draft.when(),
                        draft.message() + pins.trailers(),
                        draft.signer()),
                ready.sourceCommit(),
                ready.emails());
    }

    /** Resolves the calls of one build. */
    private final class Resolution {
        private final ChangeContext context;
        private final StackSpec stack;
        private final EditsOfChange.Building.Ready ready;
        private final ModulePins recorded;
        /** Whether the recorded commit has the same base and edits. */
        private final boolean rebuilding;

        private final Map<ModuleRequest, ModulePin> own = new HashMap<>();
        private final Map<ModuleRequest, ModulePin> earlier = new HashMap<>();
        private final Map<ModuleRequest, ModulePackage> downloaded = new HashMap<>();

        Resolution(ChangeContext context, EditsOfChange.Building.Ready ready, ModulePins recorded, boolean rebuilding) {
            this.context = context;
            this.stack = context.settings().stack().getSpec();
            this.ready = ready;
            this.recorded = recorded;
            this.rebuilding = rebuilding;
        }

        EditsOfChange.Building building(String unpinned) {
            AppliedCommit applied = AppliedCommit.of(context, context.stack()).orElse(null);
            Key key = new Key(
                    context.settings().digest().hex(),
                    unpinned,
                    applied,
                    Optional.of(recorded).filter(it -> rebuilding));
            ModulePins before = found.getIfPresent(key);
            if (before != null && before.all().stream().allMatch(this::isCurrent)) {
                return with(ready, before);
            }
            if (ChangeDiff.inputs(context, stack, unpinned, this::ofChange).tree()
                    instanceof Tree.Reading.Refused(var findings)) {
                return new EditsOfChange.Building.Refused(findings);
            }
            PinnedModules pinned = new PinnedModules(context, context.stack(), new ModulePins(own, Map.of()));
            String base = ready.draft().parents().getFirst();
            Set<String> origins = own.keySet().stream()
                    .map(it -> it.address().origin())
                    .collect(Collectors.toCollection(HashSet::new));
            baselines(base, Optional.ofNullable(applied))
                    .forEach(commit -> ChangeDiff.inputs(context, stack, commit, request -> {
                        origins.add(request.address().origin());
                        return pinned.applied(request).or(() -> ofEarlier(request));
                    }));
            // Anything may have been pushed to the base branch, and a pinned module is copied to where agents can read
            // it.
            ChangeDiff.inputs(
                    context,
                    stack,
                    base,
                    request -> pinned.applied(request)
                            .or(() -> origins.contains(request.address().origin())
                                    ? ofEarlier(request)
                                    : Optional.empty()));
            ModulePins pins = new ModulePins(own, earlier);
            found.put(key, pins);
            return with(ready, pins);
        }

        private boolean isCurrent(ModulePin pin) {
            try {
                return download(pin.request()).pin().equals(pin);
            } catch (ModuleRefused e) {
                return false;
            }
        }

        /** The reviewed commits that the change may be compared with. */
        private Stream<String> baselines(String base, Optional<AppliedCommit> applied) {
            Optional<String> last = applied.flatMap(it -> it.in(context.repository(), base));
            return Stream.of(
                            last,
                            Optional.ofNullable(stack.capabilities)
                                    .map(it -> it.baseline)
                                    .filter(signed -> context.repository().contains(base, signed)
                                            && last.filter(it ->
                                                            context.repository().contains(it, signed))
                                                    .isEmpty()))
                    .flatMap(Optional::stream)
                    .distinct();
        }

        private Optional<ModulePackage> ofChange(ModuleRequest request) {
            ModulePackage module = download(request);
            own.put(request, module.pin());
            return Optional.of(module);
        }

        /**
         * A change may be there to replace a source that no longer works. Such a module stays unread, so that the comparison
         * needs a person. The commit records that decision, and other roles follow it.
         */
        private Optional<ModulePackage> ofEarlier(ModuleRequest request) {
            if (own.containsKey(request)) {
                return Optional.of(download(request));
            }
            if (rebuilding && !recorded.earlier().containsKey(request)) {
                return Optional.empty();
            }
            try {
                ModulePackage module = download(request);
                earlier.put(request, module.pin());
                return Optional.of(module);
            } catch (ModuleRefused | Stalled | Unavailable e) {
                if (rebuilding) {
                    throw e;
                }
                return Optional.empty();
            }
        }

        /** A module that was downloaded for this change before is not the requester's mistake. */
        private ModulePackage download(ModuleRequest request) {
            if (downloaded.size() >= MAX_MODULES && !downloaded.containsKey(request)) {
                throw new ModuleRefused(
                        "the stack calls more than " + MAX_MODULES + " different modules.", "Split the stack.");
            }
            try {
                return downloaded.computeIfAbsent(
                        request,
                        it -> context.modules()
                                .downloader()
                                .orElseThrow()
                                .download(stack, request, recorded.find(request)));
            } catch (ModuleRefused e) {
                if (recorded.find(request).isEmpty()) {
                    throw e;
                }
                throw new Stalled(
                        "the pinned module " + recorded.find(request).get().label() + " cannot be downloaded: "
                                + e.getMessage() + " " + e.remedy(),
                        e);
            }
        }
    }
}
