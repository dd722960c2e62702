package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeProblemStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.ForgeFindings;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the roles' checks of their forge accounts. A missing protection is no obstacle; {@code doctor} lists those. */
final class ForgeReadiness {
    /** The first check can come before the attestor has created the ledger's branch, and is repeated when it has. */
    private static final Duration RECHECK = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final Set<String> names;
    private final List<InfrastructureStack> stacks;
    private final Clock clock;

    /** The failed checks from before this run, whose cause the user may have corrected. */
    private final Set<String> outdated = new HashSet<>();

    ForgeReadiness(KubernetesClient client, FolderSettings settings, Clock clock) {
        this.clock = clock;
        this.client = client;
        this.stacks = settings.all(InfrastructureStack.class);
        this.names = settings.all(ChangeRepository.class).stream()
                .map(it -> it.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /** Asks the roles to repeat their failed checks, which they would otherwise do only after minutes. */
    void repeatFailedChecks() {
        for (ChangeRepository repository : repositories()) {
            List<String> failed = Stream.of(Account.values())
                    .flatMap(account -> ForgeFindings.current(repository, account, clock.instant()).stream())
                    .filter(audit -> failure(repository, audit).isPresent())
                    .map(audit -> id(repository, audit))
                    .toList();
            if (outdated.addAll(failed)) {
                repository.setMetadata(repository
                        .getMetadata()
                        .edit()
                        .addToAnnotations(
                                ForgeAuditStatus.REQUEST, clock.instant().toString())
                        .withResourceVersion(null)
                        .build());
                KubeFailure.of(
                        "request a new check of the forge",
                        () -> client.resource(repository).update());
            }
        }
    }

    Optional<Obstacle> obstacle() {
        return Obstacle.worst(repositories().stream()
                .flatMap(repository -> Stream.of(Account.values()).map(account -> obstacle(repository, account))));
    }

    private Optional<Obstacle> obstacle(ChangeRepository repository, Account account) {
        String subject = SettingsSet.key(repository) + ", " + account.name().toLowerCase(Locale.ROOT) + " account: ";
        Optional<ForgeAuditStatus> audit = ForgeFindings.current(repository, account, clock.instant())
                .filter(it -> !outdated.contains(id(repository, it)));
        return audit.isEmpty()
                ? Optional.of(Obstacle.temporary(subject + "its forge permissions are not checked yet"))
                : failure(repository, audit.get()).map(it -> new Obstacle(subject + it.message, it.remedy, RECHECK));
    }

    private Optional<ForgeProblemStatus> failure(ChangeRepository repository, ForgeAuditStatus audit) {
        boolean observed = ForgeFindings.isOnlyObserved(repository, stacks);
        return Stream.ofNullable(audit.problems)
                .flatMap(List::stream)
                .filter(it -> !observed || ForgeFindings.blocksReviews(it))
                .filter(it -> Boolean.TRUE.equals(it.fatal) && !Boolean.TRUE.equals(it.beforeProduction))
                .findFirst();
    }

    private static String id(ChangeRepository repository, ForgeAuditStatus audit) {
        return repository.getMetadata().getName() + " " + audit.account + " " + audit.checkedAt;
    }

    private List<ChangeRepository> repositories() {
        return ClusterObjects.all(client, ChangeRepository.class).stream()
                .filter(it -> it.getSpec().forge != null
                        && names.contains(it.getMetadata().getName()))
                .toList();
    }
}
