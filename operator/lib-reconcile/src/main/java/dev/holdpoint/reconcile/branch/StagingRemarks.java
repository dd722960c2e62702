package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.AutoApprovalHistory;
import dev.holdpoint.settings.StagingSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The signed review's sentences on staging. They use the ledger as of the plan, so a staging apply does not change them. */
public final class StagingRemarks {

    /** Of the names in one remark, which the review cuts at 700 characters. */
    private static final int MAX_NAMES = 450;

    private static final int MAX_NAME = 200;

    private StagingRemarks() {}

    static List<String> of(ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        if (!StagingInputs.areGated(context)) {
            return List.of();
        }
        StackSpec stack = context.settings().stack().getSpec();
        List<Proven> ledger = AutoApprovalHistory.upTo(
                context.history().proven(),
                Optional.ofNullable(plan.getSpec().ledger).flatMap(Sha256::tryParse));
        Optional<String> problem = new StagingSettings(ledger).problem(context.stack(), stack);
        if (problem.isPresent()) {
            return List.of("This plan was not compared with staging: " + problem.get());
        }
        StagingInputs inputs = StagingInputs.of(context, standing, plan, ledger);
        List<String> remarks = new ArrayList<>();
        if (!inputs.shared().isEmpty()) {
            remarks.add("Staging first: this plan is applied only after the stack " + stack.staging.stack
                    + " has applied the same " + names(inputs.shared())
                    + (stack.staging.soak == null ? "" : ", and a soak of " + stack.staging.soak + " has passed"));
        }
        if (!inputs.own().isEmpty()) {
            remarks.add("Not tested in staging, because the stack " + stack.staging.stack + " does not use them: "
                    + names(inputs.own()));
        }
        if (!inputs.uncompared().isEmpty()) {
            remarks.add("Not compared with staging, because the version at the last apply is not recorded: "
                    + names(inputs.uncompared()));
        }
        return remarks;
    }

    /** As many labels as fit into a sentence, each between backticks. */
    public static String names(List<InputVersion> inputs) {
        List<String> names = new ArrayList<>();
        int length = 0;
        for (InputVersion input : inputs) {
            String name = "`" + Excerpt.marked(input.label().replace('`', '\''), MAX_NAME) + "`";
            length += name.length() + 2;
            if (length > MAX_NAMES) {
                break;
            }
            names.add(name);
        }
        int more = inputs.size() - names.size();
        return names.stream().collect(Collectors.joining(", ", "", more == 0 ? "" : " and " + more + " more"));
    }
}
