package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.install.ExampleShop;

/** The cluster, the forge and the people of the demo with pull requests, as its acts use them. */
record DemoTeam(DemoSite site, ExampleShop shop, Show show, DemoAgent agent, ChangeWatch changes) {

    static DemoTeam of(DemoSite site, ExampleShop shop, Show show) {
        Kube admin = Kube.by(site.kubectl(), site.cluster().adminKubeconfig());
        return new DemoTeam(site, shop, show, DemoAgent.of(site, admin), ChangeWatch.of(site, admin, show));
    }

    /** The same for steps that are printed only with {@code --verbose}. */
    DemoTeam inDetail() {
        return new DemoTeam(site, shop, show.details(), agent, changes);
    }

    Kube admin() {
        return changes.admin();
    }

    GiteaServer gitea() {
        return shop.gitea(site.cluster());
    }

    Reviewers reviewers() {
        return new Reviewers(site, show);
    }

    AgentCheckout newCheckout() {
        return new AgentCheckout(site, agent, show);
    }

    DemoPullRequest pullRequest(String change) {
        return DemoPullRequest.of(gitea(), changes, show, change);
    }

    /** Empty while the stack has no state. */
    String serial(String stack) {
        return changes.state(stack, ".current.serial");
    }
}
