package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.demo.DemoClone;
import dev.holdpoint.e2e.demo.DemoPerson;
import dev.holdpoint.e2e.demo.DemoSite;
import dev.holdpoint.e2e.forge.GiteaServer;
import dev.holdpoint.e2e.forge.GiteaUser;
import dev.holdpoint.e2e.install.ExampleShop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An agent's edit of the example's shared module, in real pods and under the admission policies. */
final class SeveralStacksOnClusterTest {
    private static final String CHANGE = "more-memory";
    private static final String MODULE = "modules/service/main.tf";
    private static final String REPOSITORY = "/repos/" + ExampleShop.REPOSITORY;

    @Test
    void one_review_applies_both_stacks_and_merges_once() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Path root = Path.of(System.getProperty("holdpoint.root", "."));
        InstalledCluster.trouble()
                .or(() -> new GoTools(root, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));

        try (TestInstallation place = TestInstallation.on(InstalledCluster.withExample())) {
            GiteaServer gitea = new ExampleShop(root, cache, place.installed().name(), progress).gitea(place.cluster());
            GiteaUser ben = gitea.user("ben");
            String baseline =
                    ben.get(REPOSITORY + "/branches/main").at("/commit/id").asText();
            TestInstallation.until(() -> "the ledger has both stacks", () -> recorded(gitea, baseline) == 2);

            String edited = Files.readString(root.resolve("examples/shop").resolve(MODULE))
                    .replace("512", "1024");
            InfrastructureChange change = Asks.create(CHANGE, MODULE, edited, 20);
            change.getSpec().stacks = List.of("prod");
            change.getSpec().source.files.getFirst().operation = EditOperation.Replace;
            place.ask(change);
            Supplier<String> described =
                    () -> place.admin().getKubernetesSerialization().asYaml(place.status(CHANGE));

            TestInstallation.until(
                    described,
                    () -> place.status(CHANGE).members != null
                            && place.status(CHANGE).members.stream()
                                    .allMatch(member -> member.phase == Phase.AwaitingApproval));
            assertThat(place.status(CHANGE).members)
                    .extracting(member -> member.stack)
                    .containsExactly("prod", "staging");
            String pull = REPOSITORY + "/pulls/" + place.status(CHANGE).pullRequest.number;
            TestInstallation.until(
                    described,
                    () -> ben.get(pull)
                            .path("requested_reviewers")
                            .findValuesAsText("login")
                            .contains("ben"));
            // A stack's first plan is tier high, which takes a signed tag as well.
            signAsAda(
                    place,
                    gitea,
                    String.join(
                            "\n",
                            ben.get(pull.replace("/pulls/", "/issues/") + "/comments")
                                    .findValuesAsText("body")));
            ben.review(pull, "APPROVED", ben.get(pull).at("/head/sha").asText(), "");

            TestInstallation.until(
                    described,
                    () -> ben.get(pull).path("merged").asBoolean() && place.status(CHANGE).phase == Phase.Superseded);
            assertThat(place.status(CHANGE).members).hasSize(2).allMatch(member -> member.phase == Phase.Applied);
            assertThat(place.status(CHANGE).conditions)
                    .anyMatch(condition -> condition.getType().equals("Ready")
                            && condition.getStatus().equals("True"));
            assertThat(Base64.getDecoder()
                            .decode(ben.get(REPOSITORY + "/contents/" + MODULE)
                                    .path("content")
                                    .asText()))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(edited);
        }
    }

    /** How many files of the ledger name this baseline. */
    private static long recorded(GiteaServer gitea, String baseline) {
        return Command.of("git", "grep", "-l", baseline, "holdpoint-ledger")
                .in(gitea.repositoryFolder("shop", "infra"))
                .attempt()
                .output()
                .lines()
                .filter(line -> line.startsWith("holdpoint-ledger:"))
                .count();
    }

    /** Runs the command that the comment shows. */
    private static void signAsAda(TestInstallation place, GiteaServer gitea, String comment) throws IOException {
        Matcher shown = Pattern.compile("holdpoint (approve \\S+ \\S+ --plan [0-9a-f]+)")
                .matcher(comment);
        assertThat(shown.find()).as(comment).isTrue();
        DemoSite site = DemoTest.site(place.installed());
        Path authority = place.cluster().authority().certificateFile();
        DemoClone clone = DemoClone.of(
                "https://ada:" + gitea.token("ada") + "@" + gitea.host() + "/" + ExampleShop.REPOSITORY + ".git",
                authority,
                site.folder().resolve("clone-ada"),
                DemoPerson.in(site.people(), "ada"));
        List<String> words = new ArrayList<>(List.of(site.holdpoint().toString()));
        words.addAll(List.of(shown.group(1).split(" ")));
        Command.of(words)
                .in(clone.folder())
                .with("GIT_SSL_CAINFO", authority.toString())
                .run();
    }
}
