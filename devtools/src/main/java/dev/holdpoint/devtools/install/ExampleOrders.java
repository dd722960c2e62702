package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.postgres.PostgresPackage;
import dev.holdpoint.devtools.postgres.PostgresServer;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** {@code examples/orders} as its team has it before Holdpoint: a PostgreSQL database with rows, and its state in a MinIO bucket. */
public final class ExampleOrders {

    public static final String STACK = "orders";
    public static final String FOLDER = "live/orders";
    public static final int ROWS = 10_000;

    private static final String BUCKET = "shop-states";

    private final Path files;
    private final Path folder;
    private final Cache cache;
    private final Progress progress;
    private final GoTools tools;
    private final LocalCluster cluster;
    private final PostgresServer postgres;
    private final MinioServer minio;

    /** @param name of the cluster */
    ExampleOrders(Path root, Cache cache, String name, Progress progress, LocalCluster cluster) {
        this.files = root.resolve("examples/orders");
        this.folder = cache.folder("clusters", name, STACK);
        this.cache = cache;
        this.progress = progress;
        this.tools = new GoTools(root, cache, progress);
        this.cluster = cluster;
        this.postgres = new PostgresServer(
                new PostgresPackage(cache, progress),
                folder.resolve("postgres"),
                cluster.nodeAddress(),
                cluster.port(NodePorts.POSTGRES));
        this.minio = new MinioServer(
                folder.resolve("minio"), cluster.authority(), cluster.nodeAddress(), cluster.port(NodePorts.MINIO));
    }

    /** Starts both servers. The first time, it also applies the example and adds the rows. */
    void start(Daemons guests) {
        postgres.start(guests);
        minio.start(tools.binary(GoTool.MINIO), guests);
        TofuFolder laptop = laptop();
        if (Files.exists(laptop.module())) {
            return;
        }
        try (S3Client s3 = minio.client()) {
            s3.createBucket(it -> it.bucket(BUCKET));
            s3.putBucketVersioning(it -> it.bucket(BUCKET)
                    .versioningConfiguration(versions -> versions.status(BucketVersioningStatus.ENABLED)));
        }
        Command.of("cp", "-R", files.toString(), laptop.module().toString()).run();
        laptop.init(CondaProvider.POSTGRESQL, CondaProvider.POSTGRESQL.install(cache, progress));
        laptop.tofu("apply", "-input=false", "-auto-approve").run();
        postgres.setPassword("shop");
        postgres.setPassword("finance");
        postgres.psql(
                        "shop",
                        "orders",
                        "create table orders as select id, 'customer ' || id % 700 as customer from generate_series(1, "
                                + ROWS + ") id")
                .run();
    }

    public PostgresServer postgres() {
        return postgres;
    }

    /** The folder from which the team applied, with the administrator's credentials for the database and the bucket. */
    public TofuFolder laptop() {
        return new TofuFolder(
                tools.binary(GoTool.TOFU),
                folder.resolve("laptop"),
                Map.of(
                        "TF_VAR_host",
                        postgres.address(),
                        "TF_VAR_port",
                        Integer.toString(postgres.port()),
                        "PGUSER",
                        PostgresServer.ADMIN,
                        "PGPASSWORD",
                        postgres.password(PostgresServer.ADMIN),
                        "AWS_ENDPOINT_URL_S3",
                        bucketUrl(),
                        "AWS_ACCESS_KEY_ID",
                        MinioServer.ACCESS_KEY_ID,
                        "AWS_SECRET_ACCESS_KEY",
                        minio.secretAccessKey(),
                        "AWS_CA_BUNDLE",
                        cluster.authority().certificateFile().toString()));
    }

    private String bucketUrl() {
        return minio.settings(BUCKET).endpoint;
    }

    /** The values of the placeholders in the stack's settings. */
    Map<String, String> values() {
        return Map.of(
                "databaseHost",
                DemoSettings.scalar(postgres.address()),
                "databasePort",
                DemoSettings.scalar(Integer.toString(postgres.port())),
                "bucketUrl",
                DemoSettings.scalar(bucketUrl()));
    }

    /** Gives the runs their logins, and the attestor its key for the bucket. The attestor's Secret must exist. */
    void handOverCredentials(Kubectl admin) {
        admin.applyText(postgres.secrets(STACK));
        admin.run("patch", "secret", "attestor-git", "-n", "holdpoint-system", "-p", """
                {"stringData": {"copies-access-key-id": "%s", "copies-secret-access-key": "%s"}}""".formatted(
                        MinioServer.ACCESS_KEY_ID, minio.secretAccessKey()));
    }
}
