package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BreakGlass;
import dev.holdpoint.api.BreakGlassSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A rule of the API server is switched off under a change that people then approve: canary, roles and pods are all real. */
@AtThePlace
final class RuleOffTest {
    private static final String NAME = "while-a-rule-is-off";
    private static final Pattern ASKED = Pattern.compile("BreakGlass for ([0-9a-f]{32})");

    /** Longer than both roles' look at Git and a pass of each. */
    private static final Duration LOOKS = Duration.ofSeconds(10);

    @Test
    void nothing_is_applied_until_the_rule_is_back_and_two_people_have_seen_why(TestInstallation place) {
        place.first();
        StackStateStatus before = place.state();
        place.ask(Asks.resource(NAME));
        place.await(NAME, Phase.AwaitingApproval);

        actions(place, "\"Audit\"");
        try {
            stackSays(place, "D2");
            place.approve(NAME);
            place.says(NAME, "D2");
            waits(place, before);
        } finally {
            actions(place, "\"Deny\", \"Audit\"");
        }

        stackSays(place, "BreakGlass for");
        try (KubernetesClient ada = breakGlass(place, "ada");
                KubernetesClient ben = breakGlass(place, "ben")) {
            BreakGlass made = ada.resource(acknowledgement(place)).create();
            waits(place, before);
            ben.resource(made).edit(one -> {
                one.getMetadata().setAnnotations(Map.of("holdpoint.dev/confirmed-by", "ben"));
                return one;
            });
        }
        place.await(NAME, Phase.Applied);
        place.awaitCleanEnd(NAME);
        Invariants.appliedOnce(place, NAME, before);
    }

    /** No rule sees this write: Kubernetes keeps admission from its own objects. */
    private static void actions(TestInstallation place, String actions) {
        place.admin()
                .resources(ValidatingAdmissionPolicyBinding.class)
                .withName("holdpoint-d2")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"validationActions\": [" + actions + "]}}");
    }

    private static void waits(TestInstallation place, StackStateStatus before) {
        assertThat(TestInstallation.becomes(LOOKS, () -> place.status(NAME).phase != Phase.AwaitingApproval))
                .as(() -> "it goes on: " + place.told(NAME))
                .isFalse();
        assertThat(place.state().lastOrder).isEqualTo(before.lastOrder);
    }

    private static Condition ready(TestInstallation place) {
        return place
                .admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require()
                .getStatus()
                .conditions
                .stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }

    private static void stackSays(TestInstallation place, String words) {
        TestInstallation.until(
                () -> "the stack is not ready for \"" + words + "\", it says: "
                        + ready(place).getMessage(),
                () -> {
                    Condition ready = ready(place);
                    return ready.getStatus().equals("False")
                            && ready.getMessage().contains(words)
                            // What people acknowledge is the rules as they are at last.
                            && (words.equals("D2") || !ready.getMessage().contains("D2"));
                });
    }

    private static BreakGlass acknowledgement(TestInstallation place) {
        Matcher asked = ASKED.matcher(ready(place).getMessage());
        assertThat(asked.find()).isTrue();
        BreakGlass exception = new BreakGlass();
        exception.getMetadata().setName(NAME);
        exception.setSpec(new BreakGlassSpec());
        exception.getSpec().purpose = "Acknowledge";
        exception.getSpec().target = "rules";
        exception.getSpec().uid = asked.group(1);
        exception.getSpec().reason = "it was a test of what happens then";
        exception.getSpec().requester = "ada";
        return exception;
    }

    private static KubernetesClient breakGlass(TestInstallation place, String who) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(place.cluster()
                        .kubeconfig(ClientIdentity.of(who, "holdpoint-breakglass"))
                        .toFile()))
                .build();
    }
}
