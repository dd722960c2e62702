package dev.holdpoint.cli.route;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens and finds the pull requests of settings with Git alone. The operator, which has a forge token, opens them on request. */
public record SettingsBranches(LedgerSettings ledger) {

    /** The head of the branch on which the current settings are being edited under this title. */
    Optional<String> drafted(String title) {
        return refs(RefNames.HEADS + RefNames.SETTINGS_BRANCHES + name(title) + "*").values().stream()
                .findFirst();
    }

    private String name(String title) {
        String versions = ledger.inForce().all(HasMetadata.class).stream()
                .map(it -> SettingsSet.key(it) + SettingsSet.version(it))
                .collect(Collectors.joining());
        return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^(.{0,40}).*", "$1-")
                + Sha256.of((title + versions).getBytes(StandardCharsets.UTF_8)).shortName(6);
    }

    /** Pushes a new branch with the request to open its pull request, and returns the branch. */
    String open(String title, String commit) {
        String name = name(title) + commit.substring(0, 6);
        String branch = RefNames.SETTINGS_BRANCHES + name;
        if (ledger.repository().forge == null) {
            push(commit, RefNames.HEADS + branch);
        } else {
            push(commit, RefNames.HEADS + branch, RefNames.SETTINGS_REQUESTS + name);
        }
        return branch;
    }

    /** Never forces, so a push since the signer read the branch makes it fail. */
    void push(String commit, String... refs) {
        GitWork.Result pushed = ledger.remote()
                .git()
                .attempt(Stream.concat(
                                Stream.of(
                                        "push",
                                        "-q",
                                        "--atomic",
                                        "--no-follow-tags",
                                        ledger.remote().name()),
                                Stream.of(refs).map(ref -> commit + ":" + ref))
                        .toArray(String[]::new));
        if (pushed.exit() != 0) {
            throw UserError.unavailable("git could not push: " + pushed.said()
                    + "\nIf somebody pushed first, run this command again. Otherwise check that you may push "
                    + refs[0] + ".");
        }
    }

    /** The newest pull request with this head. */
    Optional<Long> number(String commit) {
        return pullRefs("*").stream()
                .flatMap(pattern -> at(commit, pattern).stream())
                .map(ref -> Long.valueOf(ref.replaceAll("[^0-9]", "")))
                .max(Long::compare);
    }

    /** Fetches a pull request, and returns its head. */
    public String fetch(long number) {
        Map.Entry<String, String> head = pullRefs(String.valueOf(number)).stream()
                .flatMap(ref -> refs(ref).entrySet().stream()
                        .filter(found -> found.getKey().equals(ref)))
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine(
                        ledger.remote().name() + " has no pull request " + number + "; check the number"));
        ledger.remote().git().run("fetch", "-q", "--no-tags", ledger.remote().name(), head.getKey());
        return head.getValue();
    }

    /** The branches at this commit, apart from the base branch. */
    public List<String> branches(String commit) {
        return at(commit, RefNames.HEADS + "*").stream()
                .filter(ref ->
                        ref.startsWith(RefNames.HEADS) && !ref.equals(RefNames.HEADS + ledger.repository().baseBranch))
                .toList();
    }

    /** Its URL, if the repository's tells it. */
    String page(long number) {
        String url = ledger.repository().url;
        return profile()
                .filter(any -> url.startsWith("https://"))
                .map(profile -> url.replaceFirst("(\\.git)?/?$", "") + profile.pullRequestPath(number))
                .orElse("#" + number);
    }

    private Optional<ForgeProfile> profile() {
        return Optional.ofNullable(ledger.repository().forge).map(forge -> ForgeProfile.of(forge.type));
    }

    /** A server can have pull requests although the settings name no forge. */
    private List<String> pullRefs(String number) {
        return profile()
                .map(profile -> List.of(profile.pullRequestRef(number)))
                .orElseGet(() -> ForgeProfile.allPullRequestRefs(number));
    }

    private List<String> at(String commit, String pattern) {
        return refs(pattern).entrySet().stream()
                .filter(it -> it.getValue().equals(commit))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Git matches a pattern against the end of a name, so a branch could imitate a pull request's ref. */
    private Map<String, String> refs(String pattern) {
        return ledger.remote()
                .git()
                .run("ls-remote", "-q", ledger.remote().name(), pattern)
                .lines()
                .map(line -> line.split("\t", 2))
                .filter(line -> line[1].startsWith(pattern.split("\\*", 2)[0]))
                .collect(Collectors.toMap(line -> line[1], line -> line[0]));
    }
}
