package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.doctor.ForgeFindings;
import dev.holdpoint.cli.doctor.StackFindings;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.review.derive.StackUpstreams;
import dev.holdpoint.review.text.Sentences;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks, while stacks still observe, what their imports and their applies will need.
 *
 * @param cluster any of the stacks, which are all in one repository
 */
record CutoverChecks(
        ClusterStack cluster, List<StackFile> files, Workplace user, Clock clock, Consumer<String> progress) {
    DoctorReport report(boolean checkRun) {
        boolean strict = new DoctorChecks(cluster.client(), clock).pinsRelease();
        List<Finding> all = new ArrayList<>(ofEach(this::ofStack));
        all.addAll(ofEach(file -> new WriteBackChecks(file, user).findings()));
        all.addAll(limits());
        all.addAll(forge(strict));
        requiredChecks().ifPresent(all::add);
        if (cluster.repository().getSpec().stateCopies == null) {
            all.addAll(ofEach(CutoverChecks::onlyInCluster));
        }
        // The check run takes a pod, so it waits until the rest is in order.
        if (checkRun && new DoctorReport(all, strict).passes()) {
            all.addAll(ofEach(file -> StackFindings.of(cluster.client(), file.name(), progress).stream()
                    .map(CutoverChecks::skippable)
                    .toList()));
        }
        return new DoctorReport(all, strict);
    }

    /** The denials are added only after the import, when the pipeline is off, so their sizes are checked now. */
    private List<Finding> limits() {
        Map<String, StackSpec> next = StackFile.writingBack(files);
        Map<String, S3Backend> backends = new TreeMap<>();
        next.forEach((name, spec) -> backends.put(name, S3Backend.of(spec).orElseThrow()));
        try {
            RoleModules.of(files.getFirst().folder(), user.engine()).denials(backends);
            OuterPolicies.of(cluster, next, user).ofBuckets();
            return List.of();
        } catch (Stalled e) {
            return List.of(Finding.ill(e.getMessage(), "correct that, or cut some stacks over with --no-write-back"));
        }
    }

    private static List<Finding> onlyInCluster(StackFile file) {
        return file.next().getSpec().backend != null
                ? List.of()
                : List.of(Finding.warning(
                        "after the cutover, the newest state exists only in this cluster, and would be lost with it",
                        (file.applied().getSpec().observe.backend.equals("s3")
                                        ? "add --write-back to keep your bucket current, or "
                                        : "")
                                + "set spec.stateCopies of the ChangeRepository (docs/operate/disaster-recovery.md)"));
    }

    /** Lists a finding once, and names its stacks unless all have it. */
    private List<Finding> ofEach(Function<StackFile, List<Finding>> check) {
        Map<Finding, Set<String>> found = new LinkedHashMap<>();
        files.forEach(file -> check.apply(file)
                .forEach(it -> found.computeIfAbsent(it, any -> new TreeSet<>()).add(file.name())));
        return found.entrySet().stream()
                .map(it -> it.getValue().size() == files.size()
                        ? it.getKey()
                        : it.getKey().about(String.join(", ", it.getValue())))
                .toList();
    }

    private List<Finding> ofStack(StackFile file) {
        List<Finding> all = new ArrayList<>(earlierStacks(file.applied().getSpec()));
        if (file.next().getSpec().existingState != null) {
            all.add(importer(file));
        }
        all.addAll(new ApplyIdentity(file, user.engine()).findings());
        return all;
    }

    /** A test can fail for something that this stack does not need, such as DNS. */
    private static Finding skippable(Finding finding) {
        return finding.well() || finding.beforeProduction()
                ? finding
                : Finding.ill(
                        finding.what(),
                        finding.remedy().orElse("") + ". If the stack's runs do not need this, add --skip-check-run");
    }

    /**
     * An observing stack applies nothing that production could wait for. An enforcing stack reads an observing upstream with its own
     * cloud identity, and gets no secret arguments for that.
     */
    private List<Finding> earlierStacks(StackSpec spec) {
        List<Finding> all = new ArrayList<>();
        for (InfrastructureStack other : cluster.allStacks()) {
            String name = other.getMetadata().getName();
            boolean observes = other.getSpec().observes();
            if (observes
                    && StackUpstreams.names(spec).contains(name)
                    && NextVersion.hasSecretArguments(other.getSpec())) {
                all.add(Finding.ill(
                        "the upstream " + name + " still observes, and its backend cannot be read without its secrets",
                        "cut that one over first: holdpoint cutover " + name));
            } else if (observes
                    && spec.staging != null
                    && name.equals(spec.staging.stack)
                    && files.stream().noneMatch(it -> it.name().equals(name))) {
                all.add(Finding.ill(
                        "the staging stack " + name + " still observes",
                        "name it in this command too, or cut it over first: holdpoint cutover " + name));
            }
        }
        return all;
    }

    private Finding importer(StackFile file) {
        String login = cluster.states().user();
        boolean listed = file.applied().getSpec().requesters.stream()
                .anyMatch(it ->
                        it.equals(login) || (it.endsWith(":*") && login.startsWith(it.substring(0, it.length() - 1))));
        var roster = file.editor().roster();
        boolean person = roster.barred(new Origin(login, Set.of())).ok().isPresent()
                && roster.content().agents().stream()
                        .noneMatch(agent -> agent.account().equals(login));
        return listed && person
                ? Finding.well(Sentences.visible(login) + " may request the import")
                : Finding.ill(
                        Sentences.visible(login) + " may not request the import",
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
