package dev.holdpoint.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanReport;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code scan DIR}: the static scan of a configuration, before any code of it runs. */
@Command(
        mixinStandardHelpOptions = true,
        description = {
            "Checks a root module, and the modules and files that it uses in its repository, without running any code.",
            "Exit 0 when it may be planned, 4 when not."
        })
public final class ScanCommand implements Callable<Integer> {
    /** How results are printed. */
    enum Output {
        text,
        json
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "the folder of the root module")
    private Path folder;

    @Option(
            names = "--stack",
            paramLabel = "FILE",
            description = "the InfrastructureStack as in the cluster; without it nothing is permitted,"
                    + " and providers are not compared with a list")
    private Path stack;

    @Option(
            names = "--base",
            paramLabel = "DIR",
            description = "a checkout of the repository before the change; on a stack with secrets, provider blocks,"
                    + " programs and uses of secrets are compared with it")
    private Path base;

    @Mixin
    private ModuleFolders modules;

    @Option(names = "-o", paramLabel = "text|json", description = "format of the result (default: ${DEFAULT-VALUE})")
    private Output output = Output.text;

    @Override
    public Integer call() throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new CommandLine.ParameterException(spec.commandLine(), folder + " is no folder");
        }
        if (base != null && stack == null) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--base needs --stack, which names the secrets");
        }
        ScanReport report = scan();
        switch (output) {
            case text -> printText(report);
            case json -> printJson(report);
        }
        spec.commandLine().getOut().flush();
        return report.isClean() ? Exit.DONE : Exit.REFUSED;
    }

    private ScanReport scan() throws IOException {
        StackSpec given = stack == null ? new StackSpec() : stackSpec();
        Checkout checkout = Checkout.around(folder, given.path);
        given.path = checkout.path();
        ScanReport report = switch (read(checkout, given)) {
            case Tree.Reading.Refused(List<EditFinding> findings) ->
                new ScanReport(
                        findings.stream()
                                .map(f -> new ScanFinding(
                                        f.rule(), f.path(), 0, 0, f.saw(), f.remedy(), ScanFinding.Weight.REFUSE))
                                .toList(),
                        List.of(),
                        List.of());
            case Tree.Reading.Sound(Tree tree) ->
                stack == null ? StaticScan.withoutStack(tree, given.path) : withStack(tree, given);
        };
        return new ScanReport(
                fromModule(report.refused(), checkout),
                fromModule(report.permitted(), checkout),
                fromModule(report.recorded(), checkout));
    }

    private ScanReport withStack(Tree tree, StackSpec given) throws IOException {
        ScanReport report = StaticScan.of(tree, given);
        if (base == null || !report.isClean()) {
            return report;
        }
        if (!Files.isDirectory(base.resolve(given.path))) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    base.resolve(given.path) + " is no folder; --base names the root of a checkout");
        }
        Optional<Tree> before =
                read(new Checkout(base.toRealPath(), given.path), given) instanceof Tree.Reading.Sound(var files)
                        ? Optional.of(files)
                        : Optional.empty();
        return new ScanReport(
                StaticScan.secretChanges(before, Optional.of(tree), given), report.permitted(), report.recorded());
    }

    private static List<ScanFinding> fromModule(List<ScanFinding> findings, Checkout checkout) {
        return findings.stream()
                .map(f -> new ScanFinding(
                        f.rule(), checkout.fromModule(f.file()), f.line(), f.column(), f.saw(), f.remedy(), f.weight()))
                .toList();
    }

    private Tree.Reading read(Checkout checkout, StackSpec given) throws IOException {
        Tree.Reading own = checkout.inputs(given, true);
        return own instanceof Tree.Reading.Sound(Tree tree) ? whole(tree, given) : own;
    }

    private Tree.Reading whole(Tree tree, StackSpec given) {
        try {
            return modules.with(tree, given, true);
        } catch (PlanOptions.BadInput e) {
            throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private StackSpec stackSpec() {
        try {
            return InputFiles.spec(stack, "InfrastructureStack", StackSpec.class)
                    .spec();
        } catch (PlanOptions.BadInput e) {
            throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private void printText(ScanReport report) {
        PrintWriter out = spec.commandLine().getOut();
        report.refused().forEach(f -> out.println("refused    " + f.text()));
        report.permitted().forEach(f -> out.println("permitted  " + f.text()));
        report.recorded().forEach(f -> out.println("recorded   " + f.text()));
        out.println(
                report.isClean()
                        ? "may be planned"
                        : "refused: " + report.refused().size() + " finding(s)");
    }

    private void printJson(ScanReport report) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeStringField("format", "holdpoint.dev/scan/v1");
            json.writeStringField("verdict", report.isClean() ? "clean" : "refused");
            write(json, "refused", report.refused());
            write(json, "permitted", report.permitted());
            write(json, "recorded", report.recorded());
            json.writeEndObject();
        }
        spec.commandLine().getOut().println(text);
    }

    private static void write(JsonGenerator json, String name, List<ScanFinding> findings) throws IOException {
        json.writeArrayFieldStart(name);
        for (ScanFinding finding : findings) {
            json.writeStartObject();
            json.writeStringField("rule", finding.rule());
            json.writeStringField("file", finding.file());
            json.writeNumberField("line", finding.line());
            json.writeNumberField("column", finding.column());
            json.writeStringField("saw", finding.saw());
            json.writeStringField("remedy", finding.remedy());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
