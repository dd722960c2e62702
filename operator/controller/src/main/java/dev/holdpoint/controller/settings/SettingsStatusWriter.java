package dev.holdpoint.controller.settings;

import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.settings.StoppedRepository;
import dev.holdpoint.settings.UnreadyReason;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the status of a settings object, only if it differs. */
final class SettingsStatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsStatusWriter.class);
    private static final int MAX_MESSAGE = 2000;

    private final KubernetesClient client;
    private final Clock clock;

    SettingsStatusWriter(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * What is said of one object.
     *
     * @param unready empty if the object is in force as it is now
     * @param version the one that counts, if any ever did
     */
    record Word(
            Optional<UnreadyReason> unready,
            Optional<Long> version,
            String message,
            List<ChangeConditions.Said> besides) {
        static Word notInForce(UnreadyReason reason, Optional<Long> version, String message) {
            return new Word(Optional.of(reason), version, message, List.of());
        }

        Word and(List<ChangeConditions.Said> more) {
            return new Word(
                    unready,
                    version,
                    message,
                    Stream.concat(besides.stream(), more.stream()).toList());
        }

        private List<ChangeConditions.Said> conditions(String message) {
            boolean inForce = unready.isEmpty();
            String reason = inForce
                    ? "InForce"
                    : unready.get() == UnreadyReason.LedgerStopped ? StoppedRepository.REASON : "NotInForce";
            return Stream.concat(
                            besides.stream(),
                            Stream.of(
                                    new ChangeConditions.Said("Ready", inForce ? "True" : "False", reason, message),
                                    new ChangeConditions.Said("Stalled", inForce ? "False" : "True", reason, message)))
                    .toList();
        }
    }

    <S extends SettingsStatus> void write(CustomResource<?, S> object, Supplier<S> none, Word word) {
        write(object, none, word, status -> false);
    }

    /**
     * What cannot be said of one object keeps back nothing that is said of the others, and is tried again in the next round.
     *
     * @param more says what only this kind says; true when that is news
     */
    <S extends SettingsStatus> void write(CustomResource<?, S> object, Supplier<S> none, Word word, Predicate<S> more) {
        try {
            writeNews(object, none, word, more);
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn(
                    "settings {}={} status not written: {}",
                    object.getKind(),
                    object.getMetadata().getName(),
                    e.getMessage());
        }
    }

    /** Other tasks, such as the drift check, write conditions of their own. */
    private static boolean isOfOtherTask(Condition condition, List<Condition> own) {
        return !List.of(HardeningCondition.TYPE, "HumansUnproven").contains(condition.getType())
                && own.stream().noneMatch(it -> it.getType().equals(condition.getType()));
    }

    /** Only what differs, so that a look at what stands as it stood costs nothing. */
    private <S extends SettingsStatus> void writeNews(
            CustomResource<?, S> object, Supplier<S> none, Word word, Predicate<S> more) {
        // The object may be an informer's, which must not show a status that was never stored.
        KubernetesSerialization json = client.getKubernetesSerialization();
        S status = object.getStatus() == null ? none.get() : json.clone(object.getStatus());
        Long generation = object.getMetadata().getGeneration();
        String message = Excerpt.of(word.message(), MAX_MESSAGE);
        List<Condition> before = Optional.ofNullable(status.conditions).orElseGet(List::of);
        List<Condition> own = word.conditions(message).stream()
                .map(said -> said.after(before, generation, clock.instant()))
                .toList();
        List<Condition> after = Stream.concat(own.stream(), before.stream().filter(it -> isOfOtherTask(it, own)))
                .toList();
        Long version = word.version().orElse(null);
        String reason = word.unready().map(UnreadyReason::name).orElse(null);
        boolean news = more.test(status);
        if (!news
                && after.equals(before)
                && Objects.equals(status.inForce, version)
                && Objects.equals(status.reason, reason)
                && message.equals(status.message)) {
            return;
        }
        status.inForce = version;
        status.message = message;
        status.reason = reason;
        status.observedGeneration = generation;
        status.conditions = after;
        CustomResource<?, S> copy = json.clone(object);
        copy.setStatus(status);
        try {
            client.resource(copy).updateStatus();
        } catch (KubernetesClientException e) {
            // A conflict means that the informer has not seen the last write yet.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
