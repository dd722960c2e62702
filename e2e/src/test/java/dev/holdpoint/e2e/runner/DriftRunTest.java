package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.DriftCause;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.ProviderHash;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.DriftShop;
import dev.holdpoint.runner.EngineRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drift of a resource in a fake AWS, with the real engine, provider, operator, attestor and apply gate. */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DriftRunTest {
    private static final String HERE = "127.0.0.1";
    private static final String CONFIGURATION = """
            terraform {
              required_providers {
                aws = { source = "hashicorp/aws" }
              }
            }
            provider "aws" {
              region                      = "eu-central-1"
              access_key                  = "none"
              secret_key                  = "none"
              skip_credentials_validation = true
              skip_requesting_account_id  = true
              skip_metadata_api_check     = true
            }
            resource "aws_ssm_parameter" "mode" {
              name  = "mode"
              type  = "String"
              value = "from-git"
            }
            """;

    @TempDir
    Path folder;

    private String endpoint;

    @Test
    void an_edit_by_hand_is_reported_and_stays_until_an_approved_change_undoes_it() throws Exception {
        Cache cache = Cache.ofThisMachine();
        FakeAws.Search search = FakeAws.look(cache, new Progress(System.err, cache));
        assumeTrue(search instanceof FakeAws.Search.Found, search::toString);
        FakeAws aws = ((FakeAws.Search.Found) search).aws();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        endpoint = "http://" + HERE + ":" + port;
        String h1 = ProviderHash.of(aws.provider(), PlayedPod.engine());
        Daemons daemons = new Daemons(folder.resolve("daemons"));
        try (RealEngineShop shop = new RealEngineShop(folder, spec -> onAws(spec, aws, h1))) {
            aws.moto().start(daemons, HERE, port);
            shop.mirror = Optional.of(aws.provider().mirror());
            play(shop);
        } finally {
            daemons.stop("moto", Duration.ZERO);
        }
    }

    private void play(RealEngineShop shop) throws Exception {
        DriftShop drift = new DriftShop(shop.world, Forges.NONE);
        shop.ask(RealEngineShop.newFile(CONFIGURATION));
        shop.plan();
        apply(shop);

        ssm("PutParameter", "{\"Name\": \"mode\", \"Type\": \"String\", \"Value\": \"by-hand\", \"Overwrite\": true}");
        assertThat(check(shop, drift).result).as(drift.condition().getMessage()).isEqualTo(DriftResult.Drifted);
        assertThat(drift.status().report.resources)
                .extracting(it -> it.address, it -> it.cause, it -> it.action)
                .containsExactly(tuple("aws_ssm_parameter.mode", DriftCause.ChangedOutside, "update"));
        assertThat(shop.world.kube.readable()).doesNotContain("by-hand");
        assertThat(shop.state()).doesNotContain("by-hand");

        shop.ask(spec -> spec.source.reapply = true);
        shop.plan();
        assertThat(ssm("GetParameter", "{\"Name\": \"mode\"}")).contains("by-hand");
        apply(shop);
        assertThat(ssm("GetParameter", "{\"Name\": \"mode\"}")).contains("from-git");

        assertThat(check(shop, drift).result).as(drift.condition().getMessage()).isEqualTo(DriftResult.Clean);
    }

    /** The interval is 30 days, so only an apply makes the second check due. */
    private static DriftStatus check(RealEngineShop shop, DriftShop drift) {
        return drift.check(Duration.ofSeconds(10), (kind, given) -> {
            if (kind == RunKind.PLAN) {
                assertThat(given.environment()).containsEntry("AWS_SDK_UA_APP_ID", "plan");
            }
            return shop.product(kind, given);
        });
    }

    private static void apply(RealEngineShop shop) throws Exception {
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();
        assertThat(shop.status().message).isEqualTo("applied and merged");
    }

    private void onAws(StackSpec spec, FakeAws aws, String h1) {
        spec.drift = new DriftSpec();
        spec.drift.interval = "30d";
        ProviderSpec provider = new ProviderSpec();
        provider.source = "hashicorp/aws";
        provider.version = aws.provider().version();
        provider.h1 = h1;
        spec.providers = List.of(provider);
        spec.cloud = new CloudSpec();
        spec.cloud.plan = environment("plan");
        spec.cloud.apply = environment("apply");
    }

    private List<CloudVariable> environment(String run) {
        return List.of(
                variable("AWS_ENDPOINT_URL", endpoint),
                variable("AWS_EC2_METADATA_DISABLED", "true"),
                variable("AWS_SDK_UA_APP_ID", run));
    }

    private static CloudVariable variable(String name, String value) {
        CloudVariable variable = new CloudVariable();
        variable.name = name;
        variable.value = value;
        return variable;
    }

    /** Calls the fake AWS as a person would. It takes the service and the region from the signature's scope. */
    private String ssm(String action, String json) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(endpoint + "/"))
                            .header("Content-Type", "application/x-amz-json-1.1")
                            .header("X-Amz-Target", "AmazonSSM." + action)
                            .header(
                                    "Authorization",
                                    "AWS4-HMAC-SHA256 Credential=none/20260101/eu-central-1/ssm/aws4_request,"
                                            + " SignedHeaders=host, Signature=none")
                            .POST(HttpRequest.BodyPublishers.ofString(json))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.body();
        }
    }
}
