package dev.holdpoint.cli.cdk;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cdk export ASSEMBLY --to FOLDER}. */
@Command(
        name = "export",
        description = {
            "Writes the templates of a synthesized CDK app, and a root module that deploys them. Needs no cloud access.",
            "Exit 4 if the app uses an unsupported feature, or --check finds a difference."
        })
final class CdkExportCommand extends CliCommand {
    @Parameters(paramLabel = "ASSEMBLY", description = "the folder that cdk synth wrote, usually cdk.out")
    private Path assembly;

    @Option(
            names = "--to",
            paramLabel = "FOLDER",
            required = true,
            description = "the root module; only files of an earlier export are replaced")
    private Path target;

    @Option(names = "--check", description = "write nothing, and list the files that are out of date")
    private boolean check;

    @Option(
            names = "--stack",
            paramLabel = "PATTERN",
            description =
                    "export only these stacks, such as 'Prod/*'; may be given several times (default: as last time, else all)")
    private List<String> selection = new ArrayList<>();

    @Option(
            names = "--new",
            paramLabel = "PATTERN",
            description = "create these stacks (default for stacks that a later export adds)")
    private List<String> created = new ArrayList<>();

    @Option(
            names = "--import",
            paramLabel = "PATTERN",
            description = "import these stacks, which are deployed already (default in the first export)")
    private List<String> imported = new ArrayList<>();

    @Override
    protected int run() {
        CloudAssembly app = CloudAssembly.read(assembly);
        try {
            ExportFolder folder = ExportFolder.read(target);
            return finish(folder, new CdkExport(app, folder, selection, created, imported));
        } catch (IOException e) {
            throw UserError.badInput(
                    "cannot export to " + target + " (" + e.getMessage() + "); give a folder that you may write to");
        }
    }

    private int finish(ExportFolder folder, CdkExport export) throws IOException {
        Map<String, String> files = export.files();
        List<String> outdated = folder.differences(files);
        if (outdated.isEmpty()) {
            terminal.say("The export in " + target + " matches the app.");
        } else if (check) {
            throw UserError.refused("the export in " + target + " does not match the app: "
                    + String.join(", ", outdated) + ". Run this command without --check, and commit the result.");
        } else {
            folder.write(files);
            outdated.forEach(
                    name -> terminal.say((files.containsKey(name) ? "Wrote " : "Removed ") + target.resolve(name)));
            export.notes().forEach(terminal::say);
            terminal.say(
                    folder.isNew()
                            ? "Next: commit the folder, and add it with `holdpoint stack add`, or with `holdpoint init` for a new installation."
                            : "Next: run `holdpoint propose`, or open a pull request. New assets must be published before the apply.");
        }
        return Exit.DONE;
    }
}
