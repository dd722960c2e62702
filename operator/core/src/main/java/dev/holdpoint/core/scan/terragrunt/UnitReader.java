package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.RepositoryFiles;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.eval.UnitBudget;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Expr;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads the files of one unit from a repository, and collects what their evaluation finds. */
final class UnitReader {

    static final String UNSUPPORTED = "terragrunt-unsupported";
    static final String UNREADABLE = "terragrunt-unreadable";

    final String folder;
    final UnitBudget budget = new UnitBudget();

    /** Every path that was looked for, and whether it exists. */
    final Map<String, Boolean> probed = new TreeMap<>();

    /** The files and folders that Terragrunt must find. */
    final Map<String, byte[]> files = new TreeMap<>();

    final Set<String> folders = new TreeSet<>();

    /** The files that were read in any other way than as the unit or its includes. */
    final Set<String> data = new TreeSet<>();

    /** Further files that programs and the module may need. */
    final Set<String> named = new TreeSet<>();

    final Map<String, UnitValue> configurations = new HashMap<>();
    final List<UnitFile> parsed = new ArrayList<>();
    final List<UnitEffect> effects = new ArrayList<>();
    final Set<String> commandWords = new TreeSet<>();
    final Set<String> programs = new TreeSet<>();

    /** Each call of {@code get_env} → the name that it reads. */
    final IdentityHashMap<Expr, String> environment = new IdentityHashMap<>();

    /** Each call of {@code read_terragrunt_config} → its file. */
    final IdentityHashMap<Expr, String> loads = new IdentityHashMap<>();

    /** The calls that run a program, decrypt a file, or read a path that only a run knows. */
    final Set<Expr> opaque = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The names that {@code find_in_parent_folders} does not find in the repository. */
    final Set<String> unfound = new TreeSet<>();

    /** Each call that fails because the repository lacks a file → that file. */
    final IdentityHashMap<Expr, String> missing = new IdentityHashMap<>();

    /** The plain environment variables of the stack. */
    final Map<String, String> signed;

    final Set<String> requiredEnvironment = new TreeSet<>();

    /** The environment variables for which {@code get_env} may be taken to return its default, and those for which it was. */
    final Predicate<String> isUnset;

    final Set<String> unset = new TreeSet<>();

    final Set<EditFinding> problems = new LinkedHashSet<>();

    /** Present only for {@link UnitOutline}. */
    Optional<UnitOutline.Decoder> decoder = Optional.empty();

    private final RepositoryFiles repository;

    UnitReader(RepositoryFiles repository, String folder, Map<String, String> signed, Predicate<String> isUnset) {
        this.signed = signed;
        this.isUnset = isUnset;
        this.repository = repository;
        this.folder = folder;
    }

    void problem(String rule, String file, int line, String saw, String remedy) {
        problems.add(new EditFinding(rule, EditRules.printable(file) + (line > 0 ? ":" + line : ""), saw, remedy));
    }

    static String quoted(String text) {
        return "\"" + EditRules.printable(text) + "\"";
    }

    static String parent(String path) {
        return path.substring(0, Math.max(path.lastIndexOf('/'), 0));
    }

    static String child(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }

    static String absolute(String path) {
        return path.isEmpty() ? UnitValue.ROOT : UnitValue.ROOT + "/" + path;
    }

    /** The path in the repository; empty if it leaves the repository at any step. */
    static Optional<String> resolve(String from, String path) {
        boolean rooted = RepoPath.isWithin(path, UnitValue.ROOT);
        if (!rooted && (path.startsWith("/") || path.startsWith("~"))) {
            return Optional.empty();
        }
        Deque<String> at = new ArrayDeque<>();
        for (String segment : (rooted ? path.substring(UnitValue.ROOT.length()) : child(from, path)).split("/", -1)) {
            if (segment.equals("..")) {
                if (at.pollLast() == null) {
                    return Optional.empty();
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                at.addLast(segment);
            }
        }
        return Optional.of(String.join("/", at))
                .filter(it -> it.isEmpty() || RepoPath.problem(it).isEmpty());
    }

    /** The relative path from one folder of the repository to another. */
    static String relative(String from, String to) {
        String common = from;
        List<String> steps = new ArrayList<>();
        while (!RepoPath.isWithin(to, common)) {
            common = parent(common);
            steps.add("..");
        }
        if (!to.equals(common)) {
            steps.add(to.substring(common.isEmpty() ? 0 : common.length() + 1));
        }
        return steps.isEmpty() ? "." : String.join("/", steps);
    }

    /** Whether a file or folder exists. Terragrunt must then find it too. */
    boolean exists(String path) {
        if (read(path).isEmpty() && !entries(path).isEmpty()) {
            folders.add(path);
            probed.put(path, true);
        }
        return probed.get(path);
    }

    Optional<byte[]> read(String path) {
        Optional<byte[]> content = content(path);
        probed.merge(path, content.isPresent(), Boolean::logicalOr);
        content.ifPresent(bytes -> files.put(path, bytes));
        return content;
    }

    /** Makes a file an input of the stack if it exists. */
    Optional<byte[]> name(String path) {
        Optional<byte[]> content = content(path);
        content.ifPresent(bytes -> named.add(path));
        return content;
    }

    private Optional<byte[]> content(String path) {
        budget.spend(1000);
        return path.isEmpty()
                ? Optional.empty()
                : repository
                        .resolve(path)
                        .real()
                        .flatMap(real -> repository.at(real).stream()
                                .filter(entry -> entry.rawPath().equals(real) && entry.isRegular())
                                .findFirst()
                                .map(TreeEntry::content));
    }

    private List<TreeEntry> entries(String path) {
        return repository.resolve(path).real().map(repository::at).orElse(List.of());
    }

    String text(byte[] content) {
        budget.spend(content.length);
        return new String(content, StandardCharsets.UTF_8);
    }
}
