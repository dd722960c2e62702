package dev.holdpoint.app.main;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.agent.AgentFindings;
import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.doctor.LockFindings;
import dev.holdpoint.cli.doctor.OwnAccess;
import dev.holdpoint.cli.doctor.StackFindings;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.cli.stateimport.BackendObject;
import dev.holdpoint.cli.workstation.Login;
import dev.holdpoint.cli.workstation.Workstation;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code doctor}: checks that each security promise holds in this installation, and says how to fix what does not. */
@Command(
        name = "doctor",
        description =
                "Checks an installation, and lists what is broken and what to do before production. It changes no settings and no infrastructure.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:nothing is broken", "5:the cluster does not answer", "6:an administrator must act"})
final class DoctorCommand extends CliCommand {
    @Mixin
    private Results results = new Results();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
            names = "--strict",
            description = "also fail for the steps before production; implied once a policy pins the release")
    private boolean strict;

    @Option(
            names = "--stack",
            paramLabel = "NAME",
            description =
                    "check one stack instead, with a run that tests DNS, the forge, the registry, the plan's cloud sign-in and NetworkPolicies")
    private String stack;

    @Mixin
    private AwsProfileOption aws = new AwsProfileOption();

    @ArgGroup(exclusive = false)
    private Here here;

    /** The options that turn the look from the cluster to this machine. */
    static final class Here {
        @Option(
                names = "--workstation",
                required = true,
                description = "say instead what an agent could do that runs on this machine as you: with your SSH keys,"
                        + " your credentials and the current context of your kubeconfig")
        boolean workstation;

        @Option(
                names = "--roster",
                paramLabel = "FILE",
                description = "whose keys vote (default: the cluster's roster)")
        Path roster;
    }

    /** {@code doctor -o json}. */
    record Answer(String format, boolean well, List<Finding> findings) {
        static Answer of(DoctorReport report) {
            return new Answer(
                    "holdpoint.dev/doctor/v1",
                    report.passes(),
                    report.findings().stream()
                            .map(it -> new Finding(
                                    it.well(), it.what(), it.remedy().orElse(null), it.beforeProduction()))
                            .toList());
        }
    }

    /** @param remedy what to do; with {@code well}, the finding is a warning */
    record Finding(boolean well, String what, String remedy, boolean beforeProduction) {}

    /** Without the options a kubeconfig is not required, since {@code --workstation} also works without a cluster. */
    private KubernetesClient client() {
        return here == null ? cluster.clientOrUnconfigured() : cluster.personsClient();
    }

    @Override
    protected int run() {
        if (stack != null && here != null) {
            throw UserError.badInput("pass either --stack or --workstation");
        }
        try (KubernetesClient client = client()) {
            DoctorChecks checks = new DoctorChecks(client, Clock.systemUTC());
            DoctorReport report = here == null
                    ? new DoctorReport(
                            withLocks(
                                    client,
                                    stack == null
                                            ? checks.findings()
                                            : StackFindings.of(client, stack, terminal::note)),
                            strict || checks.pinsRelease())
                    : new DoctorReport(workstation(client), true);
            String text = here == null ? report.sections() : report.lines(any -> true);
            results.print(terminal, Answer.of(report), any -> terminal.print(text));
            return report.passes() ? Exit.DONE : Exit.STALLED;
        } catch (Unavailable e) {
            terminal.note(e.getMessage());
            return Exit.UNAVAILABLE;
        } catch (Stalled e) {
            terminal.note(e.getMessage());
            return Exit.STALLED;
        }
    }

    private List<DoctorChecks.Finding> withLocks(KubernetesClient client, List<DoctorChecks.Finding> others) {
        List<InfrastructureStack> stacks = ClusterObjects.all(client, InfrastructureStack.class);
        List<DoctorChecks.Finding> all = new ArrayList<>(others);
        all.addAll(new LockFindings(new BackendObject(aws, user)::locks)
                .advice(
                        stack == null
                                ? LockFindings.inDoubt(stacks)
                                : stacks.stream()
                                        .filter(it -> it.getMetadata().getName().equals(stack))
                                        .toList()));
        return all;
    }

    private List<DoctorChecks.Finding> workstation(KubernetesClient client) {
        Optional<Roster> roster = Optional.ofNullable(here.roster).map(SettingsReader::read);
        // Without a kubeconfig the client takes itself for a pod, and has no context.
        boolean configured = client.getConfiguration().getCurrentContext() != null
                || System.getenv("KUBERNETES_SERVICE_HOST") != null;
        List<DoctorChecks.Finding> all = new ArrayList<>(
                new Workstation(Login.current(), configured ? Optional.of(new OwnAccess(client)) : Optional.empty())
                        .findings(roster));
        all.addAll(AgentFindings.ofWorkstation(Login.current()));
        List<String> others = client.getConfiguration().getContexts().stream()
                .filter(context -> !context.equals(client.getConfiguration().getCurrentContext()))
                .map(NamedContext::getName)
                .toList();
        // Asking them could open a browser for each.
        if (!others.isEmpty()) {
            all.add(DoctorChecks.Finding.ill(
                    "an agent can use the other contexts of the kubeconfig too, which were not checked: "
                            + String.join(", ", others),
                    "keep each in a file of its own, and run this again with KUBECONFIG=FILE"));
        }
        return all;
    }
}
