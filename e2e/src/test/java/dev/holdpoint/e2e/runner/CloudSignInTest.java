package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The real AWS, Google and Azure AD providers sign in during a plan, against fake token services. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CloudSignInTest {
    private static final String POOL =
            "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/providers/k";
    private static final String ACCOUNT = "plan@shop.iam.gserviceaccount.com";
    private static final String ID = "11111111-1111-1111-1111-111111111111";
    private static final List<String> HOSTS =
            List.of("*.googleapis.com", "login.microsoftonline.com", "graph.microsoft.com");

    @TempDir
    Path folder;

    private final StackSpec stack = new StackSpec();
    private final AtomicInteger renewals = new AtomicInteger();

    @Test
    void google_exchanges_the_pods_token_and_impersonates_the_stacks_service_account() throws Exception {
        cloud("https:" + POOL, Map.of("GOOGLE_SERVICE_ACCOUNT_EMAIL", ACCOUNT));
        try (FakeCloud cloud = new FakeCloud(folder.resolve("pki"), HOSTS, CloudSignInTest::google)) {
            Delivery planned = plan(cloud, "google", "7.33.0", """
                    data "google_client_openid_userinfo" "me" {
                      lifecycle {
                        postcondition {
                          condition     = self.email == "%s"
                          error_message = "Signed in as another account."
                        }
                      }
                    }
                    """.formatted(ACCOUNT));

            assertThat(planned).as(cloud.requests::toString).isInstanceOf(Delivery.Plan.class);
        }
    }

    @Test
    void aws_assumes_the_plan_role_of_the_stack_and_of_each_profile() throws Exception {
        AwsProfile profile = new AwsProfile();
        profile.name = "dns";
        profile.planRole = "arn:aws:iam::222222222222:role/dns-plan";
        profile.applyRole = "arn:aws:iam::222222222222:role/dns-apply";
        profile.region = "eu-west-1";
        try (MotoAccount moto = new MotoAccount();
                FakeCloud others = new FakeCloud(folder.resolve("pki"), HOSTS, any -> Optional.empty())) {
            cloud(
                    "sts.amazonaws.com",
                    Map.of(
                            "AWS_ROLE_ARN",
                            "arn:aws:iam::123456789012:role/shop-plan",
                            "AWS_WEB_IDENTITY_TOKEN_FILE",
                            token().toString(),
                            "AWS_EC2_METADATA_DISABLED",
                            "true",
                            "AWS_ENDPOINT_URL",
                            moto.endpoint.toString(),
                            "AWS_ENDPOINT_URL_STS",
                            moto.endpoint.toString()));
            stack.cloud.awsProfiles = List.of(profile);
            Delivery planned = plan(others, "aws", "6.46.0", """
                provider "aws" { region = "eu-central-1" }
                provider "aws" {
                  alias   = "dns"
                  profile = "dns"
                }
                data "aws_caller_identity" "own" {}
                data "aws_caller_identity" "dns" {
                  provider = aws.dns
                  lifecycle {
                    postcondition {
                      condition = (strcontains(self.arn, "222222222222:assumed-role/dns-plan/")
                        && strcontains(data.aws_caller_identity.own.arn, "assumed-role/shop-plan/"))
                      error_message = "Signed in as ${self.arn} and ${data.aws_caller_identity.own.arn}."
                    }
                  }
                }
                """);

            assertThat(planned).isInstanceOf(Delivery.Plan.class);
        }
    }

    private static Optional<String> google(FakeCloud.Request request) {
        return switch (request.url()) {
            case "sts.googleapis.com/v1/token" ->
                Optional.of("{\"access_token\": \"federated\", \"token_type\": \"Bearer\", \"expires_in\": 600}")
                        .filter(it -> fields(request)
                                .containsAll(List.of(
                                        "audience=" + POOL,
                                        "subject_token=pod-0",
                                        "subject_token_type=urn:ietf:params:oauth:token-type:jwt")));
            case "iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/" + ACCOUNT + ":generateAccessToken" ->
                Optional.of("{\"accessToken\": \"impersonated\", \"expireTime\": \"2999-01-01T00:00:00Z\"}")
                        .filter(it -> request.authorization().equals("Bearer federated"));
            default ->
                Optional.of("{\"email\": \"" + ACCOUNT + "\"}")
                        .filter(it -> request.authorization().equals("Bearer impersonated"));
        };
    }

    @Test
    void azure_signs_in_again_with_the_renewed_token() throws Exception {
        assertThat(planAzure(Map.of("ARM_CLIENT_ID", ID, "ARM_TENANT_ID", ID))).isInstanceOf(Delivery.Plan.class);
        assertThat(renewals).hasValueGreaterThan(1);
    }

    @Test
    void azure_with_a_token_file_fails_once_that_token_has_expired() throws Exception {
        Delivery planned = planAzure(Map.of(
                "ARM_CLIENT_ID",
                ID,
                "ARM_TENANT_ID",
                ID,
                "ARM_USE_OIDC",
                "true",
                "ARM_OIDC_TOKEN_FILE_PATH",
                token().toString()));

        assertThat(planned).isInstanceOf(Delivery.Unplanned.class).asString().contains("invalid_client");
        assertThat(renewals).hasValue(1);
    }

    private Delivery planAzure(Map<String, String> variables) throws IOException, InterruptedException {
        cloud("api://AzureADTokenExchange", variables);
        try (FakeCloud cloud = new FakeCloud(folder.resolve("pki"), HOSTS, this::azure)) {
            return plan(cloud, "azuread", "3.8.0", "data \"azuread_domains\" \"all\" {}");
        }
    }

    /** An apply of hours in seconds: each access token expires at once, and the pod's token is replaced after each use. */
    private Optional<String> azure(FakeCloud.Request request) {
        if (request.url().startsWith("graph.microsoft.com/")) {
            return Optional.of("{\"value\": [{\"id\": \"shop.example\", \"isVerified\": true}]}");
        }
        if (!fields(request).containsAll(List.of("client_id=" + ID, "client_assertion=pod-" + renewals))) {
            return Optional.empty();
        }
        TextFile.write(token(), "pod-" + renewals.incrementAndGet());
        String claims = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        ("{\"oid\": \"" + ID + "\", \"tid\": \"" + ID + "\"}").getBytes(StandardCharsets.UTF_8));
        return Optional.of(
                "{\"access_token\": \"e30." + claims + ".x\", \"token_type\": \"Bearer\", \"expires_in\": 1}");
    }

    private static List<String> fields(FakeCloud.Request request) {
        return List.of(request.body().split("&", -1));
    }

    private Path token() {
        return new RunPaths(folder.resolve("pod")).cloudToken();
    }

    private void cloud(String audience, Map<String, String> variables) {
        stack.cloud = new CloudSpec();
        stack.cloud.tokenAudience = audience;
        stack.cloud.plan = new ArrayList<>();
        variables.forEach((name, value) -> {
            CloudVariable variable = new CloudVariable();
            variable.name = name;
            variable.value = value;
            stack.cloud.plan.add(variable);
        });
    }

    private Delivery plan(FakeCloud cloud, String type, String version, String configuration)
            throws IOException, InterruptedException {
        Optional<ProviderPackage> provider = CondaProviders.find(type, version);
        assumeTrue(provider.isPresent(), "conda-forge's terraform-provider-" + type + " is not available");
        ProviderLock lock = new ProviderLock(List.of(new ProviderLock.Entry(
                "registry.opentofu.org/hashicorp/" + type,
                version,
                PackageHash.of(provider.get().folder()))));
        Map<String, String> environment = new HashMap<>(CloudEnvironment.of("shop", RunKind.PLAN, stack));
        environment.putAll(cloud.environment());
        RunApi.Assignment assignment = RealEngine.openTofu()
                .assignment(PlayedPod.stack(configuration), lock.text(), Optional.empty(), Optional.empty())
                .in(environment);
        try (PlayedPod pod = new PlayedPod(folder.resolve("pod"), RunKind.PLAN, assignment, new MemoryGate())) {
            Files.createSymbolicLink(pod.paths.providers(), provider.get().mirror());
            Files.createDirectories(token().getParent());
            TextFile.write(token(), "pod-0");
            pod.sidecar().wrapper();
            return pod.product();
        }
    }
}
