package dev.holdpoint.app.main;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.forge.webhook.Webhooks;
import dev.holdpoint.ports.ForgeAudit.Account;
import dev.holdpoint.ports.RunEndpoint;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.reconcile.settings.ForgeAuditor;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Reloads webhook secrets and audits forge accounts, each in its own thread so that a slow forge delays nothing else. */
final class ForgeTasks implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Webhooks webhooks;
    private final List<Thread> threads;

    /**
     * @param role operator or attestor
     * @param pollSoon run for each authentic webhook delivery
     */
    ForgeTasks(String role, RoleDependencies parts, RoleCredentials credentials, Runnable pollSoon) {
        KubernetesClient client = parts.client();
        List<Account> accounts = role.equals(RunEndpoint.OPERATOR)
                ? List.of(Account.OPERATOR, Account.READER)
                : List.of(Account.ATTESTOR);
        this.webhooks = new Webhooks(new InetSocketAddress(Webhooks.PORT), role, credentials::webhookSecret, pollSoon);
        this.threads = List.of(
                repeat(
                        "webhooks",
                        () -> webhooks.reload(
                                client.resources(ChangeRepository.class).list().getItems())),
                repeat(
                        "forge-audit",
                        new ForgeAuditor(client, parts.ports(), accounts, new RoleAudits(credentials)::of)));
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
