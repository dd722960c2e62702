package dev.holdpoint.cli.check;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.checkout.Checkout;
import dev.holdpoint.cli.checkout.CheckoutScan;
import dev.holdpoint.cli.checkout.ModuleFolders;
import dev.holdpoint.cli.checkout.ScanResult;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.scan.ModulePackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scan DIR}: the static scan of a configuration, before any code of it runs. */
@Command(
        description = {
            "Checks a root module, and the modules and files that it uses in its repository, without running any code.",
            "Exit 0 when it may be planned, 3 when a person must allow that first, 4 when it is refused, 2 for a folder without configuration."
        })
public final class ScanCommand extends CliCommand {
    /** How results are printed. */
    enum Output {
        text,
        json
    }

    @Parameters(paramLabel = "DIR", description = "the folder of the root module")
    private Path folder;

    @Option(
            names = "--stack",
            paramLabel = "FILE",
            description = "the InfrastructureStack as in the cluster; without it nothing is permitted,"
                    + " and providers are not compared with a list")
    private Path stack;

    @Option(
            names = "--repo",
            paramLabel = "DIR",
            description = "the root of the checkout that has the change; DIR may be relative to it")
    private Path repository;

    @Option(
            names = "--base",
            paramLabel = "DIR",
            description =
                    "the root of a checkout of the baseline, which is the commit last applied; capabilities and uses of secrets are compared with it")
    private Path base;

    @Option(
            names = "--offline",
            description = "fetch nothing; a module from outside the repository is noted and not read")
    private boolean offline;

    @Mixin
    private ModuleFolders modules = new ModuleFolders();

    @Option(names = "-o", paramLabel = "text|json", description = "format of the result (default: ${DEFAULT-VALUE})")
    private Output output = Output.text;

    /** A scan that takes outside modules from {@code supply} instead of the network. */
    public static ScanCommand withModules(ModulePackage.Supply supply) {
        ScanCommand command = new ScanCommand();
        command.modules.downloadFrom(supply);
        return command;
    }

    @Override
    protected int run() throws IOException {
        if (base != null && stack == null) {
            throw UserError.badInput("--base needs --stack, which names the secrets and the capabilities");
        }
        StackSpec given = stack == null ? new StackSpec() : stackSpec();
        Checkout checkout = checkout(given);
        given.path = checkout.path();
        if (repository == null && base == null && given.capabilities != null) {
            given.capabilities = null;
            terminal.note(
                    "The stack's capabilities are compared only with --repo and --base; without them, all are refused.");
        }
        CheckoutScan scan = new CheckoutScan(modules, offline);
        ScanResult result = repository != null && base != null
                ? scan.ofChange(checkout, given, baseline(checkout).orElseThrow())
                : scan.of(checkout, Optional.ofNullable(stack).map(file -> given), baseline(checkout));
        terminal.data((output == Output.json ? result.json() : result.text()) + "\n");
        return result.exit();
    }

    private Checkout checkout(StackSpec given) throws IOException {
        if (repository == null) {
            return Checkout.around(existing(folder), given.path);
        }
        Path root = existing(repository).toRealPath();
        boolean inside = Files.isDirectory(folder) && folder.toRealPath().startsWith(root);
        Path module = existing(inside ? folder : root.resolve(folder)).toRealPath();
        if (!module.startsWith(root)) {
            throw UserError.badInput(
                    folder + " is not in the checkout " + repository + "; --repo names the root of the repository");
        }
        return new Checkout(root, LocalPaths.relative(root, module));
    }

    /** With --repo, a root module that the baseline lacks is new as a whole. */
    private Optional<Checkout> baseline(Checkout checkout) throws IOException {
        if (base == null) {
            return Optional.empty();
        }
        if (repository == null && !Files.isDirectory(base.resolve(checkout.path()))) {
            throw UserError.badInput(
                    base.resolve(checkout.path()) + " is no folder; --base names the root of a checkout");
        }
        return Optional.of(new Checkout(existing(base).toRealPath(), checkout.path()));
    }

    private Path existing(Path path) {
        if (!Files.isDirectory(path)) {
            throw UserError.badInput(path + " is no folder");
        }
        return path;
    }

    private StackSpec stackSpec() {
        return InputFiles.spec(stack, "InfrastructureStack", StackSpec.class).spec();
    }
}
