package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.postgres.PostgresPackage;
import dev.holdpoint.devtools.postgres.PostgresServer;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.journey.OnSharedInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Pods apply with real providers to real servers. Plans get a login that only reads, and the guards are those of {@code stack add}. */
class RealServersTest extends OnSharedInstallation {

    private static final Path MODULES = ROOT.resolve("e2e/src/test/resources/providers");
    private static final String DATABASE = "postgresql_database.invoices";
    private static final String CONTENT = "select count(*), md5(string_agg(customer, ',' order by id)) from invoices";

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);

    @Test
    void a_guarded_database_is_replaced_after_a_lift_with_a_tested_dump_and_restored() throws IOException {
        PostgresServer server = postgresStack();
        apply(propose("Create the database"), "1 to add");
        server.psql(
                        PostgresServer.ADMIN,
                        folder,
                        "create table invoices as select id, md5(id::text) as customer from generate_series(1, 10000) id")
                .run();
        String content = server.psql(PostgresServer.ADMIN, folder, CONTENT).run();
        assertThat(content).startsWith("10000|");
        ageTheKeys();

        branch(folder + "-collation");
        edit(file, "\"C\"", "\"C.UTF-8\"");
        String pull = open("Sort as Unicode");
        assertThat(awaitComment(pull, "**Refused**", "guarded", DATABASE)).doesNotContain("holdpoint approve");

        Path dump = ada.home().resolve(folder + ".dump");
        Instant taken = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        server.client(PostgresServer.ADMIN, "pg_dump", "-Fc", "-f", dump.toString(), folder)
                .run();
        server.client(PostgresServer.ADMIN, "createdb", folder + "_trial").run();
        assertThat(restore(server, dump, folder + "_trial")).isEqualTo(content);
        // The second signer also types where the backup is.
        bothSign(
                "'" + DATABASE + "\n" + dump.toUri() + "'",
                command(pull, "holdpoint guard lift") + " --backup " + dump.toUri() + " --taken " + taken
                        + " --restored now");

        comment("ada", pull, "/holdpoint plan");
        awaitPlan(
                pull,
                "Waiting for approval",
                "tier critical",
                dump.getFileName().toString());
        assertThat(server.psql(PostgresServer.ADMIN, folder, CONTENT).run()).isEqualTo(content);
        ben.type("echo " + DATABASE + " | " + command(pull, "holdpoint approve holdpoint-agents"));
        gitea.user("cleo").review(path(pull), "APPROVED", head(pull), DATABASE);
        awaitMerge(pull);

        assertThat(server.psql(
                                PostgresServer.ADMIN,
                                folder,
                                "select datcollate from pg_database where datname = current_database()")
                        .run())
                .isEqualTo("C.UTF-8\n");
        assertThat(server.psql(PostgresServer.ADMIN, folder, CONTENT).attempt().output())
                .contains("\"invoices\" does not exist");
        assertThat(restore(server, dump, folder)).isEqualTo(content);
        verifyLedger();
    }

    @Test
    void an_agent_is_told_that_its_plan_undoes_a_hand_fix_and_keeps_it() throws IOException {
        PostgresServer server = postgresStack();
        String role = "resource \"postgresql_role\" \"%1$s\" {\n  name  = \"" + folder + "_%1$s\"\n  login = true\n}\n";
        write(folder + "/prod/shop.tf", role.formatted("shop"));
        apply(open("Create the database"), "2 to add");
        server.psql(PostgresServer.ADMIN, folder, "alter role " + folder + "_shop connection limit 20")
                .run();

        branch(folder + "-finance");
        write(folder + "/prod/finance.tf", role.formatted("finance"));
        ada.type("git add -A");
        String proposed = ada.type(AS_AGENT + " --title 'Add a role'");
        String undone =
                "`connection_limit` was changed from `-1` to `20` outside Holdpoint, and this plan sets it back to `-1`.";
        assertThat(proposed).contains("postgresql_role.shop: " + undone, "give `connection_limit` its current value");
        String pull = pullRequest(proposed);
        assertThat(awaitComment(pull, "Waiting for approval", undone)).contains("tier normal");

        edit(folder + "/prod/shop.tf", "login = true", "login = true\n\n  connection_limit = 20");
        assertThat(ada.type(AS_AGENT + " --title 'Add a role'")).doesNotContain("hand-fix-undone");
        apply(pull, "1 to add, 0 to change");
        assertThat(server.psql(
                                PostgresServer.ADMIN,
                                folder,
                                "select rolconnlimit from pg_roles where rolname = '" + folder + "_shop'")
                        .run())
                .isEqualTo("20\n");
        verifyLedger();
    }

    /** Starts the server, and adds a stack whose database is in Ada's uncommitted edits. */
    private PostgresServer postgresStack() throws IOException {
        new LocalRegistry(cache, progress).with(CondaProvider.POSTGRESQL);
        PostgresServer server = new PostgresServer(
                new PostgresPackage(cache, progress),
                installation.folder().resolve("postgres"),
                site.cluster().nodeAddress(),
                NodePorts.POSTGRES);
        server.start(site.guests());
        copyModule("postgresql", server.address());
        admin.applyText(server.secrets(stack));
        addStack(Map.of("PGUSER", "user", "PGPASSWORD", "password"));
        edit(file, "draft", folder);
        return server;
    }

    private static String restore(PostgresServer server, Path dump, String database) {
        server.client(PostgresServer.ADMIN, "pg_restore", "-d", database, dump.toString())
                .run();
        return server.psql(PostgresServer.ADMIN, database, CONTENT).run();
    }

    @Test
    void kubernetes_and_helm_apply_to_another_cluster_and_a_volume_claim_is_guarded() throws IOException {
        new LocalRegistry(cache, progress)
                .with(new CondaProvider("kubernetes", "3.1.0"))
                .with(new CondaProvider("helm", "3.1.2"));
        try (BareCluster second = BareCluster.startWithNode()) {
            Kubectl other =
                    new Kubectl(second.cluster().kubectl(), second.cluster().adminKubeconfig());
            other.apply(MODULES.resolve("access.yaml"));
            copyModule("kubernetes", second.cluster().apiServer().toString());
            write(
                    folder + "/prod/ca.crt",
                    Files.readString(second.cluster().authority().certificateFile()));
            for (String phase : List.of("plan", "apply")) {
                String token = other.run("create", "token", phase, "-n", "shop").strip();
                admin.run(
                        "create",
                        "secret",
                        "generic",
                        stack + "-" + phase,
                        "-n",
                        "holdpoint-secrets",
                        "--from-literal=token=" + token);
            }
            addStack(Map.of("KUBE_TOKEN", "token"));

            edit(file, "draft", "welcome");
            apply(propose("Install the shop"), "2 to add");
            assertThat(field(other, "configmap/banner", ".data.text")).isEqualTo("welcome");
            String claim = field(other, "pvc/uploads", ".metadata.uid");

            branch(folder + "-sale");
            edit(file, "welcome", "sale");
            apply(propose("Announce the sale"), "1 to change");
            assertThat(field(other, "configmap/banner", ".data.text")).isEqualTo("sale");

            branch(folder + "-class");
            edit(file, "standard", "fast");
            Command.Result refused = ada.attempt(AS_AGENT + " --title 'Faster disks' --expect replace=1");
            assertThat(refused.exit()).as(refused.output()).isEqualTo(4);
            assertThat(awaitComment(pullRequest(refused.output()), "**Refused**"))
                    .contains("guarded", "kubernetes_persistent_volume_claim_v1.uploads", "storage_class_name");
            assertThat(field(other, "pvc/uploads", ".metadata.uid")).isEqualTo(claim);
            verifyLedger();
        }
    }

    private static String field(Kubectl cluster, String object, String path) {
        return cluster.run("get", object, "-n", "shop", "-o", "jsonpath={" + path + "}")
                .strip();
    }

    private void copyModule(String name, String host) throws IOException {
        folder = installation.unused(name);
        stack = folder + "-prod";
        file = folder + "/prod/main.tf";
        branch(folder);
        Files.createDirectories(ada.checkout().resolve(folder));
        Command.of("cp", "-R", MODULES.resolve(name).toString(), folder + "/prod")
                .in(ada.checkout())
                .run();
        write(folder + "/prod/terraform.tfvars", "host = \"" + host + "\"\n");
    }

    /** @param keys for each environment variable, its key in the Secrets {@code STACK-plan} and {@code STACK-apply} */
    private void addStack(Map<String, String> keys) throws IOException {
        addStacks();
        StringBuilder secrets = new StringBuilder("\nspec:\n  secrets:\n");
        for (String phase : List.of("plan", "apply")) {
            secrets.append("    ").append(phase).append("Env:\n");
            keys.forEach((name, key) ->
                    secrets.append("    - {name: %s, secret: %s-%s, key: %s}\n".formatted(name, stack, phase, key)));
        }
        branch(folder + "-logins");
        edit(".holdpoint/settings/stacks/" + stack + ".yaml", "\nspec:\n", secrets.toString());
        bothSign("y", command(open("Name the logins"), "holdpoint settings approve"));
        branch(folder);
    }
}
