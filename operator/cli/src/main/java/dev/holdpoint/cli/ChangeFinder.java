package dev.holdpoint.cli;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds a change in the cluster by its name or its pull request.
 *
 * @param namespace of a change that is named without one, or by its pull request
 */
public record ChangeFinder(KubernetesClient client, String namespace) {
    private static final Pattern NAME = Pattern.compile("(?:([a-z0-9][-a-z0-9]{0,62})/)?([a-z0-9][-a-z0-9.]{0,252})");
    private static final long PAGE = 200;

    /** @param given NAME, NAMESPACE/NAME, or a pull request's number or URL */
    public InfrastructureChange find(String given) {
        Optional<PullRequestName> pull = PullRequestName.parse(given);
        if (pull.isEmpty()) {
            return named(given);
        }
        return Optional.of(given)
                .filter(PullRequestName::mayBeChangeName)
                .flatMap(name -> new StateClient(client).change(namespace, name))
                .orElseGet(() -> newest(pull.get()));
    }

    private InfrastructureChange named(String change) {
        Matcher parts = NAME.matcher(change);
        if (!parts.matches()) {
            throw UserError.badInput("'" + Sentences.visible(change)
                    + "' names no change; write NAME, NAMESPACE/NAME, or a pull request's number or URL");
        }
        String in = parts.group(1) == null ? namespace : parts.group(1);
        return new StateClient(client)
                .change(in, parts.group(2))
                .orElseThrow(() -> UserError.badInput(
                        "there is no change " + in + "/" + parts.group(2) + "; `holdpoint list --all` lists them"));
    }

    /** Reads the namespace in pages, because each change contains its files. */
    public void forEach(Consumer<InfrastructureChange> action) {
        String next = null;
        do {
            var options =
                    new ListOptionsBuilder().withLimit(PAGE).withContinue(next).build();
            var page = KubeFailure.of(
                    "list the changes in " + namespace,
                    () -> client.resources(InfrastructureChange.class)
                            .inNamespace(namespace)
                            .list(options));
            page.getItems().forEach(action);
            next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
    }

    private InfrastructureChange newest(PullRequestName pull) {
        List<InfrastructureChange> current = byRepository(changesOf(pull)).stream()
                .filter(changes -> pull.repository().isEmpty()
                        || changes.stream()
                                .anyMatch(change -> repository(change).equals(pull.repository())))
                .flatMap(changes -> current(changes).stream())
                .toList();
        if (current.isEmpty()) {
            throw UserError.badInput("no change in " + namespace + " belongs to " + pull
                    + pull.repository().map(it -> " of " + it).orElse("")
                    + (namespace.equals(Namespaces.AGENTS)
                            ? ""
                            : ". The changes of ordinary pull requests are in " + Namespaces.AGENTS)
                    + "; `holdpoint list --all` lists the changes");
        }
        if (current.size() > 1) {
            throw UserError.badInput(pull + " has several changes; name one of them:"
                    + current.stream()
                            .map(change -> "\n  " + describe(change))
                            .sorted()
                            .collect(Collectors.joining()));
        }
        return current.getFirst();
    }

    /** Includes a revision whose status does not name the pull request yet. */
    private List<InfrastructureChange> changesOf(PullRequestName pull) {
        List<InfrastructureChange> found = new ArrayList<>();
        Map<String, InfrastructureChange> revisions = new HashMap<>();
        forEach(change -> {
            Optional<Long> shown = status(change).map(it -> it.number);
            Optional<Long> source = ChangeOrigin.pullRequest(change).map(ChangeOrigin.PullRequest::number);
            if (shown.equals(Optional.of(pull.number())) || source.equals(Optional.of(pull.number()))) {
                found.add(change);
            } else if (shown.isEmpty()
                    && source.isEmpty()
                    && change.getSpec().supersedes != null
                    && ChangeState.isOpen(change)) {
                revisions.put(change.getSpec().supersedes, change);
            }
        });
        for (int i = 0; i < found.size(); i++) {
            InfrastructureChange earlier = found.get(i);
            Optional.ofNullable(revisions.remove(earlier.getMetadata().getName()))
                    .filter(revision -> Objects.equals(revision.getSpec().requester, earlier.getSpec().requester))
                    .ifPresent(found::add);
        }
        return found;
    }

    private Collection<List<InfrastructureChange>> byRepository(List<InfrastructureChange> changes) {
        Map<String, String> repositories = ClusterObjects.all(client, InfrastructureStack.class).stream()
                .collect(Collectors.toMap(stack -> stack.getMetadata().getName(), stack -> stack.getSpec().repository));
        return changes.stream()
                .collect(Collectors.groupingBy(change ->
                        repositories.getOrDefault(change.getSpec().stacks.getFirst(), "")))
                .values();
    }

    /** The newest change, or the newest of each stack if several stacks are planned together. A split change stands for its members. */
    private static List<InfrastructureChange> current(List<InfrastructureChange> changes) {
        Set<String> uids =
                changes.stream().map(change -> change.getMetadata().getUid()).collect(Collectors.toSet());
        Set<String> superseded =
                changes.stream().map(change -> change.getSpec().supersedes).collect(Collectors.toSet());
        List<InfrastructureChange> left = changes.stream()
                .filter(change -> !superseded.contains(change.getMetadata().getName()))
                .filter(change -> ChangeOrigin.pullRequest(change)
                        .flatMap(ChangeOrigin.PullRequest::parent)
                        .filter(parent -> uids.contains(parent.uid))
                        .isEmpty())
                .toList();
        return left.stream()
                .max(Comparator.comparing((InfrastructureChange change) ->
                                change.getMetadata().getCreationTimestamp())
                        .thenComparingInt(ChangeFinder::sequence))
                .map(newest -> sequence(newest) == 0
                        ? List.of(newest)
                        : left.stream()
                                .filter(change -> sequence(change) == sequence(newest))
                                .toList())
                .orElse(List.of());
    }

    private static int sequence(InfrastructureChange change) {
        return ChangeOrigin.pullRequest(change)
                .map(ChangeOrigin.PullRequest::sequence)
                .orElse(0);
    }

    private static Optional<PullRequestStatus> status(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus()).map(it -> it.pullRequest);
    }

    private static Optional<String> repository(InfrastructureChange change) {
        return status(change).map(it -> it.url).flatMap(PullRequestName::ofUrl).flatMap(PullRequestName::repository);
    }

    private static String describe(InfrastructureChange change) {
        return ChangeIds.of(change) + " (stack " + change.getSpec().stacks.getFirst()
                + repository(change).map(it -> " of " + it).orElse("") + ", " + ChangeState.phase(change) + ")";
    }

    /** The current version of a change that a command is following. */
    public static InfrastructureChange reread(StateClient cluster, InfrastructureChange change) {
        ChangeId id = ChangeIds.of(change);
        return cluster.change(id.namespace(), id.name())
                .orElseThrow(() -> UserError.refused("the change " + id + " was deleted"));
    }
}
