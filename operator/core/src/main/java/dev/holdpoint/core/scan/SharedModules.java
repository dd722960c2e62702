package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.List;
import java.util.Optional;

/**
 * The modules from outside the tree that a stack lists, and where module calls lead. {@link SharedTree} lays the files of each into a
 * reserved folder of the tree; no call leads from one module's folder into another's or the stack's own, nor back.
 *
 * @param root folder of the root module
 * @param listed as the settings name them
 */
public record SharedModules(String root, List<SharedModule> listed) {
    private static final String FOLDER = ".holdpoint/modules";

    /** Beside them, from the root module's folder: the engine's list of what it need not fetch. */
    public static final String LIST = FOLDER + "/modules.json";

    /** No folder of a module has this name. */
    private static final String NOBODY = "/";

    public SharedModules {
        listed = List.copyOf(listed);
    }

    /** A stack that lists none. */
    public static SharedModules none(String root) {
        return new SharedModules(root, List.of());
    }

    /** The folder in which they lie. */
    String place() {
        return root.isEmpty() ? FOLDER : root + "/" + FOLDER;
    }

    /** Whether a folder, of whichever stack, holds a module from outside its tree. */
    public static boolean isShared(String folder) {
        return ("/" + folder).contains("/" + FOLDER + "/");
    }

    /** In whose files a path lies: the name of a shared module, or nothing for the tree's own. */
    String owner(String path) {
        if (path.equals(place())) {
            return NOBODY;
        }
        return path.startsWith(place() + "/")
                ? path.substring(place().length() + 1).split("/", 2)[0]
                : "";
    }

    /** Whom to ask about something in such a file: nobody who wants a change can edit it. */
    Optional<String> remedy(String path) {
        String owner = owner(path);
        return owner.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "This file is in the shared module " + Place.quoted(owner)
                                + ": ask a platform engineer to list another commit of it, or copy the module into the stack's folder.");
    }

    /** The one that a call from outside the tree means, of several versions the newest; none when two could be meant. */
    Optional<SharedModule> find(String source, String constraint) {
        List<SharedModule> meant = listed.stream()
                .filter(one -> one.answers(source, constraint))
                .sorted((one, other) -> VersionRange.compare(other.version(), one.version()))
                .toList();
        boolean clear = !meant.isEmpty()
                && (meant.size() == 1
                        || VersionRange.compare(
                                        meant.get(0).version(), meant.get(1).version())
                                > 0);
        return clear
                        && listed.stream()
                                        .filter(one -> one.name()
                                                .equals(meant.getFirst().name()))
                                        .count()
                                == 1
                ? Optional.of(meant.getFirst())
                : Optional.empty();
    }

    /** The folder that a module call names from another one; empty when it is none that it may name. */
    Optional<String> folder(String from, Block call) {
        String source = literal(call, "source");
        return isLocal(source)
                ? ModuleSources.resolve(from, source).filter(to -> owner(to).equals(owner(from)))
                : find(source, literal(call, "version")).map(this::folder);
    }

    private String folder(SharedModule module) {
        String subfolder = module.subfolder();
        return place() + "/" + module.name() + (subfolder.isEmpty() ? "" : "/" + subfolder);
    }

    /** Whether a source names a folder beside the caller's. */
    static boolean isLocal(String source) {
        return (source.startsWith("./") || source.startsWith("../"))
                && source.chars().noneMatch(c -> c == '\\' || c == ':' || c == '?' || c == '*');
    }

    /** What is written out; nothing where it is computed or missing. */
    static String literal(Block call, String attribute) {
        return call.body()
                .attribute(attribute)
                .map(Attribute::value)
                .flatMap(value -> value.literal())
                .orElse("");
    }
}
