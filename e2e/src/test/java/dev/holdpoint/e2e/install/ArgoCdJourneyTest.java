package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.cloud.tools.jib.api.Jib;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.image.LocalImage;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Argo CD installs and upgrades Holdpoint, with the commands and the Application of docs/install/argo-cd-and-flux.md. */
class ArgoCdJourneyTest extends OnSoloInstallation {
    private final DocPage page = DocPage.of(ROOT, "docs/install/argo-cd-and-flux.md");
    private ArgoCd argo;

    @Test
    void the_application_stays_synced_through_a_settings_pull_request_and_an_upgrade(@TempDir Path folder)
            throws IOException {
        onEmptyCluster(resource("api", "v1"), cluster -> {
            argo = new ArgoCd(site, folder.resolve("argocd"));
            install();

            String sync = argo.lastSync();
            addToTheStack("drift: {interval: 6h}");
            argo.assertSynced();
            assertThat(argo.lastSync()).as("the start of the last sync").isEqualTo(sync);

            upgrade(nextImage(folder.resolve("next.tar")));
            awaitMerge(proposeAndApprove(resource("api", "v2")));
            argo.assertSynced();
            assertThat(admin.run(
                                    "get",
                                    "infrastructurestack",
                                    "live-dev",
                                    "-o",
                                    "jsonpath={.status.inForce} {.spec.drift.interval}")
                            .strip())
                    .isEqualTo("2 6h");
            assertThat(ada.type("holdpoint doctor")).contains("Nothing is broken");
            verifyLedger();
        });
    }

    private void install() throws IOException {
        ada.link(admin.program());
        String user = ada.type("kubectl auth whoami -o 'jsonpath={.status.userInfo.username}'")
                .strip();
        // The dashboard is the chart's only object in the namespace of the Helm release.
        init("--set 'installers={" + user + "," + ArgoCd.USER
                + "}' --set replicas=1 --set metrics.dashboard.enabled=true");
        ada.type("git init -q -b main ~/clusters");
        String notes = render();
        String commit = commit();
        admin.applyText(page.block("kind: Application")
                .replace(
                        "https://git.example.com/platform/clusters.git",
                        "file://" + ada.home().resolve("clusters")));
        argo.awaitSync(commit);

        ada.type(found("Create them once: (.*)", notes));
        ada.type(manual("--only-settings"));
        argo.awaitHealthy();
        ada.type(manual("kubectl wait"));
        ada.type(manual("settings move"));
    }

    private void upgrade(String image) throws IOException {
        Path values = ada.home().resolve("holdpoint/values.yaml");
        Files.writeString(
                values,
                Files.readString(values).replace(site.image(), image) + "formerImages: [\"" + site.image() + "\"]\n");
        render();
        argo.awaitSync(commit());
        argo.awaitHealthy();
        await(
                "only the new image runs",
                () -> Stream.of(admin.run(
                                        "get",
                                        "pods",
                                        "-n",
                                        "holdpoint-system",
                                        "-o",
                                        "jsonpath={..containers[*].image}")
                                .strip()
                                .split(" "))
                        .allMatch(image::equals));
    }

    /** This build under another digest, which changes every admission policy that names the image. */
    private String nextImage(Path tar) {
        Cache cache = Cache.ofThisMachine();
        Path present = new Images(ROOT, cache, new Progress(System.err, cache)).holdpoint();
        LocalImage.write(
                Optional.of(present),
                Jib.fromScratch().addLabel("org.opencontainers.image.version", "next"),
                "localhost/next",
                tar);
        return site.cluster().importImage(tar, "localhost/next");
    }

    /** Returns the notes on standard error. */
    private String render() throws IOException {
        return ada.type("cd " + Files.createDirectories(ada.home().resolve("clusters/holdpoint")) + " && "
                + manual("--without-settings"));
    }

    private String commit() {
        return ada.type("cd ~/clusters && git add -A && git commit -qm Holdpoint && git rev-parse HEAD")
                .strip();
    }

    /** The manual's command with these words. */
    private String manual(String words) {
        return page.commands("--without-settings").stream()
                .filter(line -> line.contains(words))
                .findFirst()
                .orElseThrow()
                .replace("DIR", "~/holdpoint");
    }
}
