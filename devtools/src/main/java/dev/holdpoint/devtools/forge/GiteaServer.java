package dev.holdpoint.devtools.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.git.Trust;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** A Gitea process with SQLite and TLS, all of it in one folder. Public repositories are readable without a login. */
public final class GiteaServer {
    private static final String DAEMON = "gitea";
    private static final String ADMIN = "site-admin";
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path folder;
    private final Authority authority;
    private final String address;
    private final int port;
    private final HttpClient http;
    private boolean sshKeys;

    /** @param folder for its data; a server that ran there before keeps its accounts and repositories */
    public GiteaServer(Path folder, Authority authority, String address, int port) {
        this.folder = folder;
        this.authority = authority;
        this.address = address;
        this.port = port;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(Trust.context(caBundle()))
                .build();
    }

    /** Lets accounts store SSH keys, and signs the merges of signed commits. No SSH server starts, and no authorized_keys file is written. */
    public GiteaServer withSshKeys() {
        sshKeys = true;
        return this;
    }

    /** Host and port, as a roster names the forge. */
    public String host() {
        return address + ":" + port;
    }

    public String url() {
        return "https://" + host();
    }

    public String caBundle() {
        return TextFile.readIfThere(authority.certificateFile()).orElseThrow();
    }

    /** The bare repository on the server's disk. */
    public Path repositoryFolder(String owner, String name) {
        return folder.resolve("repositories").resolve(owner).resolve(name + ".git");
    }

    /** Starts it, unless it runs already, and returns when it answers. */
    public void start(Path program, Daemons daemons) {
        if (daemons.alive(DAEMON).isEmpty()) {
            String settings = TextFile.write(folder.resolve("app.ini"), settings() + (sshKeys ? signing() : ""))
                    .toString();
            if (!Files.exists(tokenFile(ADMIN))) {
                Command.of(program.toString(), "-c", settings, "migrate").run();
                String created = Command.of(
                                program.toString(),
                                "-c",
                                settings,
                                "admin",
                                "user",
                                "create",
                                "--admin",
                                "--username",
                                ADMIN,
                                "--email",
                                ADMIN + "@shop.example",
                                "--password",
                                password(ADMIN),
                                "--must-change-password=false",
                                "--access-token")
                        .run()
                        .strip();
                TextFile.write(tokenFile(ADMIN), created.substring(created.lastIndexOf(' ') + 1));
            }
            daemons.start(DAEMON, List.of(program.toString(), "-c", settings, "web"), Map.of());
        }
        GiteaUser admin = admin();
        Wait.until(
                "Gitea answers",
                READY_WITHIN,
                () -> admin.isAnswered() || daemons.alive(DAEMON).isEmpty());
        if (!admin.isAnswered()) {
            throw new ClusterTrouble("Gitea did not start on " + host(), "Its log is " + daemons.log(DAEMON) + ".");
        }
    }

    public void stop(Daemons daemons) {
        daemons.stop(DAEMON, Duration.ZERO);
    }

    /** The site administrator. */
    public GiteaUser admin() {
        return user(ADMIN);
    }

    /** An ordinary account, created when it is first asked for.  */
    public synchronized GiteaUser user(String name) {
        if (!Files.exists(tokenFile(name))) {
            admin().post(
                            "/admin/users",
                            Map.of(
                                    "username",
                                    name,
                                    "email",
                                    name + "@shop.example",
                                    "password",
                                    password(name),
                                    "must_change_password",
                                    false));
            String basic =
                    Base64.getEncoder().encodeToString((name + ":" + password(name)).getBytes(StandardCharsets.UTF_8));
            JsonNode token = new GiteaUser(http, url(), name, "Basic " + basic)
                    .post("/users/" + name + "/tokens", Map.of("name", "holdpoint", "scopes", scopes(name)));
            TextFile.write(tokenFile(name), token.path("sha1").asText());
        }
        return new GiteaUser(http, url(), name, "token " + token(name));
    }

    /** The least that docs/install/forges.md names for each role; people get the operator's. */
    private static List<String> scopes(String name) {
        return switch (name) {
            case "reader" -> List.of("read:repository");
            case "attestor" -> List.of("write:repository", "read:issue", "read:user");
            default -> List.of("write:repository", "write:issue", "read:user");
        };
    }

    /** The file with the token of an account that {@link #user} has created. */
    public Path tokenFile(String name) {
        return tokens().resolve(name);
    }

    /** The folder with one token file for each account. */
    public Path tokens() {
        return folder.resolve("tokens");
    }

    public String token(String name) {
        return TextFile.readIfThere(tokenFile(name)).orElseThrow().strip();
    }

    /** The password with which this account logs in to the web pages. */
    public String password(String name) {
        Path file = folder.resolve("passwords").resolve(name);
        return TextFile.readIfThere(file).orElseGet(() -> {
            byte[] random = new byte[12];
            RANDOM.nextBytes(random);
            String password = HexFormat.of().formatHex(random);
            TextFile.write(file, password);
            return password;
        });
    }

    /** Creates a public repository of an organisation, which these accounts may write to, set up as docs/install/forges.md says. */
    public void createRepository(String owner, String name, List<String> writers) {
        GiteaUser admin = admin();
        if (admin.attempt("GET", "/orgs/" + owner, null).statusCode() != 200) {
            admin.post("/orgs", Map.of("username", owner));
        }
        String repository = "/repos/" + owner + "/" + name;
        admin.post("/orgs/" + owner + "/repos", Map.of("name", name, "default_branch", "main"));
        admin.send(
                "PATCH",
                repository,
                Map.of("has_pull_requests", true, "allow_manual_merge", true, "autodetect_manual_merge", true));
        for (String writer : writers) {
            admin.send("PUT", repository + "/collaborators/" + user(writer).name(), Map.of("permission", "write"));
        }
    }

    private String signing() {
        Path key = folder.resolve("signing");
        if (!Files.exists(key)) {
            // Creates the folder; ssh-keygen replaces the file.
            TextFile.write(folder.resolve("signing.pub"), "");
            Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
                    .run();
        }
        return """
                [repository.signing]
                SIGNING_FORMAT = ssh
                SIGNING_KEY = %s.pub
                SIGNING_NAME = Gitea
                SIGNING_EMAIL = gitea@shop.example
                MERGES = commitssigned
                """.formatted(key);
    }

    private String settings() {
        Authority.KeyAndCertificate tls = authority.server("gitea", List.of(address, "localhost"));
        return """
                APP_NAME = Gitea
                RUN_USER = %1$s
                I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
                WORK_PATH = %2$s
                [server]
                PROTOCOL = https
                HTTP_ADDR = %3$s
                HTTP_PORT = %4$d
                ROOT_URL = https://%3$s:%4$d/
                LOCAL_ROOT_URL = https://%3$s:%4$d/
                CERT_FILE = %5$s
                KEY_FILE = %6$s
                DISABLE_SSH = %7$b
                SSH_ROOT_PATH = %2$s/ssh
                SSH_CREATE_AUTHORIZED_KEYS_FILE = false
                OFFLINE_MODE = true
                [database]
                DB_TYPE = sqlite3
                PATH = %2$s/gitea.db
                SQLITE_JOURNAL_MODE = WAL
                SQLITE_TIMEOUT = 20000
                [repository]
                ROOT = %2$s/repositories
                [security]
                INSTALL_LOCK = true
                [service]
                DISABLE_REGISTRATION = true
                [indexer]
                ISSUE_INDEXER_TYPE = db
                [queue]
                TYPE = channel
                ; The default type. The in-memory queue can stop checking a pull request for good.
                [queue.pr_patch_checker]
                TYPE = level
                [webhook]
                ALLOWED_HOST_LIST = loopback, private
                [actions]
                ENABLED = false
                [cron.update_checker]
                ENABLED = false
                """.formatted(
                        System.getProperty("user.name"), folder, address, port, tls.certificate(), tls.key(), !sshKeys);
    }
}
