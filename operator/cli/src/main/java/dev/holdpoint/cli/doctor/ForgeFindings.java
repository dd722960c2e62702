package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeProblemStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Shows the forge audits that the roles wrote into a repository's status, so that doctor needs no token. */
public final class ForgeFindings {
    private static final Duration OUTDATED = Duration.ofMinutes(2L * ForgeAuditStatus.INTERVAL_MINUTES);

    private ForgeFindings() {}

    /** Whether the repository has stacks, and all of them only observe. */
    public static boolean isOnlyObserved(ChangeRepository repository, List<InfrastructureStack> stacks) {
        List<StackSpec> own = stacks.stream()
                .map(InfrastructureStack::getSpec)
                .filter(spec -> repository.getMetadata().getName().equals(spec.repository))
                .toList();
        return !own.isEmpty() && own.stream().allMatch(StackSpec::observes);
    }

    /** Empty for a repository without a forge. */
    public static List<Finding> of(ChangeRepository repository, Instant now) {
        return of(repository, now, false);
    }

    /** @param observed whether nothing is applied or merged yet, so that merge rights and branch protection can wait */
    static List<Finding> of(ChangeRepository repository, Instant now, boolean observed) {
        List<Finding> findings = new ArrayList<>();
        if (repository.getSpec().forge == null) {
            return findings;
        }
        String name = repository.getMetadata().getName();
        boolean problems = false;
        for (Account account : Account.values()) {
            String subject = "ChangeRepository " + name + ", " + word(account) + " account: ";
            Optional<ForgeAuditStatus> audit = current(repository, account, now);
            if (audit.isEmpty()) {
                findings.add(Finding.ill(
                        subject + "no recent check of its forge permissions",
                        "wait a minute after a change of settings; then see kubectl logs -n holdpoint-system deployment/"
                                + (account == Account.ATTESTOR ? "attestor" : "operator")));
                continue;
            }
            String checked = " (checked " + audit.get().checkedAt + ")";
            List<ForgeProblemStatus> all = Objects.requireNonNullElse(audit.get().problems, List.of());
            List<ForgeProblemStatus> found = all.stream()
                    .filter(problem -> !observed || blocksReviews(problem))
                    .toList();
            if (found.size() < all.size()) {
                findings.add(Finding.well(subject + "its stacks only observe, so " + (all.size() - found.size())
                        + " of the forge's settings can wait until a cutover" + checked));
            } else if (found.isEmpty()) {
                findings.add(Finding.well(subject + "no problem found on the forge" + checked));
            }
            found.forEach(problem -> findings.add(finding(subject + problem.message + checked, problem)));
            problems |= !found.isEmpty();
        }
        if (!observed && repository.getSpec().forge.branchRules != BranchRules.All) {
            findings.add(Finding.warning(
                    "ChangeRepository " + name
                            + ": an approved change does not wait for missing checks, required reviews, code owners,"
                            + " requests for changes, drafts or a merge that would be refused",
                    "set spec.forge.branchRules to All and sign it (docs/install/forges.md#branch-rules)"));
        }
        if (problems) {
            findings.add(Finding.warning(
                    "ChangeRepository " + name + ": a fix on the forge can take " + ForgeAuditStatus.INTERVAL_MINUTES
                            + " minutes to show here",
                    "to check now: kubectl annotate changerepository " + name + " --overwrite "
                            + ForgeAuditStatus.REQUEST + "=\"$(date +%s)\""));
        }
        return findings;
    }

    /** Whether a problem stops more than applies and merges. */
    public static boolean blocksReviews(ForgeProblemStatus problem) {
        return Boolean.TRUE.equals(problem.fatal)
                && !Boolean.TRUE.equals(problem.beforeProduction)
                && !Boolean.TRUE.equals(problem.blocksMerge);
    }

    private static Finding finding(String what, ForgeProblemStatus problem) {
        String remedy = Objects.requireNonNullElse(problem.remedy, "see docs/install/forges.md");
        if (Boolean.TRUE.equals(problem.beforeProduction)) {
            return Finding.todo(what, remedy);
        }
        return Boolean.FALSE.equals(problem.fatal) ? Finding.warning(what, remedy) : Finding.ill(what, remedy);
    }

    /** The account's audit, unless it is old or of other settings. */
    public static Optional<ForgeAuditStatus> current(ChangeRepository repository, Account account, Instant now) {
        return Optional.ofNullable(repository.getStatus()).map(status -> status.forgeAudits).stream()
                .flatMap(List::stream)
                .filter(audit -> word(account).equals(audit.account))
                .filter(audit -> Objects.equals(
                        audit.observedGeneration, repository.getMetadata().getGeneration()))
                .filter(audit -> isRecent(audit, now))
                .findFirst();
    }

    private static boolean isRecent(ForgeAuditStatus audit, Instant now) {
        try {
            return audit.checkedAt != null
                    && Instant.parse(audit.checkedAt).plus(OUTDATED).isAfter(now);
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private static String word(Account account) {
        return account.name().toLowerCase(Locale.ROOT);
    }
}
