package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.install.ExampleOrders;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.postgres.PostgresServer;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The demo with pull requests. Every claim is checked where it happened: in the database, on the forge, in Git, in the API server. */
public final class ExampleDemo {

    private final DemoTeam team;
    private final Show show;
    private final ExistingState existing;

    public ExampleDemo(DemoSite site, ExampleShop shop, ExistingState existing, Show show) {
        this.team = DemoTeam.of(site, shop, show);
        this.show = show;
        this.existing = existing;
    }

    /** Plays all steps and returns how many checks failed. */
    public int play(Progress progress) {
        try (ChangeWatch changes = team.changes()) {
            List<String> stacks = show.isVerbose() ? ExampleShop.STACKS : List.of(ExampleOrders.STACK);
            progress.step(
                    "importing the state of " + String.join(", ", stacks),
                    () -> new FirstImports(team.inDetail(), existing).play(stacks));
            new DatabaseStory(team).play();
            if (show.isVerbose()) {
                new SharedEdit(team).play();
            }
            show.act("5. The ledger proves each decision, offline");
            team.reviewers().verifyLedger(changes.state(ExampleOrders.STACK, ".ledger.head"));
            show.act("Look around");
            linkThePullRequests();
            openTheConsole();
        } catch (IllegalStateException | KubernetesClientException | UncheckedIOException e) {
            show.check("the demo goes on: " + e.getMessage(), false);
        }
        return show.failures();
    }

    private void linkThePullRequests() {
        GiteaServer gitea = team.gitea();
        show.say("The pull requests are at " + gitea.url() + "/" + ExampleShop.REPOSITORY
                + "/pulls. The certificate is the local cluster's own, so a browser warns.");
        PostgresServer postgres = team.shop().orders(team.site().cluster()).postgres();
        List<String> passwords = Stream.concat(
                        ExampleShop.SERVICE_STACKS.stream().map(team.shop()::databasePassword),
                        Stream.of(PostgresServer.ADMIN, PostgresServer.READER).map(postgres::password))
                .toList();
        List<HttpResponse<String>> pages = gitea.admin()
                .get("/repos/" + ExampleShop.REPOSITORY + "/pulls?state=all")
                .valueStream()
                .map(pull ->
                        gitea.admin().pageWithoutLogin(pull.path("html_url").asText()))
                .toList();
        show.check(
                "all " + pages.size() + " are readable without a login, and show no password",
                !pages.isEmpty()
                        && pages.stream()
                                .allMatch(page -> page.statusCode() == 200
                                        && passwords.stream().noneMatch(page.body()::contains)));
    }

    private void openTheConsole() {
        String address = DemoConsole.start(team.site(), team.shop().guests());
        show.say("The read-only console shows the changes, the stacks and the ledger: " + address);
        HttpRequest request = HttpRequest.newBuilder(URI.create(address).resolve("/stacks"))
                .timeout(Duration.ofMinutes(1))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> page = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join();
            show.check(
                    "the console lists all stacks",
                    page.statusCode() == 200 && ExampleShop.STACKS.stream().allMatch(page.body()::contains));
        }
    }
}
