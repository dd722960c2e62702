package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import dev.holdpoint.devtools.registry.RegistryServer;
import dev.holdpoint.devtools.registry.RegistrySite;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Stands in for the servers that the sample repositories name: AWS, the registries, and GitHub's releases. */
final class SampleServers implements AutoCloseable {
    private static final String CLOUDFLARE = "2.8.0";
    private static final String STATE = """
            {"version": 4, "serial": 1, "lineage": "3f0c2a4e-9b1d-4c57-8a66-0d2e5b7c9f10", "terraform_version": "1.5.7",
             "outputs": {"queue": {"value": "depot-parcels", "type": "string"}}, "resources": []}""";
    private static final String CLUSTER = """
            {"name": "yard", "roleArn": "arn:aws:iam::123456789012:role/yard", "resourcesVpcConfig": {}}""";

    private final String aws;
    private final ProviderDownloads providers;
    private final RegistryServer server;

    SampleServers(TestInstallation place, Moto moto, Cache cache, Progress progress) throws Exception {
        String cluster = place.installed().name();
        String address = place.cluster().nodeAddress();
        moto.start(new Daemons(cache.folder("clusters", cluster, "guests")), address, FakeAws.PORT);
        aws = "http://" + address + ":" + FakeAws.PORT;
        send("s3", "PUT", "/quillfeather-states", "");
        send("s3", "PUT", "/quillfeather-states/depot.tfstate", STATE);
        send("eks", "POST", "/clusters", CLUSTER);

        Conda conda = Conda.find(System.getenv()).orElseThrow();
        Path cloudflare = conda.install("terraform-provider-cloudflare", CLOUDFLARE, cache, progress);
        providers = new LocalRegistry(cache, progress)
                .with(CondaProvider.AWS)
                .with(new CondaProvider("http", "3.6.0"))
                .with(new CondaProvider("kubernetes", "3.1.0"))
                .with("cloudflare/cloudflare", CLOUDFLARE, cloudflare.resolve("bin"))
                .start(place.cluster(), cluster);

        RegistrySite site = new RegistrySite(place.installed().folder().resolve("samples"));
        site.publish(
                ProgramLock.Program.TERRAGRUNT,
                "1.0.6",
                conda.install("terragrunt", "1.0.6", cache, progress).resolve("bin/terragrunt"));
        publishModule(site);
        server = new RegistryServer(
                site,
                new InetSocketAddress(address, 0),
                place.cluster().authority().server("samples", List.of(address)));
        providers.releaseMirror = server.url();
    }

    /** Moto takes the service and the region from the signature's scope, and checks no signature. */
    private void send(String service, String method, String path, String body) throws Exception {
        String region = service.equals("s3") ? "us-east-1" : "eu-north-1";
        HttpRequest request = HttpRequest.newBuilder(URI.create(aws + path))
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=none/20200101/" + region + "/" + service + "/aws4_request")
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        }
    }

    private static void publishModule(RegistrySite site) throws IOException {
        String module = "v1/modules/quillfeather/inbox/aws/";
        site.write(".well-known/terraform.json", "{\"modules.v1\": \"/v1/modules/\"}");
        site.write(module + "versions", "{\"modules\": [{\"versions\": [{\"version\": \"1.0.0\"}]}]}");
        site.write(module + "1.0.0/download", "{\"location\": \"/inbox.zip\"}");
        try (ZipOutputStream zip =
                new ZipOutputStream(Files.newOutputStream(site.folder().resolve("inbox.zip")))) {
            zip.putNextEntry(new ZipEntry("main.tf"));
            zip.write("resource \"aws_sqs_queue\" \"parcels\" {\n  name = \"parcels\"\n}\n"
                    .getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The endpoint of moto. */
    String aws() {
        return aws;
    }

    /** Points a stack's downloads here. */
    void serve(StackSpec stack) {
        stack.providerDownloads = providers;
        if (stack.moduleDownloads != null) {
            stack.moduleDownloads.hosts = null;
            stack.moduleDownloads.registry = server.url();
            stack.moduleDownloads.caBundle = providers.caBundle;
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
