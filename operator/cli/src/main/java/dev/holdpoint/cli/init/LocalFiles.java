package dev.holdpoint.cli.init;

import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.Adoption.DraftedStack;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.LocalValues;
import dev.holdpoint.cli.adopt.UntrackedFiles;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.host.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The states and variable files that {@code init} finds in the checkout that it runs in, and hands to {@code install}. */
final class LocalFiles {
    private final InitContext context;
    private final LocalOptions options;
    private final Optional<UntrackedFiles> copy;
    private final Set<String> offered = new TreeSet<>();
    private final Set<String> unasked = new TreeSet<>();

    LocalFiles(InitContext context, RepositorySpec repository) {
        this.context = context;
        this.options = context.options().local;
        Path given = context.options().checkout;
        this.copy = given == null
                ? CheckoutStatus.workingCopy(Path.of(".")).filter(it -> isCloneOf(it.root(), repository))
                : CheckoutStatus.workingCopy(given).filter(any -> Files.exists(given.resolve(".git")));
        if (copy.isEmpty() && Boolean.TRUE.equals(options.use)) {
            throw UserError.badInputLine("--local-values reads the current checkout, and this folder is in no clone of "
                    + repository.url + "; run init there, or pass --checkout");
        }
    }

    /** Compares only owner and name, because an SSH remote may have another host name or port. */
    private static boolean isCloneOf(Path checkout, RepositorySpec repository) {
        return new GitWork(checkout)
                .attempt("config", "--get-regexp", "^remote\\..*\\.url$")
                .output()
                .lines()
                .anyMatch(remote -> ownerAndName(remote).equalsIgnoreCase(ownerAndName(repository.url)));
    }

    private static String ownerAndName(String url) {
        return url.replaceFirst("(\\.git)?/?$", "").replaceFirst(".*[:/]([^:/]+/[^/]+)$", "$1");
    }

    UntrackedFiles copy() {
        return copy.orElse(UntrackedFiles.NONE);
    }

    /** @param known whether the folder has a stack of this name already */
    LocalValues values(Predicate<String> known) {
        return new LocalValues(
                (stack, files) -> {
                    offered.addAll(files);
                    return !known.test(stack) && agrees(stack, files);
                },
                options.plain,
                options.secret);
    }

    private boolean agrees(String stack, Set<String> files) {
        if (options.use != null) {
            return options.use;
        }
        if (!context.asks()) {
            unasked.addAll(files);
            return false;
        }
        context.say("Plans will not see " + String.join(", ", files) + ", which Git does not track.");
        boolean unmerged = context.options().commit != null;
        if (unmerged) {
            context.warn(
                    "The commit's author chooses which of those values the stack takes, and whether they look secret.");
        }
        return context.value(
                null,
                "Give those values to the stack " + stack + ", secrets as a Kubernetes Secret?",
                Optional.of(unmerged ? "no" : "yes"),
                "",
                answer -> {
                    if (!answer.matches("(?i)y(es)?|no?")) {
                        throw UserError.badInput("type yes or no");
                    }
                    return answer.matches("(?i)y.*");
                });
    }

    /** A misspelt {@code --secret-variable} would put the secret into Git. */
    void checkFlags(List<DraftedStack> stacks) {
        Set<String> taken = stacks.stream()
                .flatMap(stack -> stack.localValues().stream())
                .map(LocalValues.Value::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Stream.concat(options.plain.stream(), options.secret.stream())
                .filter(name -> !stacks.isEmpty() && !taken.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw UserError.badInputLine("no new stack gets the variable " + name + " from a local file; "
                            + (taken.isEmpty()
                                    ? "pass --local-values too, or leave the flag out"
                                    : "they get " + String.join(", ", taken)));
                });
    }

    /** By stack. A state that would fit several stacks belongs to one of them, and only the user knows which. */
    private static Map<String, Path> states(List<DraftedStack> stacks) {
        List<Path> all =
                stacks.stream().flatMap(stack -> stack.localState().stream()).toList();
        Map<String, Path> states = new TreeMap<>();
        stacks.forEach(stack -> stack.localState()
                .filter(file -> Collections.frequency(all, file) == 1)
                .ifPresent(file -> states.put(stack.stack().name(), file)));
        return states;
    }

    /** The files for {@code install}. */
    static Map<Path, String> files(List<DraftedStack> stacks, PrivateFolder folder) {
        Map<Path, String> files = new LinkedHashMap<>();
        states(stacks).forEach((stack, file) -> files.put(folder.statePointer(stack), file + "\n"));
        stacks.forEach(stack -> stack.localValues().stream()
                .filter(LocalValues.Value::secret)
                .forEach(value ->
                        files.put(folder.stackSecrets(stack.stack().name()).resolve(value.name()), value.text())));
        return files;
    }

    /** @param all whether these are all of the folder's stacks */
    void print(List<DraftedStack> stacks, boolean all) {
        Map<String, Path> states = states(stacks);
        for (DraftedStack stack : stacks) {
            String name = stack.stack().name();
            if (states.containsKey(name) || !stack.localValues().isEmpty()) {
                context.say("");
                context.say("From this checkout, for " + name + ":");
            }
            Stream.ofNullable(states.get(name))
                    .forEach(file -> context.row(
                            "  State", LocalPaths.relative(copy().root(), file) + ", which install offers to import"));
            stack.localValues()
                    .forEach(value -> context.row(
                            value.secret() ? "  Secret" : "  Plain",
                            value.name() + (value.secret() ? "" : " = " + value.text()) + " (" + value.file() + ")"));
        }
        if (stacks.stream().anyMatch(stack -> !stack.localValues().isEmpty())) {
            context.say(
                    "  Plain values go into the settings, and so into Git. --secret-variable and --plain-variable correct this list.");
        }
        for (String warning : warnings(states.values(), all && !stacks.isEmpty())) {
            context.say("");
            context.warn(warning);
        }
    }

    private List<String> warnings(Collection<Path> assigned, boolean all) {
        List<String> warnings = new ArrayList<>();
        if (!unasked.isEmpty()) {
            warnings.add(
                    "The values in " + String.join(", ", unasked)
                            + " are not in Git, and the stacks do not get them. To use them, run init with --local-values, after you delete any stack and guard files that it wrote.");
        }
        if (!all) {
            return warnings;
        }
        if (copy.isEmpty()) {
            warnings.add(
                    "This folder is no clone of the repository, so init did not look for local state or ignored variable files.");
        }
        List<String> unused = Stream.concat(
                        copy().states().stream()
                                .filter(file -> !assigned.contains(file))
                                .map(file -> LocalPaths.relative(copy().root(), file)),
                        copy().files().stream().filter(file -> !file.endsWith(".tfstate") && !offered.contains(file)))
                .toList();
        if (!unused.isEmpty()) {
            warnings.add("Not used, because init cannot tell which stack they belong to: " + String.join(", ", unused)
                    + ". Import a current state before the stack's first change (docs/operate/state.md).");
        }
        return warnings;
    }
}
