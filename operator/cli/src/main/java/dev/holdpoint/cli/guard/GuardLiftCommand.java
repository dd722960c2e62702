package dev.holdpoint.cli.guard;

import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.route.InstallerRoute;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.review.derive.Disposal;
import dev.holdpoint.review.text.LiftsFile;
import dev.holdpoint.settings.edit.SettingsYaml;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code guard lift}: writes a lift into the guard's file, signs it, and delivers it once it has enough signatures. */
@Command(
        name = "lift",
        description = {
            "Lifts guards for a refused change, or for one address: signs the guard's next version, and says who else must. In a clone whose repository has the settings, it opens a pull request; elsewhere, or with --dir, --kubeconfig or --context, it edits the installation's folder and applies that. For a resource that"
                    + " stores data it asks for a tested backup, unless the stack checks recovery points.",
            "Exit 0 when the lift is in force; 2 for bad input; 3 when others must sign; 5 when it is not in force yet; 6 when an administrator must act."
        })
public final class GuardLiftCommand extends CliCommand {
    private static final int DIGEST_LENGTH = 32;

    @ArgGroup(multiplicity = "1")
    private Subject subject;

    private static final class Subject {

        @Option(
                names = "--for",
                paramLabel = "CHANGE",
                description =
                        "lift all that this change was refused for, and only for those resources and effects: its name, or its pull request's number or URL")
        private String change;

        @ArgGroup(exclusive = false)
        private GuardedAddress guarded;
    }

    private static final class GuardedAddress {
        @Parameters(index = "0", paramLabel = "GUARD", description = "name of the DeletionGuard")
        private String name;

        @Parameters(index = "1", paramLabel = "ADDRESS", description = "the resource's address in the state")
        private String address;
    }

    @Option(
            names = "--confirm",
            paramLabel = "DIGEST",
            description =
                    "with --for and no pull request: sign without asking, if the list of lifts is still the one for which an earlier run printed this digest")
    private String confirmed;

    /** Of the lifts that this run has listed. */
    private String digest = "";

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "the folder with the settings, or the guard's file (default: this folder, one that you installed from, or ~/holdpoint)")
    private Path folder;

    @Mixin
    private LiftOptions options = new LiftOptions();

    @ArgGroup(exclusive = false)
    private OtherStackOptions other;

    @Mixin
    private MaskedAddresses masked = new MaskedAddresses();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private RouteOptions routing = new RouteOptions();

    public GuardLiftCommand() {}

    public GuardLiftCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        Optional<LedgerSettings> ledger =
                folder == null && cluster.flags().isEmpty() ? routing.ledgerIfInRepository(terminal) : Optional.empty();
        if (ledger.isPresent()) {
            SettingsRoute route = new PullRequestRoute(ledger.get(), terminal, routing.timeout());
            return liftBy(route, () -> RefusedChange.inGit(ledger.get(), subject.change, terminal));
        }
        try (KubernetesClient client = cluster.client()) {
            SettingsRoute route = new InstallerRoute(client, Optional.ofNullable(folder), terminal, routing.timeout());
            return liftBy(route, () -> RefusedChange.inCluster(client, subject.change));
        }
    }

    private int liftBy(SettingsRoute route, Supplier<RefusedChange> refused) {
        return subject.change == null
                ? forAddress(AppliedGuard.read(route, subject.guarded.name), subject.guarded.address)
                : forChange(route, refused.get());
    }

    private int forAddress(AppliedGuard applied, String address) {
        if (other != null) {
            WantedLifts wanted = new WantedLifts(applied, List.of(other.lift(applied, address)));
            wanted.lines().forEach(terminal::say);
            return lift(
                    List.of(wanted),
                    "holdpoint guard lift " + applied.name() + " " + ShellWord.of(address) + other.flags(),
                    "propose the change again");
        }
        if (applied.allowsMaintenance()) {
            throw UserError.badInput(
                    "this stack's policies have `maintenance: true`, so a lift must name its resource and effect. Propose the change, and run the command that its refusal prints");
        }
        LiftStatus lift = new LiftStatus();
        lift.address = address;
        lift.needsBackup = needsBackup(applied.stack(), applied.covered(address), address);
        return lift(
                List.of(new WantedLifts(applied, List.of(lift))),
                "holdpoint guard lift " + applied.name() + " " + ShellWord.of(address)
                        + (lift.needsBackup && options.declinesBackup() ? " --no-backup" : ""),
                "propose the change again");
    }

    private int forChange(SettingsRoute route, RefusedChange refused) {
        if (other != null) {
            throw UserError.badInput("--from-stack needs a guard and an address instead of --for");
        }
        LiftsFile needs = refused.needs();
        masked.complete(needs.lifts(), terminal::ask);
        List<WantedLifts> wanted = WantedLifts.of(route, needs.stack(), needs.lifts());
        terminal.say("On the stack " + needs.stack() + ", " + refused.name() + " needs these lifts:");
        wanted.stream().flatMap(WantedLifts::lines).distinct().forEach(terminal::say);
        digest = Sha256.of((List.of(needs.stack()) + SettingsYaml.text(List.of(), needs.lifts()))
                        .getBytes(StandardCharsets.UTF_8))
                .shortName(DIGEST_LENGTH);
        if (confirmed != null && !confirmed.equals(digest)) {
            throw UserError.badInput(
                    "nothing was signed: these are other lifts than --confirm was for. Read them, and run the command without it");
        }
        return lift(wanted, "holdpoint guard lift --for " + refused.name(), needs.planAgain());
    }

    /** @param command completes the same lifts once others have signed */
    private int lift(List<WantedLifts> all, String command, String nextStep) {
        options.check(all.stream().flatMap(it -> it.lifts().stream()).distinct().toList());
        List<String> notes = new ArrayList<>();
        if (options.waivesData()
                && all.stream().flatMap(it -> it.lifts().stream()).noneMatch(it -> it.needsBackup)) {
            notes.add("Note: none of these lifts needs a backup, so --data-not-needed is not recorded.");
        }
        SettingsRoute route = all.getFirst().guard().route();
        String title = "Lift the guards of " + all.getFirst().guard().guard().getSpec().stack + " for "
                + all.stream().flatMap(it -> it.addresses().stream()).distinct().collect(Collectors.joining(", "));
        if (route.isUnderWay(title)) {
            return Exit.HUMANS;
        }
        LiftSigner signer = new LiftSigner(terminal, options, routing.key(), wanted -> {
            if (subject.change != null) {
                route.confirmLoss(wanted.addresses(), digest, confirmed != null);
            }
        });
        boolean complete = route.deliver(
                title, all.stream().map(wanted -> signer.lift(wanted, notes)).toList());
        if (complete) {
            terminal.say("The lift is in force. Now " + nextStep
                    + ": a change that was opened before the lift stays refused.");
        } else {
            route.howToFinish(
                            command + (folder == null ? "" : " --dir " + ShellWord.of(folder)) + cluster.flags(),
                            nextStep)
                    .forEach(terminal::say);
        }
        notes.forEach(terminal::say);
        return complete ? Exit.DONE : Exit.HUMANS;
    }

    private boolean needsBackup(StackSpec stack, TypeFacts facts, String address) {
        if (!facts.holds().stateful()
                || Disposal.until(stack, user.clock().instant()).isPresent()) {
            return false;
        }
        if (stack.recoveryPoints != null
                && DataKind.ofType(facts.type()).isPresent()
                && Address.stack(address).isEmpty()) {
            terminal.say("No backup record is needed: Holdpoint waits for a recovery point before it destroys "
                    + address + ".");
            return false;
        }
        return true;
    }
}
