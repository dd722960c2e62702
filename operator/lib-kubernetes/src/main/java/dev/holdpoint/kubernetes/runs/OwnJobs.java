package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The Jobs that this process created, by UID. Anyone who may create Jobs in the namespace can copy labels, names and
 * annotations, so another's Job under one of our names cannot deliver a result. A restarted role knows none of its
 * former runs, whose endpoint is gone, and starts new attempts.
 */
public final class OwnJobs {
    /** As long as a pod that died is taken for one that waits. */
    private static final Duration QUESTION_HELD = Duration.ofSeconds(10);

    private final Set<String> uids = ConcurrentHashMap.newKeySet();

    /** Marks of Jobs whose creation was not answered, by namespace and name. */
    private final Map<String, String> unanswered = new ConcurrentHashMap<>();

    private final WarmPoolRegistry warmPool;

    public OwnJobs() {
        this(new WarmPoolRegistry(Clock.systemUTC(), QUESTION_HELD));
    }

    OwnJobs(WarmPoolRegistry warmPool) {
        this.warmPool = warmPool;
    }

    /**
     * The Job as it is to be created: with a mark that nobody knows before. An answer can be lost, and who asks again is
     * told that the name is taken; by its mark our Job is known all the same.
     */
    Job marked(Job job) {
        String mark =
                unanswered.computeIfAbsent(place(job), any -> UUID.randomUUID().toString());
        return new JobBuilder(job)
                .editMetadata()
                .addToAnnotations(RunLabels.MARK, mark)
                .endMetadata()
                .build();
    }

    void add(Job created) {
        uids.add(created.getMetadata().getUid());
        unanswered.remove(place(created));
    }

    boolean has(Job job) {
        if (isUnanswered(job)) {
            add(job);
        }
        return uids.contains(job.getMetadata().getUid());
    }

    /** The names of those that this process created. */
    List<String> names(List<Job> jobs) {
        return jobs.stream()
                .filter(this::has)
                .map(job -> job.getMetadata().getName())
                .toList();
    }

    private boolean isUnanswered(Job job) {
        String mark = unanswered.get(place(job));
        Map<String, String> annotations = job.getMetadata().getAnnotations();
        return mark != null && annotations != null && mark.equals(annotations.get(RunLabels.MARK));
    }

    private static String place(Job job) {
        return job.getMetadata().getNamespace() + "/" + job.getMetadata().getName();
    }

    /** Those of them that stand by, or did. */
    WarmPoolRegistry warmPool() {
        return warmPool;
    }
}
