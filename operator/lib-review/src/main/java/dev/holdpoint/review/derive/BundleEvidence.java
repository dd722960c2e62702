package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.GivenVariable;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.SecretVariables;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the files and secrets that are stored with a plan add to its verdict and review. */
final class BundleEvidence {
    private static final String RULE = "plan-writes-file";
    private static final int MOST_LISTED = 20;

    private BundleEvidence() {}

    /** Why this bundle cannot come from a plan run of this stack; empty if it can. */
    static Optional<String> problem(PlanBundle bundle, StackSpec stack) {
        if (!StackUpstreams.names(stack)
                .containsAll(bundle.upstreams().outputs().keySet())) {
            return Optional.of("it was made with outputs of a stack that is not in `upstreams`");
        }
        return StackSecretValues.areNamedBy(stack, RunKind.PLAN, bundle.secrets())
                ? Optional.empty()
                : Optional.of("it was made with other secrets than the stack names");
    }

    /** Lists the written files for the reviewers, and refuses those that may not reach the apply. */
    static List<ScanFinding> files(PlanBundle bundle, Tree tree) {
        List<ScanFinding> found = new ArrayList<>();
        int unlisted = 0;
        for (Map.Entry<String, byte[]> file : bundle.files().entrySet()) {
            String path = file.getKey();
            boolean valid = RepoPath.problem(path).isEmpty();
            Optional<String> problem =
                    PlanBundle.problem(path, valid && tree.files().containsKey(new RepoPath(path)));
            if (problem.isPresent()) {
                String saw = "The plan wrote this file, and " + problem.get() + ".";
                return List.of(new ScanFinding(
                        RULE, valid ? path : "", 0, 0, saw, "Write it to another path.", ScanFinding.Weight.REFUSE));
            }
            if (found.size() < MOST_LISTED) {
                found.add(note(path, "The plan wrote this file (" + file.getValue().length + " bytes)."));
            } else {
                unlisted++;
            }
        }
        if (unlisted > 0) {
            found.add(note("", "Further files that the plan wrote: " + unlisted + "."));
        }
        return found;
    }

    /** Tells the reviewers whose outputs the plan was made with. */
    static List<ScanFinding> upstreams(PlanBundle bundle) {
        return bundle.upstreams().outputs().keySet().stream()
                .map(stack -> new ScanFinding(
                        "plan-upstream",
                        "",
                        0,
                        0,
                        "The plan was made with the outputs of the stack " + stack + ".",
                        "If Holdpoint changes those outputs before the apply, a new round starts. It does not notice changes while that stack only observes.",
                        ScanFinding.Weight.NOTE))
                .toList();
    }

    private static ScanFinding note(String path, String saw) {
        return new ScanFinding(
                RULE,
                path,
                0,
                0,
                saw,
                "The apply gets the same bytes; the plan's digest covers them.",
                ScanFinding.Weight.NOTE);
    }

    /** The plan with these values among its secrets, so that they are masked wherever they occur. */
    static Plan masking(Plan plan, Set<String> secrets) {
        Set<String> all = new HashSet<>(secrets);
        all.addAll(plan.words().secrets());
        return secrets.isEmpty()
                ? plan
                : new Plan(
                        plan.engine(),
                        plan.health(),
                        plan.actions(),
                        plan.drift(),
                        plan.outputs(),
                        plan.prior(),
                        plan.programs(),
                        plan.failed(),
                        plan.configured(),
                        plan.variables(),
                        new Plan.Words(all, plan.words().literals()),
                        plan.surroundings());
    }

    /** The source with the secret variables' values, which the plan file must then contain. */
    static StackSource giving(StackSource source, SecretValues secrets, Plan plan) {
        Map<String, GivenVariable> variables = new HashMap<>(source.variables());
        secrets.variables().forEach((name, value) -> {
            boolean structured =
                    plan.variables().getOrDefault(name, Value.nothing()).plain().isEmpty();
            Expr given = SecretVariables.structure(value)
                    .filter(any -> structured)
                    .orElseGet(() -> new Expr.Text(0, List.of(new Expr.Part.Chars(value))));
            variables.put(name, new GivenVariable(given, Optional.empty()));
        });
        return new StackSource(source.files(), variables, source.resources(), source.literals());
    }
}
