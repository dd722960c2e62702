package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.admin.SettingsCommand;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.DemoSettings;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.LocalGitServer;
import dev.holdpoint.devtools.install.LocalInstallation;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.devtools.install.RoleSecrets;
import dev.holdpoint.devtools.install.SettingsValues;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.docs.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Installs the previous release with its own chart and CLI, and upgrades it as the docs of this checkout say. */
public final class UpgradedInstallation {
    private static final String SETTINGS = "devtools/src/main/resources/demo/settings/";
    private static final String POLICY = "30-policy.yaml";
    private static final Pattern FINGERPRINT = Pattern.compile("fingerprint ([0-9a-f]{64})");
    private static final Pattern RULES = Pattern.compile("rules: \"?([0-9a-f]{64})");

    private final InstalledCluster site;
    private final PreviousRelease previous;
    private final NativeCluster cluster;
    private final Path people;
    private final Path folder;
    private final Path helm;
    private final Kubectl admin;
    private final Kubectl installer;
    private final String oldImage;
    private final String newImage;
    private final Map<String, String> placeholders;
    private String rosterPin = "";

    /** Imports both images. */
    public UpgradedInstallation(InstalledCluster site, PreviousRelease previous) {
        this.site = site;
        this.previous = previous;
        cluster = site.cluster();
        people = site.installed().people();
        folder = site.cache().folder("clusters", site.name(), "work");
        admin = new Kubectl(cluster.kubectl(), cluster.adminKubeconfig());
        installer = new Kubectl(cluster.kubectl(), cluster.kubeconfig(Release.INSTALLER));

        Progress progress = new Progress(System.err, site.cache());
        GoTools tools = new GoTools(site.root(), site.cache(), progress);
        helm = tools.binary(GoTool.HELM);
        EngineProgram engine = EngineProgram.openTofu(tools);
        oldImage = cluster.importImage(previous.image(), Images.HOLDPOINT);
        Images.Imported images = new Images(site.root(), site.cache(), progress).importTo(cluster, Optional.of(engine));
        newImage = images.holdpoint();
        placeholders = new SettingsValues(people, engine).of(cluster, LocalInstallation.gitUrl(cluster), images);
    }

    public String oldImage() {
        return oldImage;
    }

    public String newImage() {
        return newImage;
    }

    public String rosterPin() {
        return rosterPin;
    }

    public void installPrevious() {
        Path roster = signedByPrevious("10-roster.yaml", LocalGitServer.PEOPLE);
        rosterPin = found(FINGERPRINT, previous.cli("settings", "verify", "-f", roster.toString()));
        TextFile.write(folder.resolve("installed.yaml"), """
                image: %s
                pullPolicy: Never
                rosterPin: "%s"
                installers: [%s]
                statesKey: "%s"
                """.formatted(
                        oldImage, rosterPin, Release.INSTALLER.user(), StatesKey.publicHalf(people)));

        admin.applyKustomization(previous.root().resolve("manifests/installer"));
        helm("install", previous.root());
        new RoleSecrets(people, site.installed().passwords(), LocalInstallation.gitUrl(cluster), Optional.empty())
                .applyAs(admin);
        installer.applyText(previous.read("manifests/stack/stack.yaml").replace("${stack}", "shop"));
        installer.applyText(previous.read("manifests/samples/agent.yaml"));

        Path rendered = TextFile.write(folder.resolve("old.yaml"), helm("template", previous.root()));
        placeholders.put("image", DemoSettings.scalar(oldImage));
        placeholders.put(
                "rules",
                DemoSettings.scalar(found(RULES, previous.cli("settings", "release", "-f", rendered.toString()))));
        installer.apply(roster);
        for (String file : List.of("20-repository.yaml", POLICY, "40-stack.yaml", "50-guard.yaml")) {
            installer.apply(signedByPrevious(file, List.of("ada")));
        }
        awaitRollout();
    }

    /** The policy pins releases, so the new one is signed first: docs/security/release-pinning.md. */
    public void signNewRelease() {
        Path rendered = TextFile.write(
                folder.resolve("new.yaml"),
                helm(
                        "template",
                        site.root(),
                        "--set",
                        "image=" + newImage,
                        "--set",
                        "formerImages={" + oldImage + "}"));
        String release = "    - {image: \"%s\", rules: \"%s\"}\n"
                .formatted(newImage, found(RULES, settings("release", "-f", rendered.toString())));
        Path policy = TextFile.write(
                folder.resolve(POLICY),
                filled(POLICY)
                        .replace("  version: 1\n", "  version: 2\n")
                        .replace("  releases:\n", "  releases:\n" + release));
        settings("sign", "-f", policy.toString(), "--key", people.resolve("ada").toString());
        installer.apply(policy);
    }

    /** Types the commands of docs/install/change-the-installation.md. */
    public void upgrade() {
        admin.applyKustomization(site.root().resolve("manifests/installer"));
        Terminal terminal = Terminal.in(folder, cluster.kubectl(), helm);
        terminal.type(admin.kubeconfig(), "cp -R '%1$s/charts' '%1$s/manifests' .".formatted(site.root()));
        terminal.type(
                installer.kubeconfig(),
                DocPage.of(site.root(), "docs/install/change-the-installation.md")
                        .block("helm upgrade")
                        .replace("NEW@sha256:…", newImage)
                        .replace("OLD@sha256:…", oldImage));
        awaitRollout();
    }

    private void awaitRollout() {
        Command.of(cluster.kubectl().toString(), "rollout", "status", "deployment", "-n", "holdpoint-system")
                .with("KUBECONFIG", admin.kubeconfig().toString())
                .within(Duration.ofMinutes(8))
                .run();
    }

    private String helm(String verb, Path tree, String... more) {
        List<String> words = new ArrayList<>(List.of(
                helm.toString(),
                verb,
                "holdpoint",
                tree.resolve("charts/holdpoint").toString(),
                "--namespace=holdpoint-release",
                "--values=installed.yaml"));
        words.addAll(List.of(more));
        return Command.of(words)
                .in(folder)
                .with("HELM_DRIVER", "configmap")
                .with("KUBECONFIG", installer.kubeconfig().toString())
                .within(Duration.ofMinutes(5))
                .run();
    }

    private Path signedByPrevious(String name, List<String> signers) {
        Path file = TextFile.write(folder.resolve(name), filled(name));
        signers.forEach(who -> previous.cli(
                "settings",
                "sign",
                "-f",
                file.toString(),
                "--key",
                people.resolve(who).toString()));
        return file;
    }

    private String filled(String name) {
        String text = previous.read(SETTINGS + name);
        for (Map.Entry<String, String> value : placeholders.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        return text;
    }

    /** Runs {@code holdpoint settings} of this checkout. */
    private static String settings(String... words) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int exit =
                new CommandLine(new SettingsCommand()).setOut(out).setErr(out).execute(words);
        assertThat(exit).as(said.toString()).isZero();
        return said.toString();
    }

    private static String found(Pattern pattern, String output) {
        Matcher match = pattern.matcher(output);
        assertThat(match.find()).as("%s in %s", pattern, output).isTrue();
        return match.group(1);
    }
}
