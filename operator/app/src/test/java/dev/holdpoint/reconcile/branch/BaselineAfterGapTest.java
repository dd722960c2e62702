package dev.holdpoint.reconcile.branch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply that the ledger has lost may have removed a capability of the signed baseline. */
@Tag("slow")
final class BaselineAfterGapTest {
    @Test
    void a_baseline_from_before_an_unrecorded_apply_does_not_count(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            String baseline = new BaseBranchShop(world, new ShopAtWork(world))
                    .push(
                            "ada",
                            "shop/main.tf",
                            "resource \"terraform_data\" \"run\" {\n provisioner \"local-exec\" { command = \"true\" }\n}\n");
            world.signStack(stack -> {
                stack.capabilities = new CapabilitiesSpec();
                stack.capabilities.baseline = baseline;
            });
            InfrastructureChange change = world.change(Phase.Pending);
            world.branch(change);
            ChangeContext context = world.context(change);

            assertThat(alteredAfterGap(world, context, false)).isEmpty();
            assertThat(alteredAfterGap(world, context, true)).isNotEmpty();
        }
    }

    private static List<ScanFinding> alteredAfterGap(ShopWorld world, ChangeContext context, boolean unrecorded) {
        History history = context.history();
        LedgerGap gap = new LedgerGap(
                history.number() + 10,
                new LedgerGap.Head(history.number(), history.head()),
                List.of(),
                List.of(),
                List.of(new LedgerGap.Stack(
                        Shop.STACK, 1, unrecorded, Optional.empty(), Optional.empty(), Optional.empty())));
        List<Proven> ledger = new ArrayList<>(history.proven());
        ledger.add(new Proven(ledger.getLast().entry(), gap, Map.of()));
        return new CapabilityBaselines()
                .altered(context, world.branches().of(context).standing().orElseThrow(), ledger)
                .findings();
    }
}
