package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.EksSession;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A login of the cluster's own identity provider, which an agent uses instead of a token.
 *
 * @param user its Kubernetes user name
 * @param plugin fetches its tokens
 */
record RenewingLogin(String user, ExecConfig plugin) {
    /** Signs in with a kubeconfig to learn its user name. */
    static RenewingLogin of(Path kubeconfig, KubernetesClient installer) {
        ClusterOptions options = ClusterOptions.of(kubeconfig);
        ExecConfig plugin = options.loginPlugin()
                .orElseThrow(
                        () -> wrong(
                                kubeconfig,
                                "has no `exec` plugin, so its login would not renew itself; name a kubeconfig that your cloud's CLI wrote for the agent's identity"));
        if (plugin.getCommand() != null && plugin.getCommand().contains("/")) {
            // A relative path starts at its kubeconfig's folder.
            plugin.setCommand(kubeconfig
                    .toAbsolutePath()
                    .resolveSibling(plugin.getCommand())
                    .normalize()
                    .toString());
        }
        try (KubernetesClient client = options.client()) {
            if (!client.getMasterUrl()
                    .toString()
                    .equals(installer.getMasterUrl().toString())) {
                throw wrong(
                        kubeconfig, "is for " + client.getMasterUrl() + "; name one for " + installer.getMasterUrl());
            }
            if (client.getConfiguration().getImpersonateUsername() != null) {
                // The agent gets the plugin, and so the identity behind the impersonation.
                throw wrong(
                        kubeconfig,
                        "impersonates another user; remove `as`, and let its plugin sign in as the agent's own identity");
            }
            String user = new StateClient(client).user();
            if (user.equals(new StateClient(installer).user()) || user.startsWith(AgentNames.ACCOUNT)) {
                throw wrong(
                        kubeconfig,
                        "signs in as " + user
                                + "; create an identity for this agent alone, with no permissions in the cluster");
            }
            Optional<EksSession> session = EksSession.of(user).filter(EksSession::isGenerated);
            if (session.isPresent()) {
                throw wrong(
                        kubeconfig,
                        "gets another user name at each login; set a fixed one: "
                                + session.get().fixedNameCommand());
            }
            return new RenewingLogin(user, plugin);
        }
    }

    private static UserError wrong(Path kubeconfig, String problem) {
        return UserError.badInput("--login " + kubeconfig + " " + Sentences.visible(problem));
    }
}
