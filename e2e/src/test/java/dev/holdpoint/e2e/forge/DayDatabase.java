package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.postgres.PostgresPackage;
import dev.holdpoint.devtools.postgres.PostgresServer;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.ports.PackageHash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A real PostgreSQL with its provider. Unlike a {@code terraform_data}, its role can be changed by hand. */
final class DayDatabase {
    static final String ADDRESS = "postgresql_role.shop";
    static final String ATTRIBUTE = "connection_limit";
    private static final CondaProvider PROVIDER = CondaProvider.POSTGRESQL;

    final Path mirror;
    private final Daemons daemons;
    private final PostgresServer server;
    private final String h1;

    /** Starts the server on loopback. */
    DayDatabase(Path folder) throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.out, cache);
        Path program = PROVIDER.install(cache, progress);
        h1 = PackageHash.of(program);
        mirror = folder.resolve("mirror");
        Path versions = Files.createDirectories(mirror.resolve("registry.opentofu.org/" + PROVIDER.source()));
        Files.createSymbolicLink(versions.resolve(PROVIDER.version()), program.getParent());
        daemons = new Daemons(folder.resolve("daemons"));
        server = new PostgresServer(
                new PostgresPackage(cache, progress), folder.resolve("postgres"), "127.0.0.1", freePort());
        server.start(daemons);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** A role whose connection limit is left at its default. */
    static String configuration(String role) {
        return """
                terraform {
                  required_providers {
                    postgresql = { source = "%s" }
                  }
                }
                provider "postgresql" {
                  sslmode   = "disable"
                  superuser = false
                }
                resource "postgresql_role" "shop" {
                  name = "%s"
                }
                """.formatted(PROVIDER.source(), role);
    }

    /** Lets a stack use the provider. */
    void allowProvider(StackSpec stack) {
        ProviderSpec provider = new ProviderSpec();
        provider.source = PROVIDER.source();
        provider.version = PROVIDER.version();
        provider.h1 = h1;
        stack.providers = List.of(provider);
    }

    Map<String, String> login() {
        return Map.of(
                "PGHOST",
                server.address(),
                "PGPORT",
                "" + server.port(),
                "PGUSER",
                PostgresServer.ADMIN,
                "PGPASSWORD",
                server.password(PostgresServer.ADMIN));
    }

    String limit(String role) {
        return sql("select rolconnlimit from pg_roles where rolname = '" + role + "'");
    }

    void setLimit(String role, int limit) {
        sql("alter role " + role + " connection limit " + limit);
    }

    private String sql(String statement) {
        return server.psql(PostgresServer.ADMIN, "postgres", statement).run().strip();
    }

    void stop() {
        daemons.stop("postgres", Duration.ofSeconds(5));
    }
}
