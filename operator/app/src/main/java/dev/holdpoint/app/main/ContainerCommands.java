package dev.holdpoint.app.main;

import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.app.roles.AttestorCommand;
import dev.holdpoint.app.roles.OperatorCommand;
import dev.holdpoint.app.runs.RunCommand;
import dev.holdpoint.app.services.CanaryCommand;
import dev.holdpoint.app.services.ProviderCacheCommand;
import dev.holdpoint.app.services.RetentionCommand;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The commands of Holdpoint's containers, as its Deployments and Jobs write them. They start without the parser, which is slow. */
final class ContainerCommands {
    private ContainerCommands() {}

    /** Empty for any other words. */
    static Optional<Callable<Integer>> literally(PodLayout layout, String... args) {
        if (args.length != 1) {
            return RunCommand.literally(layout.root(), args).map(run -> run);
        }
        return switch (args[0]) {
            case "operator" -> Optional.of(new OperatorCommand(layout));
            case "attestor" -> Optional.of(new AttestorCommand(layout));
            case "canary" -> Optional.of(new CanaryCommand(layout));
            case "retention" -> Optional.of(new RetentionCommand(layout));
            case "provider-cache" -> Optional.of(new ProviderCacheCommand(layout));
            default -> Optional.empty();
        };
    }
}
