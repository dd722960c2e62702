package dev.holdpoint.reconcile;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.SettingsSource;
import java.util.List;
import java.util.Optional;

/** The settings as a {@link Lister} has them. Those of an informer are never for a step. */
public final class ListedSettings implements SettingsSource {
    private final Lister lister;

    public ListedSettings(Lister lister) {
        this.lister = lister;
    }

    @Override
    public Optional<InfrastructureStack> stack(String name) {
        return lister.find(InfrastructureStack.class, name);
    }

    @Override
    public Optional<ChangeRepository> repository(String name) {
        return lister.find(ChangeRepository.class, name);
    }

    @Override
    public Optional<ChangePolicy> policy(String name) {
        return lister.find(ChangePolicy.class, name);
    }

    @Override
    public List<DeletionGuard> guards(String stack) {
        return lister.list(DeletionGuard.class).stream()
                .filter(guard -> guard.getSpec().stack.equals(stack))
                .toList();
    }

    @Override
    public List<ApproverRoster> rosters() {
        return lister.list(ApproverRoster.class);
    }
}
