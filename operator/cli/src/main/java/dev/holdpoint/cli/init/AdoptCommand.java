package dev.holdpoint.cli.init;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptOptions;
import dev.holdpoint.cli.adopt.AdoptReport;
import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.LocalValues;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adopt REPO}: drafts the stacks of an existing repository. */
@Command(
        description = {
            "Finds the root modules and Terragrunt units of a checkout, and writes an unsigned stack for each. Runs none of their code.",
            "Prints what each stack still needs, and the steps of the cutover. Exit 0 when the repository could be read."
        })
public final class AdoptCommand extends CliCommand {
    @Parameters(paramLabel = "REPO", description = "the root of a checkout of the base branch")
    private Path checkout;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description =
                    "the folder for the stacks; a file that exists and differs is kept, and the new version is written beside it")
    private Path out;

    @Option(
            names = "--offline",
            description = "fetch nothing; modules from outside the repository are reported as needs")
    private boolean offline;

    @Option(
            names = "--engine",
            paramLabel = "NAME@VERSION",
            description =
                    "the engine of all stacks, such as terraform@1.9.8 (default: as the repository pins it, else the bundled OpenTofu)")
    private String engine;

    @Option(
            names = "--repository",
            paramLabel = "NAME",
            defaultValue = "infra",
            description = "the name of the ChangeRepository (default: ${DEFAULT-VALUE})")
    private String repository;

    @Option(
            names = "--policy",
            paramLabel = "NAME",
            defaultValue = "production",
            description = "a ChangePolicy of the stacks; may be given several times (default: ${DEFAULT-VALUE})")
    private List<String> policies;

    @Option(
            names = "--requester",
            paramLabel = "USER",
            defaultValue = "system:serviceaccount:holdpoint-agents:*",
            description =
                    "a Kubernetes user who may open changes; may be given several times (default: ${DEFAULT-VALUE})")
    private List<String> requesters;

    @Option(
            names = "--pull-requests",
            description =
                    "plan ordinary pull requests and count their reviews as approvals; the repository needs a forge")
    private boolean pullRequests;

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = InitOptions.ENV)
    private Map<String, String> unitEnvironment = new TreeMap<>();

    @Mixin
    private Results results;

    @Override
    protected int run() {
        AdoptReport report = adopt();
        if (results.areJson()) {
            terminal.json(report);
            AdoptText.printRemarks(report, terminal::note);
        } else {
            AdoptText.print(report, out, terminal::say);
        }
        return Exit.DONE;
    }

    private AdoptReport adopt() {
        if (!Files.isDirectory(checkout)) {
            throw UserError.badInput(checkout + " is not a folder; give the root of a checkout");
        }
        if (Files.exists(out) && !Files.isDirectory(out)) {
            throw UserError.badInput("--out " + out + " is a file; give a folder");
        }
        CheckoutStatus status = CheckoutStatus.of(checkout);
        RepositoryIndex index = index(status);
        AdoptOptions options = new AdoptOptions(
                repository,
                policies,
                requesters,
                pullRequests,
                Optional.ofNullable(engine),
                status.head(),
                offline ? Optional.empty() : Optional.of(AdoptOptions.downloads()),
                LocalValues.NONE,
                false,
                unitEnvironment);
        try {
            return Adoption.run(index, options, out, status.notes());
        } catch (IOException e) {
            throw UserError.badInput("cannot write the stacks to " + out + ": " + cause(e));
        }
    }

    private RepositoryIndex index(CheckoutStatus status) {
        try {
            return RepositoryIndex.of(checkout, status.ignored());
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + checkout + ": " + cause(e));
        }
    }

    private static String cause(IOException failure) {
        return failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
    }
}
