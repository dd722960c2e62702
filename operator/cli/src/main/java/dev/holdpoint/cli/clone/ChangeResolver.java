package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes of a pull request with Git alone, for people who have no account in the cluster.
 *
 * @param notes is told which changes a pull request stands for
 */
public record ChangeResolver(Clone local, String remote, Consumer<String> notes) {
    /** The help for an argument that this class resolves. */
    public static final String CHANGE = "NAME or NAMESPACE/NAME of the change, or its pull request's number or URL";

    private static final Pattern PART = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
    private static final Pattern TRAILER = Pattern.compile("^Holdpoint-Change: (\\S+)$", Pattern.MULTILINE);
    private static final Pattern HTTP = Pattern.compile("https?://(?:[^/]*@)?(.+)");
    private static final Pattern SSH =
            Pattern.compile("ssh://(?:[^/]*@)?([^:/]+)(?::[0-9]+)?/(.+)|(?:[^/]*@)?([^:/]+):/?([^/].*)");
    private static final int MAX_MERGES = 20;

    public static ChangeResolver of(ChangeRemote remote, UserTerminal terminal) {
        return new ChangeResolver(remote.local(), remote.name(), terminal::note);
    }

    /** Parses {@code namespace/name}, or the name alone of a change in the agents' namespace. */
    public static ChangeId byName(String text) {
        return ChangeId.parse(text.contains("/") ? text : Namespaces.AGENTS + "/" + text)
                .filter(id -> PART.matcher(id.namespace()).matches()
                        && PART.matcher(id.name()).matches())
                .orElseThrow(
                        () -> UserError.badInput(
                                "'" + text
                                        + "' names no change; write it as namespace/name, as in payments/chg-7f3a, or give its pull request's number or URL"));
    }

    /** The named change, or the open changes of a pull request: one for each stack. */
    public List<ChangeId> all(String given) {
        return resolve(given, false, (changes, refs) -> changes);
    }

    /** Like {@link #all}, but empty while the pull request has no open change. */
    public List<ChangeId> allSoFar(String given) {
        return find(given, false, (changes, refs) -> changes);
    }

    /** Whether the name is that of one among several changes of a pull request. */
    public static boolean isOneOfSeveral(ChangeId change) {
        return change.name().matches("pr-[0-9]+-[0-9]+-[-a-z0-9]+-[0-9a-f]{8}");
    }

    public ChangeId one(String given) {
        return resolve(given, false, (changes, refs) -> single(changes)).getFirst();
    }

    /** Like {@link #one}, but of several stacks' changes it takes the one that waits for permission. */
    public ChangeId unallowed(String given) {
        return resolve(given, false, (changes, refs) -> {
                    List<ChangeId> waiting = changes.stream()
                            .filter(it -> refs.containsKey(RefNames.held(it)))
                            .toList();
                    return single(waiting.isEmpty() ? changes : waiting);
                })
                .getFirst();
    }

    /** Like {@link #one}, but also finds a change that has ended. The caller has fetched the ledger. */
    public ChangeId openOrEnded(String given) {
        return resolve(given, true, (changes, refs) -> single(changes)).getFirst();
    }

    private List<ChangeId> resolve(
            String given, boolean ended, BiFunction<List<ChangeId>, Map<String, String>, List<ChangeId>> choice) {
        List<ChangeId> found = find(given, ended, choice);
        if (found.isEmpty()) {
            throw UserError.badInput(PullRequestName.parse(given).orElseThrow() + " has no " + (ended ? "" : "open ")
                    + "change at " + remote + ". It " + (ended ? "" : "has ended, ")
                    + "is not planned yet, or edits no stack");
        }
        return found;
    }

    private List<ChangeId> find(
            String given, boolean ended, BiFunction<List<ChangeId>, Map<String, String>, List<ChangeId>> choice) {
        Optional<PullRequestName> named = PullRequestName.parse(given);
        if (named.isEmpty()) {
            return List.of(byName(given));
        }
        PullRequestName pull = named.get();
        pull.repository().ifPresent(this::demandSame);
        Set<String> recorded = ended ? recorded(pull) : Set.of();
        String asName = new ChangeId(Namespaces.AGENTS, given).toString();
        if (recorded.contains(asName) && PullRequestName.mayBeChangeName(given)) {
            return List.of(byName(given));
        }
        Map<String, String> refs = refs(pull);
        Set<String> open = refs.keySet().stream()
                .filter(ref -> ref.startsWith(RefNames.OWN_BRANCHES) || ref.startsWith(RefNames.HELD))
                .map(ref -> ref.substring(
                        (ref.startsWith(RefNames.OWN_BRANCHES) ? RefNames.OWN_BRANCHES : RefNames.HELD).length()))
                .collect(Collectors.toSet());
        if (open.contains(asName) && PullRequestName.mayBeChangeName(given)) {
            return List.of(byName(given));
        }
        List<ChangeId> changes = newest(pull, open);
        if (changes.isEmpty()) {
            changes = ofOwnPullRequest(pull, refs, ended);
        }
        if (changes.isEmpty()) {
            changes = newest(pull, recorded);
        }
        if (changes.isEmpty()) {
            return changes;
        }
        List<ChangeId> chosen = choice.apply(changes, refs);
        notes.accept("Pull request " + pull.number() + " is the " + (chosen.size() == 1 ? "change " : "changes ")
                + NameList.of(chosen.stream().map(ChangeId::toString).toList()) + ".");
        return chosen;
    }

    private static List<ChangeId> single(List<ChangeId> changes) {
        if (changes.size() > 1) {
            throw UserError.badInput("the pull request has a change for each of its stacks; name one of them:"
                    + changes.stream().map(change -> "\n  " + change).collect(Collectors.joining()));
        }
        return changes;
    }

    /** The commit of each ref of Holdpoint and of this pull request. */
    private Map<String, String> refs(PullRequestName pull) {
        List<String> words =
                new ArrayList<>(List.of("ls-remote", "-q", remote, RefNames.OWN_BRANCHES + "*", RefNames.HELD + "*"));
        words.addAll(heads(pull));
        return local.git()
                .run(words.toArray(String[]::new))
                .lines()
                .map(line -> line.split("\t", 2))
                .collect(Collectors.toMap(line -> line[1], line -> line[0]));
    }

    private static List<String> heads(PullRequestName pull) {
        return ForgeProfile.allPullRequestRefs(String.valueOf(pull.number()));
    }

    /** The changes in the ledger whose names start like this pull request's, or are its number. */
    private Set<String> recorded(PullRequestName pull) {
        String line = "^Change: " + Namespaces.AGENTS + "/(" + pull.number() + "|pr-" + pull.number() + "-.*)$";
        return local.ledger(remote).stream()
                .flatMap(commit -> new LedgerInClone(local, commit).grep(line))
                .map(found -> found.substring("Change: ".length()))
                .collect(Collectors.toSet());
    }

    /** The operator names the changes of an ordinary pull request {@code pr-NUMBER-SEQUENCE-…}. */
    private static List<ChangeId> newest(PullRequestName pull, Set<String> changes) {
        Pattern form = Pattern.compile(
                Namespaces.AGENTS + "/pr-" + pull.number() + "-([0-9]{1,9})-(?:[-a-z0-9]+-)?[0-9a-f]{8}");
        TreeMap<Integer, List<ChangeId>> bySequence = new TreeMap<>();
        changes.stream()
                .sorted()
                .map(form::matcher)
                .filter(Matcher::matches)
                .forEach(name -> bySequence
                        .computeIfAbsent(Integer.valueOf(name.group(1)), any -> new ArrayList<>())
                        .add(byName(name.group())));
        return bySequence.isEmpty() ? List.of() : bySequence.lastEntry().getValue();
    }

    /**
     * Anyone can put the trailer into a pull request's commit. For a signature, the head must therefore also be that of one of
     * Holdpoint's branches, which are deleted when a change ends.
     */
    private List<ChangeId> ofOwnPullRequest(PullRequestName pull, Map<String, String> refs, boolean ended) {
        Optional<String> ref = heads(pull).stream().filter(refs::containsKey).findFirst();
        if (ref.isEmpty()) {
            return List.of();
        }
        String head = refs.get(ref.get());
        Optional<String> branch = refs.keySet().stream()
                .filter(it ->
                        it.startsWith(RefNames.OWN_BRANCHES) && refs.get(it).equals(head))
                .min(Comparator.naturalOrder());
        if (branch.isEmpty() && !ended) {
            return List.of();
        }
        local.git().run("fetch", "-q", "--no-tags", remote, ref.get());
        String message = local.git()
                .run("rev-list", "--first-parent", "--parents", "-n", String.valueOf(MAX_MERGES), head, "--")
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(ids -> ids.length <= 2)
                .findFirst()
                .map(ids -> local.git().run("cat-file", "commit", ids[0]))
                .orElse("");
        List<ChangeId> named = TRAILER.matcher(message)
                .results()
                .map(it -> it.group(1))
                .filter(it -> it.matches("[-a-z0-9]+/[-a-z0-9.]+"))
                .distinct()
                .map(ChangeResolver::byName)
                .toList();
        // Earlier releases opened the pull request from the change's own branch, whose preview has no such trailer.
        return named.isEmpty()
                ? branch
                        .map(it -> it.substring(RefNames.OWN_BRANCHES.length()))
                        .filter(it -> it.matches("[-a-z0-9]+/[-a-z0-9.]+"))
                        .map(ChangeResolver::byName)
                        .stream()
                        .toList()
                : named;
    }

    /** Whether the clone's remote is this repository, given as {@link PullRequestName#repository} has it. */
    public boolean isCloneOf(String repository) {
        // The second URL is the first after Git's insteadOf rules.
        List<String> urls = Stream.of(
                        local.git().attempt("config", "--get", "remote." + remote + ".url"),
                        local.git().attempt("remote", "get-url", remote))
                .map(result -> result.output().strip())
                .toList();
        return urls.stream().anyMatch(url -> isSame(repository, url));
    }

    public void demandSame(String repository) {
        if (!isCloneOf(repository)) {
            throw UserError.badInput("this pull request is in " + repository + ", which is not the remote " + remote
                    + " of this clone. Go to a clone of that repository, or name its remote with --remote. If it is the"
                    + " same repository under another address, give only the number");
        }
    }

    /** SSH URLs lack the port and the path of the forge's web pages, and their host may be an alias from {@code ~/.ssh/config}. */
    static boolean isSame(String repository, String url) {
        Matcher http = HTTP.matcher(url);
        if (http.matches()) {
            return PullRequestName.normalized(http.group(1)).equals(repository);
        }
        Matcher ssh = SSH.matcher(url);
        if (!ssh.matches()) {
            return false;
        }
        int group = ssh.group(1) == null ? 3 : 1;
        String host = ssh.group(group).toLowerCase(Locale.ROOT);
        String web = repository.split("[:/]", 2)[0];
        return repository.endsWith(PullRequestName.normalized("/" + ssh.group(group + 1)))
                && (!host.contains(".") || host.matches("((alt)?ssh\\.)?" + Pattern.quote(web) + "(-\\w+)?"));
    }
}
