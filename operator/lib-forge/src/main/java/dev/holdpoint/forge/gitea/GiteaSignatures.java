package dev.holdpoint.forge.gitea;

import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks what Gitea needs to merge into a branch that requires signed commits. Its conditions for signing a merge, {@code MERGES} in
 * {@code app.ini}, cannot be read.
 *
 * @param repo the repository's API path
 */
record GiteaSignatures(RestClient api, String repo) {
    List<UnmetRule> unmet(Forge.PullRequest pull, Predicate<String> byOperator) {
        List<String> unverified = GiteaPages.all(
                        api,
                        repo + "/commits?stat=false&files=false&sha=" + pull.headCommit() + "&not="
                                + RestClient.encode(pull.base()))
                .stream()
                .filter(commit -> !commit.at("/commit/verification/verified").asBoolean())
                .map(commit -> JsonFields.text(commit, "/sha"))
                .toList();
        List<UnmetRule> unmet = new ArrayList<>(UnmetRules.unverified(
                unverified,
                byOperator,
                "let the server trust spec.operatorKey, or verify that key on the operator's account"));
        // Gitea asks for its own key even before a fast-forward. The last path is Forgejo's.
        if (Stream.of(repo + "/signing-key.pub", repo + "/signing-key.gpg", "/signing-key.ssh")
                .noneMatch(api::hasContent)) {
            unmet.add(new UnmetRule(
                    UnmetRule.Kind.SETTINGS,
                    "the base branch requires signed commits, and the server has no key to sign the merge: set SIGNING_KEY and MERGES in its app.ini ("
                            + UnmetRules.SIGNING + ")"));
        }
        if (GiteaMerge.style(api.get(repo).body(), true)
                .filter(style -> style.startsWith("rebase"))
                .isPresent()) {
            unmet.add(UnmetRules.UNSIGNED_REBASE);
        }
        return unmet;
    }
}
