package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.install.ExampleShop;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** An agent drafts an edit of a module that two stacks share. One approval applies it to staging, and then to production. */
final class SharedEdit {

    private static final String PRODUCTION = "prod";
    private static final String STAGING = "staging";
    private static final String MODULE = "modules/service/main.tf";
    private static final Pattern MEMORY = Pattern.compile("memory_mb = (\\d+)");

    private final DemoTeam team;
    private final Show show;
    private final Kube admin;
    private final ChangeWatch changes;

    SharedEdit(DemoTeam team) {
        this.team = team;
        this.show = team.show();
        this.admin = team.admin();
        this.changes = team.changes();
    }

    void play() {
        approveAndApply(proposeSharedEdit());
    }

    private DemoPullRequest proposeSharedEdit() {
        show.act("An agent drafts a change to a module that staging and production share");
        AgentCheckout checkout = team.newCheckout();
        checkout.edit(
                MODULE,
                text -> MEMORY.matcher(text)
                        .replaceFirst(size -> "memory_mb = " + 2 * Integer.parseInt(size.group(1))));
        AgentCheckout.Proposed proposed = checkout.propose(
                AgentCheckout.ALL_LINES,
                "Double the memory",
                "Checkout was killed for lack of memory 14 times last week.",
                "--draft");
        if (proposed.exit() != 0) {
            throw new IllegalStateException("holdpoint propose ended with " + proposed.exit());
        }
        DemoPullRequest pull = team.pullRequest(proposed.change());
        show.check("the agent reads the diff of its plan", proposed.output().contains("memory_mb"));
        show.check("the pull request is a draft, and no reviewer is called", pull.isDraftWithoutReviewers());
        if (!checkout.holdpoint(List.of("ready", proposed.change())).ok()) {
            throw new IllegalStateException("the agent could not mark its draft ready");
        }
        String comment = pull.awaitComment("One approval covers all plans", "Staging: not applied yet");
        pull.awaitReviewRequest("ben");
        show.page("Holdpoint's comment on the pull request", comment);
        show.check(
                "each stack's plan changes the two services and nothing else",
                ExampleShop.SERVICE_STACKS.stream()
                        .allMatch(stack ->
                                admin.status(member(pull, stack), ".summary").equals("+0 ~2 -0")));
        show.check(
                "reviewers get the plans of the draft",
                ExampleShop.SERVICE_STACKS.stream()
                        .allMatch(stack ->
                                admin.status(member(pull, stack), ".round").equals("1")));
        show.check("production's review says that staging goes first", comment.contains("Staging first"));
        return pull;
    }

    private void approveAndApply(DemoPullRequest pull) {
        show.act("A person approves on the forge, and staging goes first");
        String staging = member(pull, STAGING);
        String production = member(pull, PRODUCTION);

        pull.approve("ben");
        changes.await(
                staging,
                "start its apply",
                () -> Set.of("Approved", "Applying", "Applied").contains(changes.phase(staging)),
                Set.of("Refused", "Failed"));
        changes.await(
                production,
                "wait for staging",
                () -> changes.message(production).contains("staging"),
                Set.of("Applying", "Applied", "Failed"));
        show.typed(
                "agent",
                "kubectl get ichg " + staging + " " + production,
                team.agent().kubectl().run("get", "ichg", "-n", "holdpoint-agents", staging, production));
        changes.awaitPhase(staging, "Applied");
        changes.awaitEnd(production);
        show.check(
                "production waited, and was applied after staging",
                admin.status(production, ".staging.state").equals("Passed")
                        && admin.status(production, ".staging.change").equals("holdpoint-agents/" + staging));
        changes.awaitEnd(staging);
        changes.awaitPhase(pull.change(), "Superseded");
        show.check("the pull request shows as merged", Polling.until(ChangeWatch.PATIENCE, pull::isMerged));
        show.check("it still shows the edit", pull.files().contains(MODULE));
        team.reviewers().merged(staging, production);
    }

    /** The name of the change that plans one stack of the agent's change. */
    private String member(DemoPullRequest pull, String stack) {
        return admin.status(pull.change(), ".members[?(@.stack==\"" + stack + "\")].change")
                .replaceFirst(".*/", "");
    }
}
