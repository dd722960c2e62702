package dev.holdpoint.review.derive;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import java.util.List;
import java.util.Optional;

/**
 * All inputs of one round's derivation. Every component gathers them independently.
 *
 * @param change as the API server has it; its spec never changes
 * @param settings in force
 * @param lifts of the guards in force, as the ledger has them
 * @param standing the auto-approval rules of the policies in force, as the ledger had them when the plan was made
 * @param remarks about the roster under which the plan was made: another one since then makes no other review
 * @param requester the requester's name on that roster
 * @param plan the plan object of the round; of its fields only what the API server set and what is proven by bytes is
 *     believed
 * @param planFile bytes of the plan, proven by the digest
 * @param planJson made from the plan file by the deriver's own render run
 * @param tree of the stack at the change commit, read from Git
 * @param baseTree of the stack at the commit below, or at the last applied commit if unapplied ones follow it; empty
 *     where it cannot be read, as a hostile one from before Holdpoint
 * @param base commit that the change stands on
 * @param changeCommit commit with the edits, as the deriver found it in Git
 * @param state bytes of the registered state that the plan was made against; empty when there was none
 * @param established whether the stack's state ever held a managed resource
 * @param findings about the change's commits; they join those of the static scan
 * @param replaced for a restore, the current state; {@code state} is then the one that replaces it
 */
public record RoundSources(
        InfrastructureChange change,
        SettingsInForce settings,
        GuardLifts lifts,
        EarlierOrders orders,
        List<SignedAutoApprovalRule> standing,
        List<String> remarks,
        String requester,
        InfrastructurePlan plan,
        byte[] planFile,
        byte[] planJson,
        Tree tree,
        Optional<Tree> baseTree,
        String base,
        String changeCommit,
        Optional<byte[]> state,
        boolean established,
        List<ScanFinding> findings,
        Optional<byte[]> replaced) {}
