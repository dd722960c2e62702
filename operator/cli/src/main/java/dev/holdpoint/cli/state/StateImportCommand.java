package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.stateimport.BackendObject;
import dev.holdpoint.cli.stateimport.ImportBatch;
import dev.holdpoint.cli.stateimport.ImportProgress;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.cli.stateimport.StateImport;
import dev.holdpoint.cli.stateimport.UnimportedStacks;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state import}: uploads a state and opens the change that imports it, for one stack or for all. */
@Command(
        name = "import",
        description = {
            "Opens a change that imports a state into a stack that has none. It requires approval at tier high.",
            "Example: terraform state pull | holdpoint state import prod -",
            "With --all, it does so for each stack that waits for its existing state, and prints one command that approves them. Run it again to continue.",
            "Exit 0 when the change is open; 2 for bad input; 3 when --all must be run again later; 4 when it is refused; 6 without permission."
        })
public final class StateImportCommand extends CliCommand {
    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Parameters(index = "0", arity = "0..1", paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "output of `terraform state pull` or `tofu state pull`; - for standard input")
    private String file;

    @Option(
            names = "--all",
            description =
                    "in place of STACK and FILE: read each state from its local file, or pull it in the stack's folder")
    private boolean all;

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description = "with --all, the root of the clone from which you apply today (default: this folder)")
    private Path checkout;

    @Option(
            names = "--repository",
            paramLabel = "NAME",
            description = "with --all, the ChangeRepository of that clone, if there are several")
    private String repository;

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the change (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(names = "--name", description = "name of the change (default: import-STACK-DIGEST)")
    private String name;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "for the reviewers, such as where the state comes from")
    private String reason = StateImport.DEFAULT_REASON;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "how long to wait for the review to be published; with --all, for each next one (default: ${DEFAULT-VALUE})")
    private int wait = 300;

    @Mixin
    private AwsProfileOption aws = new AwsProfileOption();

    @Override
    protected int run() {
        if (all ? stack != null || name != null : file == null || checkout != null || repository != null) {
            throw UserError.badInput(
                    all
                            ? "--all takes no STACK, FILE or --name"
                            : "give STACK and FILE, or --all; only --all takes --checkout and --repository");
        }
        return all ? importAll() : importOne();
    }

    private int importOne() {
        StateFile given = StateFile.read(file);
        try (KubernetesClient client = options.client()) {
            StateClient cluster = new StateClient(client);
            StateFile state = enforcing(client)
                    .map(it -> new BackendObject(aws, user).inPlaceOf(given, it.getSpec()))
                    .orElse(given);
            terminal.say("State: " + state.summary());
            InfrastructureChange change = new StateImport(stack, namespace, name, reason).open(cluster, state);
            return new ImportProgress(cluster, terminal).follow(change, Duration.ofSeconds(wait));
        }
    }

    private int importAll() {
        try (KubernetesClient client = options.client()) {
            List<InfrastructureStack> stacks = new UnimportedStacks(client).of(repository);
            if (stacks.isEmpty()) {
                terminal.say(
                        "No stack waits for an import: each has its state, only observes, or has no spec.existingState.");
                return Exit.DONE;
            }
            CheckoutStates states = new CheckoutStates(checkout == null ? Path.of(".") : checkout, aws.forEngine(user));
            ImportBatch.Request request = new ImportBatch.Request(
                    namespace, reason, states.root(), options.flags(), Duration.ofSeconds(wait));
            ImportBatch.Outcome outcome = new ImportBatch(client, terminal, request)
                    .run(stacks, it -> new BackendObject(aws, user).inPlaceOf(states.read(it.getSpec()), it.getSpec()));
            if (outcome.left().isEmpty()) {
                return Exit.DONE;
            }
            terminal.say("");
            terminal.say("Not ready for approval: " + String.join(", ", outcome.left())
                    + ". Repeat this import command to continue; it keeps the open imports.");
            return outcome.exit() == Exit.DONE ? Exit.HUMANS : outcome.exit();
        }
    }

    /** The operator refuses such an import in any case, but only after the upload, which nobody can delete. */
    private Optional<InfrastructureStack> enforcing(KubernetesClient client) {
        ClusterOptions.stack(new StateClient(client), stack);
        // An importer needs no permission to read stacks.
        var named = client.resources(InfrastructureStack.class).withName(stack);
        Optional<InfrastructureStack> found = ClusterObjects.permitted("read the stack " + stack, named::get);
        if (found.filter(it -> it.getSpec().observes()).isPresent()) {
            throw UserError.refused("the stack " + stack
                    + " only observes, so Holdpoint stores no state for it. To move the state, run `holdpoint cutover "
                    + stack + "`.");
        }
        return found;
    }
}
