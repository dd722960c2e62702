package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Modules come from the same tree, or are those that the stack lists, which are laid into it: what was scanned is what is planned.
 * OpenTofu evaluates sources early, with functions: they must be literals, or {@link ConstantSources}.
 */
final class ModuleSources implements ScanRule {
    private static final String RULE = "scan-module-source";
    private static final String REMEDY =
            "Write the source as a literal path to a folder of this repository, such as \"../../modules/NAME\".";
    private static final String LIST_IT =
            "Ask a platform engineer to allow its host (`moduleDownloads`) or list it in the stack (`modules`, with its commit), or copy it"
                    + " into the stack's folder (modules/NAME) and write its path as \"./modules/NAME\".";

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block module : source.body().blocks("module")) {
                judge(all, source, module, notes);
            }
        }
    }

    private static void judge(Configuration all, ConfigurationFile source, Block module, Notes notes) {
        for (Attribute version : module.body().attributes()) {
            if (version.name().equals("version") && version.value().literal().isEmpty()) {
                notes.refuse(RULE, source.at(version.line()), "the version of a module is computed.", REMEDY);
            }
        }
        Optional<Attribute> from = module.body().attribute("source");
        if (from.isEmpty()) {
            notes.refuse(RULE, source.at(module.line()), "a module without a source.", REMEDY);
            return;
        }
        Place place = source.at(from.get().line());
        Optional<String> literal = from.get().value().literal();
        SharedModules shared = all.policy().modules();
        Optional<String> folder = shared.folder(source.folder(), module)
                .filter(it ->
                        SharedModules.isLocal(literal.orElse("")) || !shared.isDownloaded(it) || all.isModule(it));
        if (literal.isEmpty()) {
            notes.refuse(RULE, place, "the source of a module is computed.", REMEDY);
        } else if (folder.isEmpty() && all.policy().capabilities().offline() && isOutside(literal.get())) {
            notes.record(
                    RULE,
                    place,
                    "the module " + Place.quoted(literal.get())
                            + " comes from outside the repository, and is not read offline.");
        } else if (folder.isEmpty() && !SharedModules.isLocal(literal.get())) {
            notes.refuse(RULE, place, unlisted(shared, literal.get()), LIST_IT);
        } else if (folder.equals(Optional.of(all.policy().root())) && hasComputedCall(all, folder.get())) {
            // That call could give the variables in its sources other values than those that the scan followed.
            notes.refuse(RULE, place, "it calls the root module, which computes the source of a module.", REMEDY);
        } else if (folder.filter(all::isModule).isEmpty()) {
            notes.refuse(
                    RULE,
                    place,
                    "the repository has no module at " + Place.quoted(literal.get()) + ".",
                    "Correct the path, or add the module. If it is in a Git submodule, run `git submodule update --init`.");
        }
    }

    private static boolean hasComputedCall(Configuration all, String folder) {
        return all.sources().stream()
                .filter(file -> file.folder().equals(folder))
                .flatMap(file -> file.body().blocks("module").stream())
                .anyMatch(ConstantSources::wasComputed);
    }

    /** Whether a source names a registry or a server, and no path of this machine. */
    static boolean isOutside(String source) {
        return source.matches("[A-Za-z0-9].*") && !source.matches("(?i)(.*::)?file:.*|.*::[./~].*");
    }

    private static String unlisted(SharedModules shared, String source) {
        List<SharedModule> named = shared.listed().stream()
                .filter(module -> module.source().equals(source))
                .toList();
        String module = "the module " + Place.quoted(source) + " comes from outside the repository, and the stack ";
        if (named.isEmpty()) {
            return module + "does not list it.";
        }
        return module + "lists it "
                + (named.size() > 1
                        ? "more than once: no version that it lists is the only one that fits."
                        : "in another version, or under a name that another module has.");
    }

    /** The folder that a relative path names from another one; empty when it leads out of the tree. */
    static Optional<String> resolve(String folder, String relative) {
        Deque<String> at = new ArrayDeque<>();
        if (!folder.isEmpty()) {
            at.addAll(List.of(folder.split("/")));
        }
        for (String segment : relative.split("/")) {
            if (segment.equals("..")) {
                if (at.pollLast() == null) {
                    return Optional.empty();
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                at.addLast(segment);
            }
        }
        return Optional.of(String.join("/", at));
    }
}
