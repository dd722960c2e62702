package dev.holdpoint.cli.admin;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.route.DraftCommand;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stack retire}: drafts that edit of the settings. */
@Command(
        name = "retire",
        abbreviateSynopsis = true,
        description = {
            "Opens a pull request after which a stack plans nothing more, and its folder may be deleted. Nothing is destroyed, and its last state is kept.",
            RouteOptions.EXIT
        })
public final class StackRetireCommand extends DraftCommand {
    @Parameters(index = "0", paramLabel = "STACK", description = "name of the stack")
    private String name;

    public StackRetireCommand() {}

    public StackRetireCommand(UserSession user) {
        super(user);
    }

    @Override
    protected String draft(PullRequestRoute route) {
        InfrastructureStack stack = next(route, InfrastructureStack.class, name);
        stack.getSpec().retired = true;
        route.editor(stack);
        return "Retire the stack " + name;
    }
}
