package dev.holdpoint.app.roles;

import dev.holdpoint.app.credentials.ReaderRunApi;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.RoleFiles;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.runs.PlanLogAllowance;
import dev.holdpoint.reconcile.runs.PlanLogRunApi;
import java.util.Map;
import picocli.CommandLine.Command;

/** The controller: branches, plans, previews and merges. */
@Command(
        name = "operator",
        mixinStandardHelpOptions = true,
        description = "The controller: makes branches, plans, previews and merges. Runs in the cluster.")
public final class OperatorCommand extends RoleCommand {
    public OperatorCommand(PodLayout layout) {
        super(RunEndpoint.OPERATOR, layout);
    }

    @Override
    RoleCredentials credentials(RoleFiles files) {
        return RoleCredentials.ofOperator(mounted(RoleFiles.GIT), files.decryption());
    }

    @Override
    Working assemble(RoleDependencies parts, Adapters adapters, RoleFiles files, RoleCredentials credentials) {
        ControllerWiring controller = new ControllerWiring(
                parts, files.signer(mounted(RoleFiles.KEY)), Installation.concurrentPlans(System.getenv()));
        RunApi desk = new PlanLogRunApi(
                ReaderRunApi.of(controller, parts, credentials),
                adapters.logs(),
                new PlanLogAllowance(
                        Installation.stateStore(System.getenv()), parts.ports().steady()),
                controller.reconciler().changes()::byUid);
        return new Working(
                Map.of("changes", controller.reconciler(), "pull-requests", controller.pullRequests()),
                desk,
                controller.watch(),
                controller::pollSoon);
    }
}
