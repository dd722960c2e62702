package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.ExampleOrders;
import dev.holdpoint.devtools.install.TofuFolder;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The team moves the states that it had before Holdpoint. */
record FirstImports(DemoTeam team, ExistingState existing) {

    /** A second demo on the same cluster finds the states imported, or their imports open. */
    void play(List<String> wanted) {
        List<String> stacks =
                wanted.stream().filter(stack -> team.serial(stack).isEmpty()).toList();
        if (stacks.isEmpty()) {
            return;
        }
        Show show = team.show();
        show.act("Import the existing states");
        Map<String, CompletableFuture<Command.Result>> running = new LinkedHashMap<>();
        stacks.stream()
                .filter(stack -> team.changes().status("import-" + stack).isEmpty())
                .forEach(stack -> running.put(stack, startImport(stack)));
        running.forEach((stack, command) -> {
            Command.Result result = command.join();
            show.typed(
                    "cleo",
                    "holdpoint state import %1$s %1$s.tfstate --name import-%1$s".formatted(stack),
                    result.output());
            if (!result.ok()) {
                throw new IllegalStateException("the import of " + stack + " was not opened: " + result.output());
            }
        });
        show.say(
                "An import is tier high: it needs two approvals, one of them signed. Ada signs a tag, and Ben clicks Approve.");
        Reviewers reviewers = team.reviewers();
        for (String stack : stacks) {
            DemoPullRequest pull = team.pullRequest("import-" + stack);
            pull.awaitComment("Waiting for approval");
            pull.awaitReviewRequest("ben");
            reviewers.approve("ada", pull.change());
            pull.approve("ben");
        }
        for (String stack : stacks) {
            team.changes().awaitPhase("import-" + stack, "Applied");
            String serial = team.serial(stack);
            show.check("the state is imported into " + stack + ", at serial " + serial, !serial.isEmpty());
        }
    }

    /** The command waits for its plan, so the imports run side by side. */
    private CompletableFuture<Command.Result> startImport(String stack) {
        DemoSite site = team.site();
        TofuFolder laptop = stack.equals(ExampleOrders.STACK)
                ? team.shop().orders(site.cluster()).laptop()
                : existing.apply(
                        site.engine(), site.folder(), stack, team.shop().databasePassword(stack));
        Path state = TextFile.write(
                site.folder().resolve(stack + ".tfstate"),
                laptop.tofu("state", "pull").run());
        Command command = Command.of(
                        site.holdpoint().toString(),
                        "state",
                        "import",
                        stack,
                        state.toString(),
                        "--name",
                        "import-" + stack)
                .with(laptop.environment())
                .with(
                        "KUBECONFIG",
                        site.cluster().kubeconfig(ClientIdentity.of("cleo")).toString())
                .within(ChangeWatch.PATIENCE);
        return CompletableFuture.supplyAsync(command::attempt, Thread::startVirtualThread);
    }
}
