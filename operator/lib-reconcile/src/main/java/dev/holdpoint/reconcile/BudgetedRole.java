package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;

/** Wraps a role so that each reconcile releases its share of the {@link MemoryBudget}, however it ends. */
public record BudgetedRole(Role role, MemoryBudget memoryBudget) implements Role {
    @Override
    public String name() {
        return role.name();
    }

    @Override
    public Look look(InfrastructureChange change) {
        try {
            return role.look(change);
        } finally {
            memoryBudget.leave();
        }
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        try {
            return role.reconcile(change);
        } finally {
            memoryBudget.leave();
        }
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        role.trouble(change, why, administrator);
    }
}
