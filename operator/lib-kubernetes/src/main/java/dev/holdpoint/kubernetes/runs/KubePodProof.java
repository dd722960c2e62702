package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.run.PodProof;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Authenticates a run's pod by its token: TokenReview identifies the pod, the pod identifies its Job, and that must be
 * a Job that this process started. Nothing that the caller says about itself is trusted.
 */
public final class KubePodProof implements PodProof {
    private static final String ACCOUNT_PREFIX = "system:serviceaccount:";
    private static final String POD_NAME = "authentication.kubernetes.io/pod-name";
    private static final String POD_UID = "authentication.kubernetes.io/pod-uid";

    /** A completed pod's token still works until the pod is deleted (measured); its run has ended all the same. */
    private static final Set<String> OVER = Set.of("Succeeded", "Failed");

    private final KubernetesClient client;
    private final RunEndpoint desk;
    private final OwnJobs own;

    /** @param own the Jobs that this process started */
    public KubePodProof(KubernetesClient client, RunEndpoint desk, OwnJobs own) {
        this.client = client;
        this.desk = desk;
        this.own = own;
    }

    @Override
    public Optional<RunApi.RunPod> prove(String token) {
        Optional<Run> run = run(token);
        if (run.isPresent()
                && !run.get().leaving()
                && own.warmPool().await(run.get().job())) {
            // Its pod may have died while the question was held.
            run = run(token);
        }
        return run.flatMap(this::known);
    }

    /** A pod whose Job this process started. */
    private record Run(Bearer bearer, RunKind kind, Job job, boolean leaving) {}

    private Optional<Run> run(String token) {
        return bearer(token).flatMap(bearer -> RunNames.kind(bearer.namespace()).flatMap(kind -> run(bearer, kind)));
    }

    /** Whose token it is, in TokenReview's words. */
    private record Bearer(String namespace, String account, String pod, String podUid) {}

    private Optional<Bearer> bearer(String token) {
        TokenReview asked = new TokenReviewBuilder()
                .withNewSpec()
                .withToken(token)
                .withAudiences(RunPaths.AUDIENCE)
                .endSpec()
                .build();
        TokenReviewStatus said = KubeFailure.of(
                        "review a token", () -> client.resource(asked).create())
                .getStatus();
        // An authenticator that does not know audiences leaves them out; then nothing says the token was meant for us.
        if (said == null
                || !Boolean.TRUE.equals(said.getAuthenticated())
                || said.getAudiences() == null
                || !said.getAudiences().contains(RunPaths.AUDIENCE)
                || said.getUser() == null) {
            return Optional.empty();
        }
        return bearer(said.getUser());
    }

    private static Optional<Bearer> bearer(UserInfo user) {
        Optional<String> pod = only(user, POD_NAME);
        Optional<String> uid = only(user, POD_UID);
        String name = Objects.requireNonNullElse(user.getUsername(), "");
        String[] words = name.startsWith(ACCOUNT_PREFIX)
                ? name.substring(ACCOUNT_PREFIX.length()).split(":", -1)
                : new String[0];
        return words.length == 2 && pod.isPresent() && uid.isPresent()
                ? Optional.of(new Bearer(words[0], words[1], pod.get(), uid.get()))
                : Optional.empty();
    }

    private static Optional<String> only(UserInfo user, String extra) {
        List<String> values = user.getExtra() == null ? null : user.getExtra().get(extra);
        return values != null && values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    private Optional<Run> run(Bearer bearer, RunKind kind) {
        Pod pod = KubeFailure.of(
                "read the pod " + bearer.pod(),
                () -> client.pods()
                        .inNamespace(bearer.namespace())
                        .withName(bearer.pod())
                        .get());
        if (pod == null
                || !bearer.podUid().equals(pod.getMetadata().getUid())
                || !bearer.account().equals(pod.getSpec().getServiceAccountName())
                || OVER.contains(pod.getStatus().getPhase())) {
            return Optional.empty();
        }
        return owner(pod)
                .flatMap(owner -> job(bearer.namespace(), owner))
                .filter(job -> isOurs(bearer, kind, job))
                .map(job -> new Run(bearer, kind, job, pod.getMetadata().getDeletionTimestamp() != null));
    }

    private static Optional<OwnerReference> owner(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()) && "Job".equals(owner.getKind()))
                .findFirst();
    }

    private Optional<Job> job(String namespace, OwnerReference owner) {
        return Optional.ofNullable(KubeFailure.of(
                        "read the Job " + owner.getName(),
                        () -> client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(namespace)
                                .withName(owner.getName())
                                .get()))
                .filter(job -> owner.getUid().equals(job.getMetadata().getUid()));
    }

    private Optional<RunApi.RunPod> known(Run run) {
        return own.warmPool().seen(run.job()).flatMap(job -> known(run, job));
    }

    private Optional<RunApi.RunPod> known(Run run, Job job) {
        Bearer bearer = run.bearer();
        RunKind kind = run.kind();
        Map<String, String> labels = labels(job);
        Optional<Integer> round = number(labels.get(RunLabels.ROUND));
        Optional<Integer> attempt = number(labels.get(RunLabels.ATTEMPT));
        String change = labels.get(RunLabels.CHANGE_UID);
        if (round.isEmpty() || attempt.isEmpty() || change == null) {
            return Optional.empty();
        }
        String name = job.getMetadata().getName();
        String expected = number(labels.get(RunLabels.STANDBY))
                .map(number -> RunNames.standby(kind, desk, number))
                .orElseGet(() -> RunNames.job(kind, desk.asker(), change, round.get(), attempt.get()));
        return expected.equals(name)
                ? Optional.of(new RunApi.RunPod(
                        kind,
                        bearer.namespace(),
                        bearer.pod(),
                        bearer.podUid(),
                        name,
                        change,
                        round.get(),
                        run.leaving()))
                : Optional.empty();
    }

    private boolean isOurs(Bearer bearer, RunKind kind, Job job) {
        Map<String, String> labels = labels(job);
        return kind.word().equals(labels.get(RunLabels.KIND))
                && desk.asker().equals(labels.get(RunLabels.ASKER))
                && JobObservation.atDesk(job, desk)
                && own.has(job)
                && bearer.account().equals(job.getSpec().getTemplate().getSpec().getServiceAccountName());
    }

    private static Map<String, String> labels(Job job) {
        return Objects.requireNonNullElse(job.getMetadata().getLabels(), Map.of());
    }

    private static Optional<Integer> number(String text) {
        return text != null && text.matches("[1-9][0-9]{0,8}") ? Optional.of(Integer.parseInt(text)) : Optional.empty();
    }
}
