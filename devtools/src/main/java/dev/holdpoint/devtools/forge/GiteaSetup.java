package dev.holdpoint.devtools.forge;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The reader's access and the branch protection that docs/install/forges.md describes. */
public final class GiteaSetup {
    private GiteaSetup() {}

    /** @param repository as {@code OWNER/NAME}; afterwards only the operator can push to its main branch */
    public static void restrict(GiteaServer gitea, String repository) {
        String path = "/repos/" + repository;
        GiteaUser admin = gitea.admin();
        admin.send("PUT", path + "/collaborators/" + gitea.user("reader").name(), Map.of("permission", "read"));
        Map<String, Object> base = new HashMap<>(onlyPusher("main", "operator"));
        base.put("enable_status_check", true);
        base.put("status_check_contexts", List.of("holdpoint"));
        admin.post(path + "/branch_protections", base);
        admin.post(path + "/branch_protections", onlyPusher("holdpoint-ledger", "attestor"));
    }

    /** Lets the operator's account push the ledger too, for the one bot account of docs/start/getting-started.md. */
    public static void shareAccount(GiteaServer gitea, String repository) {
        gitea.admin()
                .send(
                        "PATCH",
                        "/repos/" + repository + "/branch_protections/holdpoint-ledger",
                        Map.of("push_whitelist_usernames", List.of("operator")));
    }

    private static Map<String, Object> onlyPusher(String branch, String account) {
        return Map.of(
                "rule_name",
                branch,
                "enable_push",
                true,
                "enable_push_whitelist",
                true,
                "push_whitelist_usernames",
                List.of(account));
    }
}
