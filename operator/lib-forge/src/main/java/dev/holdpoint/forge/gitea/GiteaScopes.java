package dev.holdpoint.forge.gitea;

import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a Gitea token's scopes. A token cannot list them, but Gitea names them when it refuses a request outside them. */
final class GiteaScopes {
    private static final Pattern SCOPES = Pattern.compile("token scope=([-a-z:,]+)");

    private GiteaScopes() {}

    static List<Problem> problems(RestClient api, Account account, String root) {
        List<String> needed = switch (account) {
            case OPERATOR -> List.of("write:repository", "write:issue", "read:user");
            case ATTESTOR -> List.of("write:repository", "read:issue", "read:user");
            case READER -> List.of("read:repository");
        };
        String remedy = "as that account, at " + root + "/user/settings/applications, generate a token with only "
                + String.join(", ", needed) + ", and put it into the Git Secret";
        // No role needs the scope read:notification.
        RestClient.Response probe = api.get("/notifications/new", 403, 404);
        if (probe.ok()) {
            return List.of(
                    new Problem(false, "the token has more scopes than it needs, so they cannot be listed", remedy));
        }
        Matcher named = SCOPES.matcher(probe.body().path("message").asText(""));
        if (!named.find()) {
            return List.of(new Problem(
                    false, "this forge does not show the token's scopes", "compare them with docs/install/forges.md"));
        }
        List<String> granted = List.of(named.group(1).split(","));
        List<String> missing =
                needed.stream().filter(scope -> !covers(granted, scope)).toList();
        List<String> extra = granted.stream()
                .filter(scope -> !scope.equals("public-only") && !covers(needed, scope))
                .toList();
        List<Problem> problems = new ArrayList<>();
        if (!missing.isEmpty()) {
            problems.add(new Problem(true, "the token lacks " + String.join(", ", missing), remedy));
        }
        if (!extra.isEmpty()) {
            problems.add(new Problem(false, "the token does not need " + String.join(", ", extra), remedy));
        }
        return problems;
    }

    /** False if the token can write to repositories, or its scopes cannot be listed. */
    static boolean isReadOnly(RestClient api) {
        Matcher named = SCOPES.matcher(
                api.get("/notifications/new", 403, 404).body().path("message").asText(""));
        return named.find()
                && Stream.of(named.group(1).split(","))
                        .allMatch(scope -> scope.startsWith("read:") || scope.equals("public-only"));
    }

    private static boolean covers(List<String> scopes, String scope) {
        return scopes.contains(scope) || scopes.contains(scope.replace("read:", "write:"));
    }
}
