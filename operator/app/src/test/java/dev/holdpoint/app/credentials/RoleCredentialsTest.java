package dev.holdpoint.app.credentials;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.roles.RoleForges;
import dev.holdpoint.forge.github.GitHubApp;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format of the Secrets operator-git and attestor-git. No test here sends a request. */
class RoleCredentialsTest {
    private static final String SHOP = "https://git.example/shop/infra.git";
    private static final String BANK = "https://lab.example/bank/infra.git";

    @TempDir
    private Path folder;

    private final List<String> decrypted = new ArrayList<>();

    private RoleCredentials operator() {
        return RoleCredentials.ofOperator(folder, SecretDecryption.none());
    }

    private RoleCredentials attestor() {
        return RoleCredentials.ofAttestor(folder, SecretDecryption.none());
    }

    /** Its KMS reverses the text. */
    private RoleCredentials encrypted() {
        return RoleCredentials.ofAttestor(folder, new SecretDecryption(".aws-kms", (stored, place) -> {
            decrypted.add(place);
            return new StringBuilder(new String(stored, UTF_8))
                    .reverse()
                    .toString()
                    .getBytes(UTF_8);
        }));
    }

    private static ChangeRepository repository(String url) {
        return repository(url, null);
    }

    private static ChangeRepository repository(String url, String page) {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = url;
        repository.getSpec().forge = new ForgeSpec();
        repository.getSpec().forge.type = ForgeType.Gitea;
        repository.getSpec().forge.url = page;
        return repository;
    }

    private void writeTwo() throws IOException {
        write("url", SHOP, "username", "shop-bot", "password", "hunter2");
        write("bank.eu.url", BANK, "bank.eu.username", "bank-bot", "bank.eu.password", "hunter3");
    }

    @Test
    void a_stack_gets_only_the_module_credentials_that_it_names() throws IOException {
        writeTwo();
        write(
                "acme.modules-prefix",
                "https://git.example/acme\r\n",
                "acme.modules-token",
                "hunter4\n",
                "bad.modules-prefix",
                "http://git.example",
                "bad.modules-token",
                "hunter5");
        ModuleDownloads settings = new ModuleDownloads();
        assertThat(operator().modules(settings)).isEmpty();

        settings.credentials = List.of("acme");
        assertThat(operator().modules(settings))
                .containsExactly(new ModuleLogin("https://git.example/acme", ModuleLogin.USUAL_USER, "hunter4"))
                .asString()
                .doesNotContain("hunter4");
        settings.credentials = List.of("bank.eu");
        assertThatThrownBy(() -> operator().modules(settings))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("bank.eu.modules-token");
        settings.credentials = List.of("bad");
        assertThatThrownBy(() -> operator().modules(settings))
                .hasMessageContaining("bad.modules-prefix")
                .hasMessageNotContaining("hunter5");
    }

    @Test
    void each_repository_gets_the_entry_with_its_url() throws IOException {
        writeTwo();
        write("bank.eu.webhook-secret", "shared\n");
        assertThat(attestor().login(repository(SHOP))).isEqualTo(new GitLogin(SHOP, "shop-bot", "hunter2"));
        assertThat(attestor().login(repository(BANK))).isEqualTo(new GitLogin(BANK, "bank-bot", "hunter3"));
        assertThat(attestor().forgeToken(repository(BANK))).isEqualTo("hunter3");
        assertThat(attestor().webhookSecret(repository(BANK))).contains("shared");
        assertThat(attestor().webhookSecret(repository(SHOP))).isEmpty();
        assertThat(attestor().webhookSecret(repository(SHOP + "x"))).isEmpty();
    }

    @Test
    void a_broken_entry_harms_only_its_own_repository_and_borrows_nothing() throws IOException {
        writeTwo();
        Files.write(folder.resolve("junk.url"), new byte[] {(byte) 0xc3, 0x28});
        Files.delete(folder.resolve("bank.eu.password"));
        RoleCredentials credentials = attestor();
        credentials.checkAtStart();
        assertThat(credentials.login(repository(SHOP)).secret()).isEqualTo("hunter2");
        assertThatThrownBy(() -> credentials.login(repository(BANK)))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("attestor-git", "no key bank.eu.password");
        write("bank.eu.password", " \n");
        assertThatThrownBy(() -> credentials.login(repository(BANK))).hasMessageContaining("is empty");
        write("bank.eu.password", "hunter3", "copy.url", BANK);
        assertThatThrownBy(() -> credentials.login(repository(BANK)))
                .hasMessageContainingAll("bank.eu.url and copy.url", "same URL");
        assertThat(credentials.login(repository(SHOP)).secret()).isEqualTo("hunter2");
    }

    @Test
    void a_role_without_any_usable_entry_does_not_start() throws IOException {
        assertThatThrownBy(operator()::checkAtStart).isInstanceOf(Stalled.class).hasMessageContaining("NAME.url");
        writeTwo();
        assertThatThrownBy(operator()::checkAtStart)
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("reader-username");
    }

    @Test
    void a_password_in_a_stored_url_is_not_repeated() throws IOException {
        write("url", "https://me:hunter2@git.example/shop/infra.git");
        assertThatThrownBy(() -> attestor().login(repository(SHOP)))
                .hasMessageContaining("https://...@git.example/shop/infra.git")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void values_saved_on_windows_are_the_same() throws IOException {
        Files.writeString(folder.resolve("url"), SHOP + "\r\n", UTF_16);
        write("username", "\uFEFFshop-bot\r\n");
        Files.writeString(folder.resolve("password"), "hunter2\r\n", UTF_16);
        assertThat(attestor().login(repository(SHOP))).isEqualTo(new GitLogin(SHOP, "shop-bot", "hunter2"));
    }

    @Test
    void a_version_of_the_secret_counts_once_the_kubelet_has_moved_its_link() throws IOException {
        Files.createDirectory(folder.resolve("..1"));
        Files.createDirectory(folder.resolve("..2"));
        write("..1/url", SHOP, "..1/username", "bot", "..1/password", "hunter2");
        Files.createSymbolicLink(folder.resolve("..data"), Path.of("..1"));
        RoleCredentials credentials = attestor();
        write("..2/url", BANK, "..2/username", "bot", "..2/password", "hunter3");
        assertThat(credentials.login(repository(SHOP)).secret()).isEqualTo("hunter2");
        Path next = Files.createSymbolicLink(folder.resolve("..data_tmp"), Path.of("..2"));
        Files.move(next, folder.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(credentials.login(repository(BANK)).secret()).isEqualTo("hunter3");
        assertThatThrownBy(() -> credentials.login(repository(SHOP))).hasMessageContaining("another URL");
    }

    @Test
    void the_kms_is_asked_only_when_a_value_changes_and_a_plain_value_is_refused() throws IOException {
        write("bank.url", BANK, "bank.username", "bot", "bank.password.aws-kms", "2retnuh");
        RoleCredentials credentials = encrypted();
        credentials.login(repository(BANK));
        assertThat(credentials.login(repository(BANK)).secret()).isEqualTo("hunter2");
        assertThat(decrypted).hasSize(1);
        write("bank.password.aws-kms", "3retnuh");
        assertThat(credentials.login(repository(BANK)).secret()).isEqualTo("hunter3");
        write("bank.password", "hunter4");
        assertThatThrownBy(() -> credentials.login(repository(BANK)))
                .hasMessageContainingAll("bank.password.aws-kms", "make a new key")
                .hasMessageNotContaining("hunter4");
    }

    @Test
    void a_token_goes_to_another_host_only_if_the_entry_names_it() throws IOException {
        writeTwo();
        for (String root : List.of("https://web.example", "https://lab.example:8443")) {
            assertThatThrownBy(() -> attestor().forgeToken(repository(BANK, root + "/bank/infra")))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("bank.eu.forge-url to " + root);
        }
        write("bank.eu.forge-url", "https://web.example");
        assertThat(attestor().forgeToken(repository(BANK, "https://web.example/bank/infra")))
                .isEqualTo("hunter3");
        assertThat(attestor().forgeToken(repository(SHOP, "https://web.example/shop/infra")))
                .as("the keys without a name follow the signed settings, as they always did")
                .isEqualTo("hunter2");
    }

    @Test
    void a_forge_adapter_outlives_a_token_but_not_an_account() throws IOException {
        writeTwo();
        RoleForges forges = new RoleForges(attestor());
        Forge first = forges.of(repository(SHOP));
        write("password", "hunter9");
        assertThat(forges.of(repository(SHOP))).isSameAs(first);
        write("username", "other-bot");
        assertThat(forges.of(repository(SHOP))).isNotSameAs(first);
    }

    @Test
    void a_github_app_is_kept_until_its_settings_change_and_needs_no_reader() throws IOException {
        Processes.must(
                folder,
                "ssh-keygen",
                "-q",
                "-t",
                "rsa",
                "-b",
                "2048",
                "-m",
                "PEM",
                "-N",
                "",
                "-f",
                "shop.github-app-private-key");
        write("shop.url", SHOP, "shop.github-app-id", "7");
        RoleCredentials credentials = operator();
        credentials.checkAtStart();
        GitHubCredential app = credentials.gitHub(repository(SHOP));
        assertThat(app).isInstanceOf(GitHubApp.class).isSameAs(credentials.gitHub(repository(SHOP)));
        write("shop.github-app-installation-id", "12");
        assertThat(credentials.gitHub(repository(SHOP))).isNotSameAs(app);
        assertThatThrownBy(() -> credentials.forgeToken(repository(SHOP))).hasMessageContaining("is not GitHub");
        write("shop.github-app-installation-id", "twelve");
        assertThatThrownBy(() -> credentials.gitHub(repository(SHOP))).hasMessageContaining("is not a number");
    }

    /** Of all that an operator may do with Git, an apply needs to read. */
    @Test
    void applies_get_a_login_of_their_own_and_never_the_operators() throws IOException {
        write("url", "https://git.example/infra.git\n", "username", "operator\n", "password", "hunter2\n");
        assertThatThrownBy(() -> operator().reader(repository("https://git.example/infra.git")))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(
                        "operator-git", "reader-username", "reader-password", "docs/install/install-by-hand.md");

        write("reader-username", "token\n", "reader-password", "hunter2\n");
        assertThatThrownBy(() -> operator().reader(repository("https://git.example/infra.git")))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("can push")
                .message()
                .doesNotContain("hunter2");

        write("reader-password", "hunter3\n");
        assertThat(operator().reader(repository("https://git.example/infra.git")))
                .isEqualTo(new GitLogin("https://git.example/infra.git", "token", "hunter3"));
    }

    @Test
    void where_keys_are_outside_the_login_of_applies_is_too() throws IOException {
        write("url", "https://git.example/infra.git", "reader-username", "reader", "reader-password", "hunter3");
        assertThatThrownBy(() -> encrypted().reader(repository("https://git.example/infra.git")))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("reader-password.aws-kms");
    }

    /** The same rules, with keys in the place of passwords; a key with a passphrase is found when the role starts. */
    @Test
    void with_an_ssh_url_the_logins_are_keys() throws IOException {
        ChangeRepository ssh = repository("ssh://git.example/infra.git");
        write("url", "ssh://git.example/infra.git\n", "username", "git\n", "ssh-privatekey", key("operator", ""));
        assertThat(operator().login(ssh))
                .isEqualTo(new GitLogin(
                        "ssh://git.example/infra.git",
                        "git",
                        key("operator", "").strip()));
        assertThatThrownBy(() -> operator().reader(ssh))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-username", "reader-ssh-privatekey", "docs/install/install-by-hand.md");

        write("reader-username", "git\n", "reader-ssh-privatekey", key("operator", ""));
        assertThatThrownBy(() -> operator().reader(ssh))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-ssh-privatekey", "can push");

        write("reader-ssh-privatekey", key("locked", "hunter2"));
        assertThatThrownBy(() -> operator().reader(ssh))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-ssh-privatekey", "passphrase");

        write("reader-ssh-privatekey", key("reader", ""));
        assertThat(operator().reader(ssh).secret()).isEqualTo(key("reader", "").strip());
    }

    private String key(String name, String passphrase) throws IOException {
        Path file = folder.resolve("key-of-" + name);
        if (!Files.exists(file)) {
            Processes.must(folder, "ssh-keygen", "-q", "-t", "ed25519", "-N", passphrase, "-f", file.toString());
        }
        return Files.readString(file);
    }

    private void write(String... namesAndTexts) throws IOException {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            Files.writeString(folder.resolve(namesAndTexts[i]), namesAndTexts[i + 1]);
        }
    }

    @Test
    void the_forge_token_is_the_git_password_unless_there_is_a_token_and_an_ssh_key_is_never_sent() throws IOException {
        Files.writeString(folder.resolve("url"), "https://git.example/shop/infra.git\n");
        Files.writeString(folder.resolve("username"), "operator");
        Files.writeString(folder.resolve("password"), "first\r\n");
        assertThat(operator().forgeToken(repository(SHOP))).isEqualTo("first");

        Files.writeString(folder.resolve("url"), "ssh://git.example/shop/infra.git");
        assertThatThrownBy(() -> operator().forgeToken(repository("ssh://git.example/shop/infra.git", SHOP)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("add the key token");

        Files.writeString(folder.resolve("token"), "second\n");
        assertThat(operator().forgeToken(repository("ssh://git.example/shop/infra.git", SHOP)))
                .isEqualTo("second");
    }
}
