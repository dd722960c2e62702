package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The static scan of a tree, before any code of it runs. It reads the configuration files of
 * the root module and of the modules that it calls. Module sources must be constant, so the engine loads no others.
 */
public final class ConfigurationScan {
    /** The rules. */
    private static final List<ScanRule> RULES = List.of(
            new EngineControlFiles(),
            new OverrideFiles(),
            new ShadowedFiles(),
            new KnownBlocks(),
            new EscapeBlocks(),
            new EngineSettings(),
            new VariableSettings(),
            new ModuleSources(),
            new ProvidersListed(),
            new ProviderSettings(),
            new ProviderFunctions(),
            new Provisioners(),
            new ExternalPrograms(),
            new RemoteStates(),
            new NetworkReads(),
            new ShortLivedTokens(),
            new FileFunctions(),
            new FileReads());

    private static final String UNREADABLE = "scan-unreadable";

    private ConfigurationScan() {}

    /**
     * Scans.
     *
     * @param json reads the JSON form; core has no JSON reader
     */
    public static ScanReport of(Tree tree, ScanPolicy policy, SensitiveLiterals.JsonForm json) {
        Notes notes = new Notes();
        List<ConfigurationFile> sources = new ArrayList<>();
        Map<String, List<RepoPath>> folders = tree.files().keySet().stream()
                .filter(ConfigurationFile::isLoaded)
                .collect(Collectors.groupingBy(ConfigurationFile::folder));
        Set<String> reached = new HashSet<>(Set.of(policy.root()));
        Deque<String> unread = new ArrayDeque<>(reached);
        while (!unread.isEmpty()) {
            String folder = unread.poll();
            List<ConfigurationFile> written = new ArrayList<>();
            folders.getOrDefault(folder, List.of())
                    .forEach(path -> read(path, tree.files().get(path), json, policy, written, notes));
            // The root module of a Terragrunt unit is a copy, in which only literal sources are adjusted.
            boolean copied = folder.equals(policy.root())
                    && tree.files().keySet().stream().anyMatch(file -> UnitManifest.isStoredIn(file, folder));
            List<ConfigurationFile> module = policy.capabilities().enabled() && !copied
                    ? ConstantSources.resolve(
                            written, RootVariables.in(folder, policy.root(), tree::files, policy.variables(), json))
                    : written;
            sources.addAll(module);
            module.stream()
                    .flatMap(source -> source.body().blocks("module").stream())
                    .flatMap(call -> policy.modules().folder(folder, call).stream())
                    .filter(reached::add)
                    .forEach(unread::add);
        }
        List<RepoPath> listed = policy.variables().paths(policy.root());
        tree.files().forEach((path, content) -> {
            if (listed.contains(path)
                    || (ConfigurationFile.folder(path).equals(policy.root())
                            && LoadedTree.isAutomatic(path.segments().getLast()))) {
                read(path, content, json, policy, sources, notes);
            }
        });
        Configuration all = new Configuration(tree.files(), sources, policy, reached);
        RULES.forEach(rule -> rule.judge(all, notes));
        ScanReport report = notes.report();
        return new ScanReport(
                report.refused().stream()
                        .map(finding -> told(finding, policy.modules()))
                        .toList(),
                report.permitted(),
                report.recorded());
    }

    /** Nobody who asks for a change can edit a shared module. */
    private static ScanFinding told(ScanFinding finding, SharedModules modules) {
        return modules.remedy(finding.file())
                .map(whom -> new ScanFinding(
                        finding.rule(),
                        finding.file(),
                        finding.line(),
                        finding.column(),
                        finding.saw(),
                        finding.remedy() + " " + whom,
                        finding.weight()))
                .orElse(finding);
    }

    private static void read(
            RepoPath path,
            byte[] bytes,
            SensitiveLiterals.JsonForm json,
            ScanPolicy policy,
            List<ConfigurationFile> sources,
            Notes notes) {
        boolean configuration = ConfigurationFile.ending(path).isPresent();
        switch (SourceText.of(bytes)) {
            case SourceText.Hostile(var at, String why) ->
                notes.refuse(
                        "scan-hidden-text",
                        Place.of(path, at),
                        why,
                        "Save the file as UTF-8; in a string, write an unusual" + " character as \\uXXXX.");
            case SourceText.Plain plain
            when path.text().endsWith(".json") && SourceText.hasByteOrderMark(bytes) ->
                notes.refuse(
                        "scan-hidden-text",
                        Place.of(path, 1),
                        "it starts with a byte order mark, which the engines reject in JSON.",
                        "Save the file as UTF-8 without a byte order mark.");
            case SourceText.Plain(String text) -> {
                HclReading reading = !path.text().endsWith(".json")
                        ? (policy.capabilities().enabled() ? HclReader.read(text) : HclReader.readAscii(text))
                        : configuration ? json.configuration(text) : json.variables(text);
                understand(path, reading, notes)
                        .filter(body -> configuration)
                        .ifPresent(body -> sources.add(new ConfigurationFile(path, body)));
            }
        }
    }

    private static Optional<Body> understand(RepoPath path, HclReading reading, Notes notes) {
        return switch (reading) {
            case HclReading.Read(var body) -> Optional.of(body);
            case HclReading.Bad(var at, String why) -> {
                notes.refuse(
                        UNREADABLE,
                        Place.of(path, at),
                        "the scan does not understand it: " + why + ".",
                        "Correct the syntax there. If the engine accepts the file, write that part more simply.");
                yield Optional.empty();
            }
        };
    }

    static boolean isVariables(String path) {
        return path.endsWith(".tfvars") || path.endsWith(".tfvars.json");
    }
}
