package dev.holdpoint.admission.canary;

import dev.holdpoint.api.BreakGlass;
import dev.holdpoint.api.BreakGlassStatus;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Notice;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the BreakGlass objects by which two people acknowledge that admission policies were tampered with. Policies S1
 * and B1 ensure that both are in the break-glass group and wrote their own names. An acknowledgement created before it
 * was requested does not count, because the policies may have been off then.
 */
final class Acknowledgements {
    private static final Logger LOG = LoggerFactory.getLogger(Acknowledgements.class);
    private static final String PURPOSE = "Acknowledge";
    private static final String CONFIRMED = "holdpoint.dev/confirmed-by";
    private static final Duration GOOD_FOR = Duration.ofHours(1);

    /** Of a digest, in the field that names what is acknowledged: 36 is its limit. */
    private static final int DIGITS = 32;

    private final KubernetesClient client;
    private final Clock clock;
    private final CanaryLease lease;
    private final Set<String> used = new HashSet<>();
    private Optional<Asked> asked = Optional.empty();
    private String passedOver = "";

    Acknowledgements(KubernetesClient client, Clock clock, CanaryLease lease) {
        this.client = client;
        this.clock = clock;
        this.lease = lease;
    }

    /**
     * What people are asked to acknowledge.
     *
     * @param rules the first digits of a fingerprint
     * @param since in whole seconds, as the API server dates objects
     */
    record Asked(String rules, Instant since) {
        String text() {
            return rules + " " + since;
        }

        /** Empty for what no canary wrote: then it is asked again. */
        static Optional<Asked> parse(String text) {
            String[] both = text.split(" ", 2);
            try {
                return both.length == 2 ? Optional.of(new Asked(both[0], Instant.parse(both[1]))) : Optional.empty();
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }
    }

    /** The first digits of a fingerprint, as people write them. */
    static String shortly(String fingerprint) {
        return fingerprint.substring(0, DIGITS);
    }

    /** What is asked now; it stands in the Lease, so that another canary goes on with it. */
    Optional<Asked> asked() {
        return asked;
    }

    /** Which exceptions of two people did not count, and why; empty for none. */
    String passedOver() {
        return passedOver;
    }

    /** Whether they did so for these rules. Its use is an alarm, once. */
    boolean given(String fingerprint) {
        String rules = shortly(fingerprint);
        Asked question = asked.or(lease::asked)
                .filter(before -> before.rules().equals(rules))
                .orElseGet(() -> new Asked(rules, clock.instant().truncatedTo(ChronoUnit.SECONDS)));
        asked = Optional.of(question);
        List<BreakGlass> all = KubeFailure.of(
                "read exceptions",
                () -> client.resources(BreakGlass.class).list().getItems());
        List<BreakGlass> answers =
                all.stream().filter(one -> answers(one, question.rules())).toList();
        Optional<BreakGlass> answer =
                answers.stream().filter(one -> inTime(one, question.since())).findFirst();
        answer.ifPresent(this::alarm);
        List<BreakGlass> late =
                answers.stream().filter(one -> !inTime(one, question.since())).toList();
        String why = "does not count, since it was made before " + question.since()
                + ", when this was asked, or more than an hour ago";
        late.stream().filter(one -> one.getStatus() == null).forEach(one -> tell(one, false, why));
        passedOver = late.stream()
                .map(one -> "; " + one.getMetadata().getName() + " " + why)
                .collect(Collectors.joining());
        return answer.isPresent();
    }

    /** People look at what they made; that nobody could write there changes nothing of what is in force. */
    private void tell(BreakGlass one, boolean counts, String message) {
        BreakGlassStatus status = new BreakGlassStatus();
        status.message = message;
        status.conditions = List.of(new ConditionBuilder()
                .withType(counts ? "Ready" : "Stalled")
                .withStatus("True")
                .withReason(counts ? "Used" : "OutOfTime")
                .withMessage(message)
                .withObservedGeneration(one.getMetadata().getGeneration())
                .withLastTransitionTime(
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString())
                .build());
        try {
            client.resources(BreakGlass.class)
                    .withName(one.getMetadata().getName())
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("status", status)));
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "exception={} its status could not be written: {}",
                    one.getMetadata().getName(),
                    e.getMessage());
        }
    }

    private static boolean answers(BreakGlass one, String rules) {
        return one.getSpec().purpose.equals(PURPOSE)
                && one.getSpec().uid.equals(rules)
                && one.getMetadata().getAnnotations() != null
                && one.getMetadata().getAnnotations().containsKey(CONFIRMED);
    }

    /** Whole seconds on both sides: in the same one it may have been made before. */
    private boolean inTime(BreakGlass one, Instant since) {
        Instant made = Instant.parse(one.getMetadata().getCreationTimestamp());
        return made.isAfter(since) && made.plus(GOOD_FOR).isAfter(clock.instant());
    }

    private void alarm(BreakGlass one) {
        if (!used.add(one.getMetadata().getUid())) {
            return;
        }
        String what = "the exception " + one.getMetadata().getName() + " of " + one.getSpec().requester + " and "
                + one.getMetadata().getAnnotations().get(CONFIRMED) + " is used: the rules " + one.getSpec().uid
                + " are expected from now on; reason: " + one.getSpec().reason;
        LOG.warn("alarm: {}", what);
        tell(
                one,
                true,
                "used at " + clock.instant().truncatedTo(ChronoUnit.SECONDS) + ": the rules " + one.getSpec().uid
                        + " are expected from now on");
        lease.announce(new Notice(true, "ExceptionUsed", what));
    }
}
