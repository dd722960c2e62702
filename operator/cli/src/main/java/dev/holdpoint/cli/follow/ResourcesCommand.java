package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.cli.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code resources}: a stack's inventory. */
@Command(
        name = "resources",
        description =
                "Lists a stack's resources, the names of its outputs and its last drift result, redacted. Needs no access to the state. The stack must have publishInventory.")
public final class ResourcesCommand extends FollowCommand {
    @Parameters(paramLabel = "STACK", arity = "0..1", description = "default: the only stack")
    private String stack;

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "only the resources whose address, id or name contains this")
    private String filter;

    @Override
    int run(ChangeFollower changes) {
        ResourceListing listing = changes.resources(stack, filter, InventorySpec.MAX_RESOURCES);
        print(listing, listing.lines());
        return Exit.DONE;
    }
}
