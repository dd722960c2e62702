package dev.holdpoint.reconcile.settings;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeProblemStatus;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Audits a role's own forge accounts, and writes the results into each ChangeRepository's status for doctor. */
public final class ForgeAuditor implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ForgeAuditor.class);
    private static final Duration INTERVAL = Duration.ofMinutes(ForgeAuditStatus.INTERVAL_MINUTES);

    /** Repeated requests by annotation must not use up the forge's rate limit. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(30);

    private static final int MAX_ROWS = 32;
    private static final int MAX_TEXT = 1024;

    private final KubernetesClient client;
    private final Lister lister;
    private final Ports ports;
    private final List<Account> accounts;
    private final BiFunction<ChangeRepository, Account, ForgeAudit> audits;
    private final Map<String, Result> byUid = new ConcurrentHashMap<>();
    private final RepositoryTasks<ChangeRepository> tasks;

    /**
     * @param at by the steady clock
     * @param ledgerOpen whether the ledger's branch existed, which the audits look at
     * @param failures how many audits in a row had a fatal problem
     */
    private record Result(
            Long generation,
            String request,
            Instant at,
            boolean ledgerOpen,
            int failures,
            List<ForgeAuditStatus> audits) {
        boolean isOutdated(ChangeRepository repository, Instant now) {
            return !Objects.equals(generation, repository.getMetadata().getGeneration())
                    || !now.isBefore(at.plus(request.equals(requestOf(repository)) ? interval() : SHORTEST_INTERVAL));
        }

        /** Doubles up to eight minutes after a fatal problem: someone may be in the middle of the setup. */
        private Duration interval() {
            return failures == 0 ? INTERVAL : SHORTEST_INTERVAL.multipliedBy(1L << Math.min(failures - 1, 4));
        }
    }

    /** @param audits is asked only for repositories that are in force */
    public ForgeAuditor(
            KubernetesClient client,
            Lister lister,
            Ports ports,
            List<Account> accounts,
            BiFunction<ChangeRepository, Account, ForgeAudit> audits) {
        this.client = client;
        this.lister = lister;
        this.ports = ports;
        this.accounts = List.copyOf(accounts);
        this.audits = audits;
        this.tasks = new RepositoryTasks<>("forge-audit", it -> it.getMetadata().getUid(), ports.steady());
    }

    /** Runs the audits that are due. One thread calls this at a time. */
    @Override
    public void run() {
        List<ChangeRepository> repositories = lister.list(ChangeRepository.class);
        byUid.keySet()
                .retainAll(repositories.stream()
                        .map(it -> it.getMetadata().getUid())
                        .toList());
        tasks.run(repositories, this::report);
    }

    private void report(ChangeRepository repository) {
        if (repository.getSpec().forge == null) {
            write(repository, List.of());
            return;
        }
        String uid = repository.getMetadata().getUid();
        Instant now = ports.steady().instant();
        Result last = byUid.get(uid);
        boolean current = last != null && !last.isOutdated(repository, now);
        if (current && last.ledgerOpen()) {
            write(repository, last.audits());
            return;
        }
        History history;
        try {
            history = ports.ledgers().apply(repository).read(Optional.empty());
        } catch (LedgerStopped e) {
            // The repository's status reports that, and the account is not its cause.
            return;
        } catch (Stalled | Unavailable e) {
            write(repository, unreadable(repository, e));
            throw e;
        }
        boolean ledgerOpen = !history.proven().isEmpty();
        if (current && !ledgerOpen) {
            write(repository, last.audits());
        } else if (isInForce(repository, history)) {
            List<ForgeAuditStatus> results =
                    accounts.stream().map(account -> check(repository, account)).toList();
            boolean fatal =
                    results.stream().flatMap(audit -> audit.problems.stream()).anyMatch(problem -> problem.fatal);
            int failures = fatal ? (last == null ? 0 : last.failures()) + 1 : 0;
            byUid.put(
                    uid,
                    new Result(
                            repository.getMetadata().getGeneration(),
                            requestOf(repository),
                            now,
                            ledgerOpen,
                            failures,
                            results));
            write(repository, results);
        }
    }

    /** No other status shows that the attestor's token is refused. The time is rounded, so that retries seldom write. */
    private List<ForgeAuditStatus> unreadable(ChangeRepository repository, RuntimeException why) {
        Problem problem = new Problem(
                true,
                "not checked: " + why.getMessage(),
                why instanceof Stalled
                        ? "correct that; the credentials are in the Secret " + word(accounts.getFirst())
                                + "-git in holdpoint-system (docs/install/forges.md#rotate-a-token)"
                        : "check that pods can reach the forge (docs/install/cluster-settings.md#networks)");
        return accounts.stream()
                .map(account -> audit(repository, account, List.of(problem), ChronoUnit.MINUTES))
                .toList();
    }

    private static String requestOf(ChangeRepository repository) {
        return Optional.ofNullable(repository.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ForgeAuditStatus.REQUEST))
                .orElse("");
    }

    /** The token goes to the address in the settings, so their signatures are verified here; the status is not trusted. */
    private boolean isInForce(ChangeRepository repository, History history) {
        SettingsVerifier verifier = ports.settingsVerifier();
        return verifier.roster(history::settings) instanceof SettingsVerifier.Finding.InForce<Roster>(var roster)
                && verifier.standing(repository, roster, history::settings) instanceof Standing.InForce;
    }

    private ForgeAuditStatus audit(
            ChangeRepository repository, Account account, List<Problem> problems, ChronoUnit precision) {
        ForgeAuditStatus status = new ForgeAuditStatus();
        status.account = word(account);
        status.checkedAt = ports.clock().instant().truncatedTo(precision).toString();
        status.observedGeneration = repository.getMetadata().getGeneration();
        status.problems = problems.stream()
                .sorted(Comparator.comparing(Problem::fatal).reversed())
                .limit(MAX_ROWS)
                .map(ForgeAuditor::status)
                .toList();
        return status;
    }

    /** An account that cannot be checked may be an administrator's, so a failed check is fatal. */
    private ForgeAuditStatus check(ChangeRepository repository, Account account) {
        RepositorySpec spec = repository.getSpec();
        List<Problem> problems = new ArrayList<>();
        ForgeAudit.BaseRules rules = ForgeAudit.BaseRules.NONE;
        try {
            ForgeAudit audit = audits.apply(repository, account);
            problems.addAll(audit.audit(account, spec.baseBranch, spec.forge, CommitStyle.of(spec)));
            if (account == Account.OPERATOR) {
                rules = audit.baseRules(spec.baseBranch);
            }
        } catch (Unavailable e) {
            problems.add(new Problem(true, "not checked: " + e.getMessage(), "wait until the forge answers again"));
        } catch (Stalled e) {
            problems.add(new Problem(
                    true, "not checked: " + e.getMessage(), "set it up as docs/install/forges.md describes"));
        } catch (RuntimeException e) {
            // Recorded like any failure, or the forge would be asked again at every run.
            LOG.error("audit repository={} bug", repository.getMetadata().getName(), e);
            problems.add(new Problem(
                    true, "not checked: " + e.getClass().getSimpleName(), "report this bug with the role's log"));
        }
        ForgeAuditStatus status = audit(repository, account, problems, ChronoUnit.SECONDS);
        status.requiredChecks = rules.requiredChecks().isEmpty()
                ? null
                : rules.requiredChecks().stream()
                        .limit(MAX_ROWS)
                        .map(ForgeAuditor::line)
                        .toList();
        status.bypassesSignatures = rules.signatures() == ForgeAudit.Signatures.BYPASSED ? true : null;
        return status;
    }

    private static ForgeProblemStatus status(Problem problem) {
        ForgeProblemStatus status = new ForgeProblemStatus();
        status.fatal = problem.fatal();
        status.beforeProduction = problem.beforeProduction() ? true : null;
        status.blocksMerge = problem.blocksMerge() ? true : null;
        status.message = line(problem.message());
        status.remedy = line(problem.remedy());
        return status;
    }

    /** The text can quote the forge, and doctor prints it to a terminal. */
    private static String line(String text) {
        return Excerpt.marked(text.replaceAll("\\p{Cc}+", " "), MAX_TEXT);
    }

    private static String word(Account account) {
        return account.name().toLowerCase(Locale.ROOT);
    }

    /** Replaces this role's entries. After a conflict with the other role, the next run writes them without a new audit. */
    private void write(ChangeRepository listed, List<ForgeAuditStatus> own) {
        ChangeRepository repository = client.getKubernetesSerialization().clone(listed);
        SettingsStatus status = Objects.requireNonNullElseGet(repository.getStatus(), SettingsStatus::new);
        List<ForgeAuditStatus> before = Objects.requireNonNullElse(status.forgeAudits, List.of());
        List<ForgeAuditStatus> after = new ArrayList<>(before);
        after.removeIf(
                audit -> accounts.stream().anyMatch(account -> word(account).equals(audit.account)));
        after.addAll(own);
        after.sort(Comparator.comparing(audit -> String.valueOf(audit.account)));
        var json = client.getKubernetesSerialization();
        if (!json.asJson(after).equals(json.asJson(before))) {
            status.forgeAudits = after.isEmpty() ? null : after;
            repository.setStatus(status);
            client.resource(repository).updateStatus();
        }
    }
}
