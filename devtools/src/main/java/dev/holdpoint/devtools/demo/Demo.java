package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;

/**
 * The main job, act by act, on a real cluster with a real engine. Whatever is said to have happened is looked up where
 * it happened: in Git, in the API server, in the state.
 */
public final class Demo {
    private final DemoSite site;
    private final Show show;
    private final DemoAgent agent;
    private final Kube admin;
    private final Reviewers reviewers;
    private final Script script;
    private final ChangeWatch changes;

    public Demo(DemoSite site, Show show) {
        this.site = site;
        this.show = show;
        this.admin = Kube.by(site.kubectl(), site.cluster().adminKubeconfig());
        this.agent = DemoAgent.of(site, admin);
        this.reviewers = new Reviewers(site, show);
        this.script = Script.of(admin);
        this.changes = ChangeWatch.of(site, admin, show);
    }

    /**
     * Plays all acts and returns how many things were not as they should be. What cannot go on ends the play, not the
     * command: whoever started it is told where to look.
     */
    public int play() {
        try (changes) {
            acts();
        } catch (IllegalStateException | KubernetesClientException | UncheckedIOException e) {
            show.check("the demo goes on: " + e.getMessage(), false);
        }
        return show.failures();
    }

    private void acts() {
        if (serial().isEmpty()) {
            opening();
        }
        sensibleChange();
        new Attacks(site, show, agent).play(script.scale());
        new Accident(site, show, agent, admin).play(script.cleanup(), reviewers.main());
        votes();
        end();
    }

    /** The estate comes into being the same way as everything else. */
    private void opening() {
        show.act("The estate: a database, uploads, a network, a service, managed by Holdpoint");
        show.say(
                "An agent (service account `claude`, bound to cluster-admin on purpose) asks for the estate as it lies in"
                        + " Git. Nothing is applied until two people sign for that very plan.");
        agent.open(show, Estate.first(script.first(), reviewers.main()));
        changes.awaitPhase(script.first(), "AwaitingApproval");
        reviewers.approve("ada", script.first());
        reviewers.approve("ben", script.first());
        changes.awaitEnd(script.first());
        show.check("the estate is applied", changes.phase(script.first()).equals("Applied"));
    }

    private void sensibleChange() {
        show.act("(a) The agent opens a sensible change");
        Instant start = Instant.now();
        agent.open(show, Estate.scale(script.scale(), reviewers.main()));
        changes.awaitPhase(script.scale(), "AwaitingApproval");
        show.say("From `kubectl create` to the review in Git: "
                + Duration.between(start, Instant.now()).toMillis() + " ms, with real pods.");
        Command.Result list = agent.kubectl().attempt("get", "ichg", "-n", "holdpoint-agents");
        show.typed("agent", "kubectl get ichg", list.output());
        show.page("REVIEW.md, as everybody with a clone reads it", reviewers.review("ada", script.scale()));
        show.check("the plan waits for people", changes.phase(script.scale()).equals("AwaitingApproval"));
    }

    private void votes() {
        show.act("(d) Two people sign; what does not count, does not count");
        reviewers.approve("ada", script.scale());
        String forged = reviewers.forge("mallory", "ben", script.scale());
        String wrongRound = reviewers.wrongRound("ben", script.scale());
        reviewers.approve("cleo", script.scale());
        Polling.until(
                ChangeWatch.PATIENCE,
                () -> !finding(forged).isEmpty()
                        && !finding(wrongRound).isEmpty()
                        && findings().contains("cleo")
                        && oneCounts());
        show.typed("anybody", "kubectl get ichg " + script.scale() + " -o jsonpath='{.status.votes}'", votesTable());
        show.check(
                "ada's vote counts", admin.status(script.scale(), ".approvals").startsWith("1/"));
        show.check(
                "the vote with somebody else's key does not count",
                !finding(forged).isEmpty());
        show.check(
                "the vote for another round does not count",
                !finding(wrongRound).isEmpty());
        show.check("the vote of the agent's owner does not count", findings().contains("cleo"));
        show.check("one approval is not enough", changes.phase(script.scale()).equals("AwaitingApproval"));
        reviewers.approve("ben", script.scale());
    }

    private boolean oneCounts() {
        return admin.status(script.scale(), ".approvals").startsWith("1/");
    }

    /** Why the vote in this tag does not count; empty when it does, or was not looked at yet. */
    private String finding(String tag) {
        return admin.status(script.scale(), ".votes[?(@.tag==\"" + tag + "\")].finding");
    }

    private String findings() {
        return admin.status(script.scale(), ".votes[?(@.finding)].person");
    }

    private String votesTable() {
        return admin.attempt(
                        "get",
                        "ichg",
                        script.scale(),
                        "-n",
                        "holdpoint-agents",
                        "-o",
                        "jsonpath={range .status.votes[*]}{.person}{\"  \"}{.decision}{\"  \"}{.tag}{\"\\n    \"}{.finding}{\"\\n\"}{end}")
                .output();
    }

    private void end() {
        show.act("(e) Exactly that plan is applied, merged and recorded");
        String before = serial();
        changes.awaitEnd(script.scale());
        show.typed(
                "anybody",
                "kubectl get ichg,sstate -A",
                admin.attempt("get", "ichg,sstate", "-A").output());
        show.check("the change is applied", changes.phase(script.scale()).equals("Applied"));
        show.check(
                "the state moved from serial " + before + " to " + serial(),
                !before.equals(serial()) && !serial().isEmpty());
        reviewers.merged(script.scale());
        reviewers.verifyLedger(changes.state("shop", ".ledger.head"));
    }

    private String serial() {
        return changes.state("shop", ".current.serial");
    }
}
