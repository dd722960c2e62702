package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.testing.MemorySecrets;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Replaceable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A stack with a variable file, a variable, a workspace and Kubernetes Secrets, from a missing Secret to the apply. */
@AtThePlace
final class StackSecretsTest {
    private static final String CHANGE = "make-a-password-from-a-secret";
    private static final String FIRST = "correct hörse battery";
    private static final String SECOND = "another staple entirely";
    private static final String TOKEN = "a token of plain words";

    /** The defaults and the ignored input let later scenarios plan this stack without these settings. */
    private static final String CONFIGURATION = """
            variable "db_password" {
              sensitive = true
              default   = "not given"
            }
            variable "db_user" { default = "" }
            variable "db_host" { default = "" }
            resource "terraform_data" "password_in_url" {
              input = "${var.db_user}:${nonsensitive(var.db_password)}@${var.db_host}/${terraform.workspace}"
              lifecycle { ignore_changes = [input] }
            }
            """;

    @Test
    void a_secret_that_is_rotated_after_the_plan_is_applied_as_planned_and_shown_nowhere(TestInstallation place)
            throws IOException {
        place.first();
        push(place, Map.of("stacks/shop/url.tf", CONFIGURATION, "stacks/shop/url.tfvars", "db_host = \"db\"\n"));
        sign(place, StackSecretsTest::withSecrets);
        try (Leaks leaks = Leaks.of(place, "correct h", SECOND, TOKEN)) {
            place.ask(Asks.created(
                    CHANGE,
                    "stacks/shop/beside.tf",
                    "resource \"terraform_data\" \"beside\" {}\n",
                    Map.of(EffectName.Create, 2)));
            place.says(CHANGE, "Secret holdpoint-secrets/shop, but the Secret does not exist");
            assertThat(place.status(CHANGE).nextActor).isEqualTo("platform");

            store(place, FIRST);
            assertThat(place.await(CHANGE, Phase.AwaitingApproval, Phase.Refused).phase)
                    .as(() -> place.told(CHANGE))
                    .isEqualTo(Phase.AwaitingApproval);
            assertThat(place.voter("ada").page(CHANGE, "REVIEW.md")).contains("@db/prod");
            leaks.search();

            store(place, SECOND);
            place.approve(CHANGE);
            place.await(CHANGE, Phase.Applied);
            leaks.search();
            place.awaitCleanEnd(CHANGE);

            assertThat(States.text(place)).contains("zoë:" + FIRST + "@db/prod");
            leaks.search();
            leaks.sawLogsOf("holdpoint-runs-plan", "holdpoint-runs-apply", "holdpoint-system");
        } finally {
            sign(place, StackSecretsTest::withoutSecrets);
        }
    }

    private static void withSecrets(StackSpec spec) {
        StackVariable user = new StackVariable();
        user.name = "db_user";
        user.value = "zoë";
        spec.variables = List.of(user);
        spec.varFiles = List.of("url.tfvars");
        spec.workspace = "prod";
        spec.secrets = new StackSecrets();
        spec.secrets.variables = List.of(MemorySecrets.reference("db_password", "shop", "password"));
        spec.secrets.planEnv = List.of(MemorySecrets.reference("API_TOKEN", "shop", "token"));
        spec.secrets.applyEnv = spec.secrets.planEnv;
    }

    private static void withoutSecrets(StackSpec spec) {
        spec.variables = null;
        spec.varFiles = null;
        spec.workspace = null;
        spec.secrets = null;
    }

    private static void store(TestInstallation place, String password) {
        place.admin()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(SecretStore.NAMESPACE)
                        .withName("shop")
                        .endMetadata()
                        .withStringData(Map.of("password", password, "token", TOKEN))
                        .build())
                .createOr(Replaceable::update);
    }

    /** A person commits the use of a secret; a change may not. */
    private static void push(TestInstallation place, Map<String, String> files) throws IOException {
        Voter ada = place.voter("ada");
        ada.fetch();
        ada.git("checkout", "-q", "--detach", "origin/main");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(ada.folder().resolve(file.getKey()), file.getValue());
            ada.git("add", file.getKey());
        }
        ada.git("commit", "-q", "-m", "Use the database password");
        ada.git("push", "-q", place.repository().toString(), "HEAD:refs/heads/main");
    }

    private static void sign(TestInstallation place, Consumer<StackSpec> edit) {
        InfrastructureStack stack = stack(place);
        stack.getSpec().version++;
        edit.accept(stack.getSpec());
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
        TestInstallation.until(
                () -> "the edited stack is in force",
                () -> stack.getSpec().version.equals(stack(place).getStatus().inForce));
    }

    private static InfrastructureStack stack(TestInstallation place) {
        return place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
    }
}
