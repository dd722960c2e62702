package dev.holdpoint.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.cli.admin.SettingsCommand;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.KubeSettings;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * {@code docs/install/install-by-hand.md} from its first signature to its last command, by three people and an installer, on an API server
 * where nothing was before; then {@code docs/security/release-pinning.md} and the lifting of a guard, which go on from there.
 */
class InstallPageTest {
    private static final List<String> PEOPLE = List.of("ada", "ben", "cleo");
    private static final String FIRST = "holdpoint@sha256:" + "1".repeat(64);
    private static final String NEXT = "holdpoint@sha256:" + "2".repeat(64);
    private static final Pattern FINGERPRINT = Pattern.compile("fingerprint ([0-9a-f]{64})");

    @TempDir
    private Path folder;

    private BareCluster bare;
    private DocPage page;
    private Terminal terminal;
    private Path admin;
    private Path installer;

    @BeforeEach
    void start() {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        bare = BareCluster.start();
        Path helm = new GoTools(bare.root(), bare.cache(), new Progress(System.err, bare.cache())).binary(GoTool.HELM);
        page = DocPage.of(bare.root(), "docs/install/install-by-hand.md");
        terminal = Terminal.in(folder, bare.cluster().kubectl(), helm);
        admin = bare.cluster().adminKubeconfig();
        installer = bare.cluster().kubeconfig(Release.INSTALLER);
        // What the commands write must not lie in this repository.
        terminal.type(admin, "cp -R '" + bare.root() + "/charts' '" + bare.root() + "/manifests' .");
    }

    @AfterEach
    void stop() {
        if (bare != null) {
            bare.close();
        }
    }

    @Test
    void whoever_types_what_the_pages_say_has_settings_in_force_and_can_upgrade() {
        Sha256 pin = firstRoster();
        terminal.type(admin, page.inSentence("kubectl apply -k"));
        terminal.type(
                installer,
                page.block("helm install")
                        .replace("NAME@sha256:…", FIRST)
                        .replace("FINGERPRINT", pin.hex())
                        .replace("{USER}", "{" + Release.INSTALLER.user() + "}"));
        terminal.type(admin, page.block("$role-signing"));

        terminal.type(installer, page.inSentence("kubectl apply --server-side"));
        settings();
        inForce(pin);

        anAgentAsks();
        keysOfStates();
        upgrade();
        peopleSignForIt();
        peopleLiftAGuard();
        SettingsInForce now = inForce(pin);
        assertThat(now.policySpecs())
                .singleElement()
                .satisfies(policy -> assertThat(policy.releases).hasSize(1));
        assertThat(now.guards())
                .singleElement()
                .satisfies(guard -> assertThat(guard.getSpec().lifts).hasSize(1));
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    private DemoPerson person(String name) {
        return DemoPerson.in(folder, name);
    }

    /** The whole line of the file that ends in .pub, as the pages say. */
    private String key(String name) {
        person(name);
        return TextFile.readIfThere(file(name + ".pub")).orElseThrow().strip();
    }

    /** Returns the fingerprint that the installation pins. */
    private Sha256 firstRoster() {
        TextFile.write(
                file("roster.yaml"),
                SampleSettings.filled(
                        bare.root(),
                        "10-roster.yaml",
                        PEOPLE.stream().map(this::key).toList()));
        List<String> said = page.commands("-f roster.yaml");
        PEOPLE.forEach(who -> holdpoint(said.getFirst(), who));
        Matcher printed = FINGERPRINT.matcher(holdpoint(said.getLast(), "ada"));
        assertThat(printed.find()).isTrue();
        return Sha256.parse(printed.group(1));
    }

    /** In this process: as one of its own, each would cost a second. */
    private String holdpoint(String typed, String who) {
        String[] words = typed.replaceFirst("\\s+#.*", "")
                .replaceFirst("~/\\.ssh/\\S+", person(who).key().toString())
                .replaceFirst("(?<= -f )(?=\\S)", folder + "/")
                .split("\\s+");
        assertThat(words).startsWith("holdpoint", "settings");
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int exit = new CommandLine(new SettingsCommand())
                .setOut(out)
                .setErr(out)
                .execute(Arrays.copyOfRange(words, 2, words.length));
        assertThat(exit).as("%s%n%s", typed, said).isZero();
        return said.toString();
    }

    /** Two people sign each file, and the installer applies them in the order of their numbers. */
    private void settings() {
        for (String name : SampleSettings.FILES.subList(1, SampleSettings.FILES.size())) {
            // The roles' keys are made by the commands of the page.
            List<String> keys = name.startsWith("20") ? List.of(key("operator"), key("attestor")) : List.of();
            TextFile.write(file(name), SampleSettings.filled(bare.root(), name, keys));
            signedAndApplied(name);
        }
    }

    /** As the operator finds them: in force, and with all that a run needs of them. */
    private SettingsInForce inForce(Sha256 pin) {
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(installer.toFile()))
                .build()) {
            SettingsVerifier settingsVerifier =
                    new SettingsVerifier(new KubeSettings(client), new CanonicalSettings(), pin);
            return switch (settingsVerifier.settings("shop", (kind, name) -> Optional.empty())) {
                case SettingsVerifier.Finding.InForce<SettingsInForce>(var found) -> {
                    assertThat(StackLock.of("shop", found.stack().getSpec()).entries())
                            .isEmpty();
                    assertThat(StackLock.downloaded(found.stack().getSpec(), "hashicorp/aws"))
                            .isPresent();
                    for (RunKind kind : List.of(RunKind.PLAN, RunKind.APPLY)) {
                        assertThat(CloudEnvironment.of(
                                        "shop", kind, found.stack().getSpec()))
                                .containsKey("AWS_ROLE_ARN");
                        assertThat(CloudEnvironment.audience(
                                        "shop", kind, found.stack().getSpec()))
                                .contains("sts.amazonaws.com");
                    }
                    yield found;
                }
                case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> throw new AssertionError(why);
            };
        }
    }

    /** What the README shows, with a token that the installer gives out. */
    private void anAgentAsks() {
        terminal.type(installer, """
                kubectl apply -f manifests/samples/agent.yaml
                cp "$KUBECONFIG" agent
                token=$(kubectl create token claude -n holdpoint-agents)
                kubectl --kubeconfig=agent config set-credentials claude --token="$token"
                kubectl --kubeconfig=agent config set-context --current --user=claude
                """);
        TextFile.write(file("change.yaml"), DocPage.of(bare.root(), "README.md").block("kind: InfrastructureChange"));
        assertThat(terminal.type(file("agent"), "kubectl create -f change.yaml"))
                .contains("created");
    }

    /** docs/security/keys.md: what the first key closed opens when there is a second one. */
    private void keysOfStates() {
        DocPage keys = DocPage.of(bare.root(), "docs/security/keys.md");
        String first = publicHalf(terminal.type(admin, keys.block("> states\n")));
        byte[] closed = HybridCipher.of(states(), first).encrypt(new byte[] {1}, "state");
        String second = publicHalf(terminal.type(admin, keys.block(">> states")));
        assertThat(second).isNotEqualTo(first);
        Cipher both = HybridCipher.of(states(), second);
        assertThat(both.decrypt(closed, "state")).containsExactly(1);
        assertThat(both.decrypt(both.encrypt(new byte[] {2}, "state"), "state")).containsExactly(2);
    }

    private String states() {
        return TextFile.readIfThere(file("states")).orElseThrow();
    }

    private static String publicHalf(String printed) {
        Matcher line = Pattern.compile("(?m)^[A-Za-z0-9+/]{43}=$").matcher(printed);
        assertThat(line.find()).as(printed).isTrue();
        return line.group();
    }

    /** What runs now may still end: the rules know both images. */
    private void upgrade() {
        terminal.type(
                installer,
                DocPage.of(bare.root(), "docs/install/change-the-installation.md")
                        .block("helm upgrade")
                        .replace("NEW@sha256:…", NEXT)
                        .replace("OLD@sha256:…", FIRST));
        assertThat(terminal.type(installer, "kubectl get deployment operator -n holdpoint-system -o yaml"))
                .contains(NEXT)
                .doesNotContain(FIRST);
        assertThat(terminal.type(installer, "kubectl get validatingadmissionpolicies -o yaml"))
                .contains(NEXT, FIRST);
    }

    /** {@code values.yaml} is what the upgrade was made with. */
    private void peopleSignForIt() {
        DocPage releases = DocPage.of(bare.root(), "docs/security/release-pinning.md");
        String shown = releases.block("helm template");
        terminal.type(installer, shown.lines().findFirst().orElseThrow());
        String printed = holdpoint(releases.commands("helm template").getFirst(), "ada");
        assertThat(names(printed))
                .as("what the command prints, by its names")
                .isEqualTo(names(shown.substring(shown.indexOf("releases:"))));
        TextFile.write(
                file("policy.yaml"),
                SampleSettings.filled(bare.root(), "30-policy.yaml", List.of())
                        .replace("  version: 1\n", "  version: 2\n" + printed.indent(2)));
        signedAndApplied("policy.yaml");
    }

    /** What stands before the first colon of each line. */
    private static List<String> names(String lines) {
        return lines.lines().map(line -> line.replaceFirst(":.*", "")).toList();
    }

    private void peopleLiftAGuard() {
        DocPage people = DocPage.of(bare.root(), "docs/operate/two-person-operations.md");
        String lifts = people.block("  lifts:").replaceFirst("(?s).*(?=  lifts:)", "");
        TextFile.write(
                file("guard.yaml"),
                SampleSettings.filled(bare.root(), "50-guard.yaml", List.of())
                        .replace("  version: 1\n", "  version: 2\n" + lifts));
        signedAndApplied("guard.yaml");
    }

    /** An installation by hand treats every settings file as it does the roster. */
    private void signedAndApplied(String name) {
        String sign = page.commands("-f roster.yaml").getFirst();
        for (String who : List.of("ada", "ben")) {
            holdpoint(sign.replace("roster.yaml", name), who);
        }
        terminal.type(installer, page.inSentence("kubectl apply --server-side").replace("roster.yaml", name));
    }
}
