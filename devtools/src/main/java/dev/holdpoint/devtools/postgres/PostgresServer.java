package dev.holdpoint.devtools.postgres;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A PostgreSQL from conda-forge on a cluster's node address. All its data is in one folder. */
public final class PostgresServer {

    /** The superuser. */
    public static final String ADMIN = "database_admin";

    /** A login without privileges, which can still read the catalog. */
    public static final String READER = "catalog_reader";

    private static final String DAEMON = "postgres";

    private final PostgresPackage postgres;
    private final Path programs;
    private final Path folder;
    private final String address;
    private final int port;

    public PostgresServer(PostgresPackage postgres, Path folder, String address, int port) {
        this.postgres = postgres;
        this.programs = postgres.install();
        this.folder = folder;
        this.address = address;
        this.port = port;
    }

    /** Starts it, unless it runs already, and returns when it answers. */
    public void start(Daemons daemons) {
        if (daemons.alive(DAEMON).isPresent()) {
            return;
        }
        PostgresUser user = PostgresUser.of(postgres, folder, daemons);
        Path data = user.folder().resolve("data");
        boolean fresh = !Files.exists(data);
        if (fresh) {
            create(user, data);
        }
        daemons.start(
                DAEMON,
                user.words(
                        "postgres",
                        "-D",
                        data.toString(),
                        "-h",
                        address,
                        "-p",
                        Integer.toString(port),
                        "-k",
                        "",
                        "-F",
                        // Shared memory would outlive a killed server.
                        "--dynamic_shared_memory_type=mmap"),
                Map.of());
        Wait.until(
                "PostgreSQL answers",
                Duration.ofMinutes(1),
                () -> answers() || daemons.alive(DAEMON).isEmpty());
        if (!answers()) {
            throw new ClusterTrouble(
                    "PostgreSQL did not start on port " + port, "Its log is " + daemons.log(DAEMON) + ".");
        }
        if (fresh) {
            psql(ADMIN, "postgres", "create role " + READER + " login").run();
            setPassword(READER);
        }
    }

    private void create(PostgresUser user, Path data) {
        Path password = TextFile.write(user.folder().resolve("first-password"), password(ADMIN));
        Command.of(user.words(
                        "initdb",
                        "--pgdata=" + data,
                        "--username=" + ADMIN,
                        "--pwfile=" + password,
                        "--auth=scram-sha-256",
                        "--encoding=UTF8",
                        "--locale=C",
                        "--no-sync"))
                .run();
        TextFile.write(data.resolve("pg_hba.conf"), "host all all all scram-sha-256\n");
    }

    private boolean answers() {
        return psql(ADMIN, "postgres", "select").attempt().ok();
    }

    public String address() {
        return address;
    }

    public int port() {
        return port;
    }

    /** A login's password, made when it is first asked for. */
    public synchronized String password(String login) {
        Path file = folder.resolve("passwords").resolve(login);
        return TextFile.readIfThere(file).orElseGet(() -> {
            String password = UUID.randomUUID().toString();
            TextFile.secret(file, password);
            return password;
        });
    }

    /** Gives an existing role its {@link #password}. */
    public void setPassword(String login) {
        psql(ADMIN, "postgres", "alter role %s password '%s'".formatted(login, password(login)))
                .run();
    }

    /** Prints the rows without headings. */
    public Command psql(String login, String database, String statement) {
        return client(login, "psql", "--no-psqlrc", "-At", "-d", database, "-c", statement);
    }

    /** A client program, such as {@code pg_dump}, connected as this login. */
    public Command client(String login, String program, String... arguments) {
        return Command.of(Stream.concat(Stream.of(programs.resolve(program).toString()), Stream.of(arguments))
                        .toList())
                .with("PGHOST", address)
                .with("PGPORT", Integer.toString(port))
                .with("PGUSER", login)
                .with("PGPASSWORD", password(login));
    }

    /** The manifests of the Secrets {@code STACK-plan} and {@code STACK-apply}, with the keys {@code user} and {@code password}. */
    public String secrets(String stack) {
        return secret(stack + "-plan", READER) + secret(stack + "-apply", ADMIN);
    }

    private String secret(String name, String login) {
        return """
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, namespace: holdpoint-secrets}
                stringData: {user: %s, password: "%s"}
                """.formatted(name, login, password(login));
    }
}
