package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.doctor.ForgeFindings;
import dev.holdpoint.cli.doctor.StackFindings;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.review.text.Sentences;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks, while a stack still observes, what its import and its applies will need. */
record CutoverChecks(ClusterStack cluster, StackFile file, String engine, Clock clock, Consumer<String> progress) {
    DoctorReport report(boolean checkRun) {
        boolean strict = new DoctorChecks(cluster.client(), clock).pinsRelease();
        List<Finding> all = new ArrayList<>(earlierStacks());
        if (file.existingState().isPresent()) {
            all.add(importer());
        }
        all.addAll(new ApplyIdentity(file, engine).findings());
        all.addAll(forge(strict));
        requiredChecks().ifPresent(all::add);
        if (cluster.repository().getSpec().stateCopies == null) {
            all.add(Finding.warning(
                    "after the cutover, the newest state exists only in this cluster, and would be lost with it",
                    "set spec.stateCopies of the ChangeRepository (docs/operate/disaster-recovery.md)"));
        }
        // The check run takes a pod, so it waits until the rest is in order.
        if (checkRun && new DoctorReport(all, strict).passes()) {
            StackFindings.of(cluster.client(), cluster.name(), progress).stream()
                    .map(CutoverChecks::skippable)
                    .forEach(all::add);
        }
        return new DoctorReport(all, strict);
    }

    /** A test can fail for something that this stack does not need, such as DNS. */
    private static Finding skippable(Finding finding) {
        return finding.well() || finding.beforeProduction()
                ? finding
                : Finding.ill(
                        finding.what(),
                        finding.remedy().orElse("") + ". If the stack's runs do not need this, add --skip-check-run");
    }

    /** An observing stack publishes no outputs to an enforcing one, and applies nothing that production could wait for. */
    private List<Finding> earlierStacks() {
        StackSpec spec = file.applied().getSpec();
        Set<String> needed = Stream.concat(
                        Stream.ofNullable(spec.upstreams).flatMap(List::stream).map(it -> it.stack),
                        Stream.ofNullable(spec.staging).map(it -> it.stack))
                .collect(Collectors.toSet());
        return cluster.allStacks().stream()
                .filter(it -> it.getSpec().observes()
                        && needed.contains(it.getMetadata().getName()))
                .map(it -> it.getMetadata().getName())
                .map(other -> Finding.ill(
                        cluster.name() + " depends on the stack " + other + ", which still observes",
                        "cut that one over first: holdpoint cutover " + other))
                .toList();
    }

    private Finding importer() {
        String user = cluster.states().user();
        boolean listed = file.applied().getSpec().requesters.stream()
                .anyMatch(it ->
                        it.equals(user) || (it.endsWith(":*") && user.startsWith(it.substring(0, it.length() - 1))));
        var roster = file.editor().roster();
        boolean person = roster.barred(new Origin(user, Set.of())).ok().isPresent()
                && roster.content().agents().stream()
                        .noneMatch(agent -> agent.account().equals(user));
        return listed && person
                ? Finding.well(Sentences.visible(user) + " may request the import")
                : Finding.ill(
                        Sentences.visible(user) + " may not request the import",
                        "add this Kubernetes user to "
                                + (listed
                                        ? "your accounts on the roster (docs/policy/change-settings.md)"
                                        : "the requesters " + file.howToEdit()));
    }

    /** The roles' last audit may be from before the user's fix, so a failed one is repeated. */
    private List<Finding> forge(boolean strict) {
        ChangeRepository before = cluster.repository();
        List<Finding> findings = ForgeFindings.of(before, clock.instant());
        if (new DoctorReport(findings, strict).passes()) {
            return findings;
        }
        progress.accept("Checking the forge's permissions and branch protection again.");
        ClusterObjects.request(cluster.client(), "request a new check of the forge", before, ForgeAuditStatus.REQUEST);
        // At the time limit the earlier findings stand. Each says when it was checked.
        cluster.await(() -> {
            ChangeRepository now = cluster.repository();
            return Stream.of(ForgeAudit.Account.values())
                    .noneMatch(it -> checkedAt(now, it).equals(checkedAt(before, it)));
        });
        return ForgeFindings.of(cluster.repository(), clock.instant());
    }

    /** Only the team knows which checks end with its old pipeline. */
    private Optional<Finding> requiredChecks() {
        ChangeRepository repository = cluster.repository();
        RepositorySpec spec = repository.getSpec();
        if (spec.forge != null && ForgeProfile.of(spec.forge.type).requiresWholePipeline()) {
            return Optional.of(Finding.warning(
                    "with Pipelines must succeed, an approved change waits for a pipeline of your own",
                    "when you remove the Terraform jobs, keep one job that runs for every merge request"));
        }
        return ForgeFindings.current(repository, ForgeAudit.Account.OPERATOR, clock.instant())
                .map(audit -> audit.requiredChecks)
                .map(
                        checks -> Finding.warning(
                                spec.baseBranch + " requires these checks: "
                                        + Sentences.visible(String.join(", ", checks)),
                                "stop requiring those that your old pipeline will no longer report for this stack, or its approved changes wait for them"));
    }

    private Optional<String> checkedAt(ChangeRepository repository, ForgeAudit.Account account) {
        return ForgeFindings.current(repository, account, clock.instant()).map(audit -> audit.checkedAt);
    }
}
