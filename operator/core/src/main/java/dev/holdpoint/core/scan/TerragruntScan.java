package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** What the static scan adds for a Terragrunt unit. */
public final class TerragruntScan {

    private static final String GENERATED = "scan-generated-file";

    private TerragruntScan() {}

    /**
     * Adds the findings in the Terragrunt files, and gives each finding the place that its author can edit.
     *
     * @param isUnit whether the stack says that it is a unit
     */
    public static ScanReport with(ScanReport module, Tree tree, ScanPolicy policy, boolean isUnit) {
        Notes notes = new Notes();
        RepoPath manifest = inUnit(policy.root(), UnitManifest.FILE);
        if (!isUnit && tree.files().containsKey(manifest)) {
            notes.refuse(
                    "tree-reserved",
                    Place.of(manifest),
                    "Holdpoint describes a Terragrunt unit there.",
                    "Move the folder elsewhere.");
        }
        Optional<UnitManifest> unit = isUnit ? UnitManifest.of(tree, policy.root()) : Optional.empty();
        unit.ifPresent(it -> judge(it, tree, policy, notes));
        ScanReport own = notes.report();
        BinaryOperator<List<ScanFinding>> joined = (first, second) ->
                Stream.concat(first.stream(), atOrigin(second, unit).stream()).toList();
        return new ScanReport(
                joined.apply(own.refused(), module.refused()),
                joined.apply(own.permitted(), module.permitted()),
                atOrigin(module.recorded(), unit));
    }

    private static void judge(UnitManifest unit, Tree tree, ScanPolicy policy, Notes notes) {
        for (String file : unit.rendering().code()) {
            RepoPath path = new RepoPath(file);
            if (SourceText.of(tree.files().get(path)) instanceof SourceText.Hostile(var at, String why)) {
                notes.refuse(
                        "scan-hidden-text",
                        Place.of(path, at),
                        why,
                        "Save the file as UTF-8; in a string, write an unusual character as \\uXXXX.");
            }
        }
        unit.generate().stream()
                .filter(UnitManifest.Generate::computed)
                .map(file -> inUnit(policy.root(), file.name().replaceFirst("\\.tf$", ".tofu")))
                .filter(twin -> tree.files().containsKey(twin))
                .forEach(twin -> notes.refuse(
                        "scan-shadowed-file",
                        Place.of(twin),
                        "OpenTofu reads it in place of a file that only a run can generate.",
                        "Rename one of the two files."));
        unit.uses()
                .forEach(use -> notes.capability(
                        policy,
                        "scan-terragrunt",
                        TerragruntCapabilities.place(use),
                        use.what() + " runs or reads before the plan is reviewed.",
                        "Ask a platform engineer to set `capabilities` in the stack."));
    }

    /** Moves the findings in copied and generated files to the module's file or the {@code generate} block. */
    public static List<ScanFinding> atOrigin(List<ScanFinding> findings, Optional<UnitManifest> unit) {
        Map<String, String> origins = unit.map(UnitManifest::origins).orElse(Map.of());
        return findings.stream()
                .map(it -> origins.containsKey(it.file()) ? moved(it, origins.get(it.file())) : it)
                .toList();
    }

    private static ScanFinding moved(ScanFinding finding, String origin) {
        String[] parts = origin.split(":");
        String file = Place.of(new RepoPath(parts[0])).file();
        return parts.length == 1
                ? new ScanFinding(
                        finding.rule(),
                        file,
                        finding.line(),
                        finding.column(),
                        finding.saw(),
                        finding.remedy(),
                        finding.weight())
                : new ScanFinding(
                        finding.rule(),
                        file,
                        Integer.parseInt(parts[1]),
                        0,
                        finding.saw(),
                        finding.remedy(),
                        finding.weight());
    }

    static RepoPath inUnit(String root, String name) {
        return new RepoPath(root.isEmpty() ? name : root + "/" + name);
    }

    /** Where a plan run stores a file that it generated, from the unit's folder. The name is none that an engine loads. */
    public static String stored(UnitManifest.Generate file) {
        return UnitManifest.FOLDER + "/generated/" + file.name() + ".txt";
    }

    /**
     * Why the engine may not load a file that only a run could generate; empty if it may. The scan of the change could not
     * follow values into this file, so the file may take none unless every edit counts as altering it.
     */
    public static Optional<String> problem(
            UnitManifest.Generate file, byte[] content, SensitiveLiterals.JsonForm json) {
        if (!(content.length <= Tree.MAX_FILE / 4
                && SourceText.of(content) instanceof SourceText.Plain(var text)
                && HclReader.read(text) instanceof HclReading.Read(var body)
                && Tree.read(List.of(new TreeEntry(file.name(), TreeEntry.REGULAR, content)))
                        instanceof Tree.Reading.Sound(var tree))) {
            return Optional.of("it is larger than 1 MiB, or the scan does not understand it");
        }
        if (!body.attributes().isEmpty()
                || !body.blocks().stream()
                        .allMatch(it -> Set.of("provider", "terraform").contains(it.type()))) {
            return Optional.of("it has something other than provider and terraform blocks");
        }
        if (OverrideFiles.isOverride(ShadowedFiles.stem(new RepoPath(file.name())))) {
            return Optional.of("it is an override file, which breaks the rule scan-override-file");
        }
        if (!file.refers() && takesValues(body)) {
            return Optional.of(
                    "it refers to the module or its files, and the literal text of the generate block does not show that");
        }
        ScanPolicy policy = new ScanPolicy(
                "",
                Optional.empty(),
                ScanPolicy.Permit.REFUSE,
                ScanPolicy.Permit.REFUSE,
                Set.of(),
                SharedModules.none(""),
                VariableSources.NONE,
                CapabilitySettings.ON);
        return ConfigurationScan.of(tree, policy, json).refused().stream()
                .findFirst()
                .map(it -> "its line " + it.line() + " breaks the rule " + it.rule());
    }

    /** A provider's {@code exec} block may run a file of the tree; the capability of the generate block covers those files. */
    private static boolean takesValues(Body body) {
        return body.attributes().stream().anyMatch(it -> takesValues(it.value()))
                || body.blocks().stream().anyMatch(it -> takesValues(it.body()));
    }

    private static boolean takesValues(Expr expr) {
        return (expr instanceof Expr.Reference reference
                        && !reference.names().getFirst().equals("path"))
                || (expr instanceof Expr.Call call
                        && (FileFunctions.reads(call.name()) || call.name().contains("::")))
                || expr.children().stream().anyMatch(TerragruntScan::takesValues);
    }

    /**
     * The tree that the engine planned, and why its plan must be refused.
     *
     * @param tree with the files that the plan run generated
     */
    public record Planned(Tree tree, List<ScanFinding> refused) {}

    /** @param written the files that are stored with the plan, by path from the repository's root; they are untrusted */
    public static Planned planned(Tree tree, Map<String, byte[]> written, Loading how) {
        Optional<UnitManifest> unit = UnitManifest.of(tree, how.root());
        List<UnitManifest.Generate> computed = unit.stream()
                .flatMap(it -> it.generate().stream())
                .filter(UnitManifest.Generate::computed)
                .toList();
        if (computed.isEmpty()) {
            return new Planned(tree, List.of());
        }
        Notes notes = new Notes();
        List<TreeEntry> entries = new ArrayList<>();
        tree.files().forEach((path, content) -> entries.add(new TreeEntry(path.text(), TreeEntry.REGULAR, content)));
        for (UnitManifest.Generate file : computed) {
            RepoPath path = inUnit(how.root(), file.name());
            byte[] content = written.get(inUnit(how.root(), stored(file)).text());
            Optional<String> problem = content == null
                    ? Optional.of("it is not stored with the plan")
                    : problem(file, content, how.json());
            problem.ifPresentOrElse(
                    why -> notes.refuse(
                            GENERATED,
                            Place.of(path),
                            "the generated file is refused because " + why + ".",
                            "Write its contents out in the generate block."),
                    () -> entries.add(new TreeEntry(path.text(), TreeEntry.REGULAR, content)));
        }
        // A tree that grew past its limits lacks the files, so the plan file contradicts it.
        return new Planned(
                Tree.read(entries) instanceof Tree.Reading.Sound(var whole) ? whole : tree,
                atOrigin(notes.report().refused(), unit));
    }

    /** The variables of the root module that no automatic variable file sets. Terragrunt's inputs rank below those files. */
    public static Set<String> settable(Tree tree, Loading how) {
        return new LoadedTree(tree, how).settable();
    }
}
