package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.core.ledger.StagingRecord;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.modules.ModulePins;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.settings.RecordedStack;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of a plan's providers, and of its modules from outside the repository. */
public final class PinnedVersions {

    private PinnedVersions() {}

    /** Those of the current round. An unreadable lock has no providers here, and raises an alarm in the attestor. */
    public static List<InputVersion> of(
            ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        List<ProviderLock.Entry> providers = ProviderLock.read(Objects.requireNonNullElse(plan.getSpec().lockFile, ""))
                        instanceof ProviderLock.Reading.Sound(var lock)
                ? lock.entries()
                : List.of();
        String place = (context.stackPath().isEmpty() ? "" : context.stackPath() + "/") + ".holdpoint/modules/";
        return sorted(Stream.of(
                providers.stream().map(it -> provider(it.address(), it.version())),
                listed(context.settings().stack().getSpec())
                        .filter(module -> standing.tree().files().keySet().stream()
                                .anyMatch(path -> path.isUnder(place + module.name)))
                        .map(PinnedVersions::module),
                downloaded(context.repository(), standing.changeCommit())));
    }

    /** Those of an earlier apply. One from before the opt-in has no record, so its commit and its settings must tell. */
    static List<InputVersion> of(Repository repository, StackApply apply) {
        return apply.approved().staging().map(StagingRecord::versions).orElseGet(() -> {
            StackSpec stack = RecordedStack.read(apply.settings()).spec();
            List<CommittedLock.Entry> locked = committed(repository, stack, apply.commit());
            return sorted(Stream.of(
                    providers(stack).map(it -> provider(it.source, version(it, locked))),
                    listed(stack).map(PinnedVersions::module),
                    downloaded(repository, apply.commit())));
        });
    }

    /** The providers and modules that a stack's settings list. Their contents mean nothing. */
    static List<InputVersion> allowedBy(StackSpec stack) {
        return sorted(Stream.of(
                providers(stack).map(it -> provider(it.source, InputVersion.UNKNOWN)),
                listed(stack).map(PinnedVersions::module)));
    }

    private static List<CommittedLock.Entry> committed(Repository repository, StackSpec stack, String commit) {
        String root = Objects.requireNonNullElse(stack.path, "");
        List<TreeEntry> file = repository.file(commit, CommittedLock.path(root)).stream()
                .map(content -> new TreeEntry(CommittedLock.path(root), TreeEntry.REGULAR, content))
                .toList();
        return Tree.read(file) instanceof Tree.Reading.Sound(var tree)
                        && CommittedLock.of(tree, root) instanceof CommittedLock.Read(var entries)
                ? entries
                : List.of();
    }

    private static String version(ProviderSpec provider, List<CommittedLock.Entry> locked) {
        return Optional.ofNullable(provider.version)
                .filter(VersionRange::isExact)
                .or(() -> locked.stream()
                        .filter(entry -> StackLock.source(entry.address()).equals(StackLock.source(provider.source)))
                        .map(CommittedLock.Entry::version)
                        .findFirst())
                .orElse(InputVersion.UNKNOWN);
    }

    private static Stream<ProviderSpec> providers(StackSpec stack) {
        return Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of()).stream();
    }

    private static Stream<ModuleSpec> listed(StackSpec stack) {
        return Objects.requireNonNullElse(stack.modules, List.<ModuleSpec>of()).stream();
    }

    private static InputVersion provider(String address, String version) {
        String name = "provider " + StackLock.source(address);
        return new InputVersion(name, version, name + " " + version);
    }

    private static InputVersion module(ModuleSpec module) {
        String name = moduleName(module.source);
        return new InputVersion(
                name,
                module.commit + ":" + Objects.requireNonNullElse(module.path, ""),
                name + " " + Objects.requireNonNullElse(module.version, module.commit));
    }

    /** A submodule is compared as a file, by its commit. */
    private static Stream<InputVersion> downloaded(Repository repository, String commit) {
        return ModulePins.of(repository, commit).own().values().stream()
                .filter(pin -> !pin.request().isSubmodule())
                .map(pin -> new InputVersion(
                        moduleName(pin.request().source()), pin.digest().hex(), "module " + pin.label()));
    }

    /** The query names the version, and may contain a token. */
    private static String moduleName(String source) {
        return "module " + source.replaceFirst("\\?.*", "");
    }

    private static List<InputVersion> sorted(Stream<Stream<InputVersion>> parts) {
        return parts.flatMap(part -> part)
                .distinct()
                .sorted(Comparator.comparing(InputVersion::name)
                        .thenComparing(InputVersion::content)
                        .thenComparing(InputVersion::label))
                .toList();
    }
}
