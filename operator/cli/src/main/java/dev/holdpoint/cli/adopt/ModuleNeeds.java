package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.LoadedModules;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the modules that a stack calls from outside its repository. */
final class ModuleNeeds {
    private static final Pattern HOST = Pattern.compile(
            "(?:[a-z0-9]+::)?(?:[a-z+]+://)?(?:[^/@]+@)?([A-Za-z0-9-]+(?:\\.[A-Za-z0-9-]+)+(?::[0-9]{1,5}(?=/))?|localhost:[0-9]{1,5})[/:].*");
    private static final Pattern SUBMODULE = Pattern.compile("(?m)^\\h*path\\h*=\\h*\"?([^\"\\r\\n]+)");

    private ModuleNeeds() {}

    static Set<String> sources(LoadedModules modules) {
        return modules.blocks("module")
                .flatMap(call -> Blocks.literal(call, "source").stream())
                .filter(source -> source.matches("(?s)[A-Za-z0-9].*"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Allows downloads from the hosts that these sources name, and from the public registry, which points to GitHub. */
    static void allowHosts(StackSpec stack, Set<String> sources) {
        Set<String> hosts = new TreeSet<>(List.of(ProviderChoice.registry(stack), "github.com"));
        for (String source : sources) {
            Matcher host = HOST.matcher(source);

            if (host.matches()) {
                hosts.add(host.group(1).toLowerCase(Locale.ROOT));
            }
        }
        stack.moduleDownloads = new ModuleDownloads();
        stack.moduleDownloads.hosts = List.copyOf(hosts);
    }

    static void unread(StackDraft draft, Set<String> sources, String why) {
        sources.forEach(source -> draft.need(
                NeedKind.MODULE, SecretHints.withoutCredentials(source), SecretHints.withoutCredentials(why)));
    }

    /** Names each Git submodule that the stack calls a module from, and that the checkout lacks. */
    static void missingSubmodules(StackDraft draft, LoadedModules modules, RepositoryIndex index) {
        SUBMODULE
                .matcher(index.text(".gitmodules").flatMap(Parsed::ok).orElse(""))
                .results()
                .map(it -> it.group(1).strip())
                .filter(path -> modules.byFolder().keySet().stream().anyMatch(folder -> RepoPath.isWithin(folder, path))
                        && index.paths().stream().noneMatch(file -> RepoPath.isWithin(file, path)))
                .forEach(
                        path -> draft.refuse(
                                "scan-module-source",
                                path
                                        + " is a Git submodule that is not checked out. Run `git submodule update --init`, then run this command again on that checkout."));
    }
}
