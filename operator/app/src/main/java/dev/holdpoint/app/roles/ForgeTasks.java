package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.forge.webhook.Webhooks;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.reconcile.settings.ForgeAuditor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reloads webhook secrets and audits forge accounts, each in its own thread so that a slow forge delays nothing else. */
final class ForgeTasks implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Webhooks webhooks;
    private final ForgeAuditor auditor;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean leading;

    /**
     * @param role operator or attestor
     * @param address where webhooks are received
     * @param pollSoon run for each authentic webhook delivery
     */
    ForgeTasks(
            String role,
            InetSocketAddress address,
            RoleDependencies parts,
            RoleCredentials credentials,
            Runnable pollSoon) {
        List<Account> accounts = role.equals(RunEndpoint.OPERATOR)
                ? List.of(Account.OPERATOR, Account.READER)
                : List.of(Account.ATTESTOR);
        this.auditor = new ForgeAuditor(
                parts.client(), parts.lister(), parts.ports(), accounts, new RoleAudits(credentials)::of);
        // The Service also sends deliveries to a standby. It accepts them, or the forge would count failures.
        this.webhooks = new Webhooks(address, role, credentials::webhookSecret, () -> {
            if (leading) {
                pollSoon.run();
            }
        });
        threads.add(repeat("webhooks", () -> webhooks.reload(parts.lister().list(ChangeRepository.class))));
    }

    /** Starts what only the leader does. */
    void lead() {
        leading = true;
        threads.add(repeat("forge-audit", auditor));
    }

    private static Thread repeat(String name, Runnable work) {
        Housekeeping logged = Housekeeping.of(new Housekeeping.Task(name, work));
        return Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                while (true) {
                    logged.run();
                    Thread.sleep(INTERVAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        webhooks.close();
    }
}
