package dev.holdpoint.cli.agent;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestStatus;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An agent's service account, and the two ways in which an installer gives access to it. */
final class AgentAccount {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String BINDING = "login-";

    private final KubernetesClient client;
    private final String name;

    private AgentAccount(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** Creates the service account if only the roster has the agent. */
    static AgentAccount of(KubernetesClient client, String name) {
        var accounts = client.serviceAccounts().inNamespace(Namespaces.AGENTS);
        Set<String> agents = KubeFailure.of(
                        "list the agents", () -> accounts.list().getItems())
                .stream()
                .map(account -> account.getMetadata().getName())
                .filter(account -> !account.equals("default"))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!agents.contains(name)) {
            agents.addAll(onRoster(client));
            if (!agents.contains(name)) {
                throw UserError.badInput(Namespaces.AGENTS + " has no agent " + Sentences.visible(name)
                        + (agents.isEmpty() ? "" : "; it has " + String.join(", ", agents))
                        + ". To add one, run `holdpoint roster add` with its owner's login and --agent");
            }
            KubeFailure.of(
                    "create the service account " + name,
                    () -> accounts.resource(new ServiceAccountBuilder()
                                    .withMetadata(metadata(name))
                                    .build())
                            .create());
        }
        return new AgentAccount(client, name);
    }

    private static List<String> onRoster(KubernetesClient client) {
        return ClusterObjects.all(client, ApproverRoster.class).stream()
                .flatMap(roster -> Stream.ofNullable(roster.getSpec().agents).flatMap(List::stream))
                .filter(agent -> agent.account.startsWith(AgentNames.ACCOUNT))
                .map(agent -> agent.account.substring(AgentNames.ACCOUNT.length()))
                .filter(AgentNames::isValid)
                .toList();
    }

    TokenRequestStatus token(Duration life) {
        var request = new TokenRequestBuilder()
                .withNewSpec()
                .withExpirationSeconds(life.toSeconds())
                .endSpec()
                .build();
        return KubeFailure.of(
                "issue a token for " + name,
                () -> client.serviceAccounts()
                        .inNamespace(Namespaces.AGENTS)
                        .withName(name)
                        .tokenRequest(request)
                        .getStatus());
    }

    /** Lets this user, and no earlier one, impersonate this one account. Admission policy N2 allows that only to an installer. */
    void entrustTo(String user) {
        refuseSharedLogin(user);
        HasMetadata role = new RoleBuilder()
                .withMetadata(metadata(binding()))
                .addNewRule()
                .withApiGroups("")
                .withResources("serviceaccounts")
                .withResourceNames(name)
                .withVerbs("impersonate")
                .endRule()
                .build();
        HasMetadata binding = new RoleBindingBuilder()
                .withMetadata(metadata(binding()))
                .withNewRoleRef(RBAC, "Role", binding())
                .addNewSubject()
                .withApiGroup(RBAC)
                .withKind("User")
                .withName(user)
                .endSubject()
                .build();
        for (HasMetadata object : List.of(role, binding)) {
            KubeFailure.of(
                    "write the " + object.getKind() + " " + binding(),
                    () -> client.resource(object).createOr(NonDeletingOperation::update));
        }
    }

    /** With one login for two agents, each owner could propose as the other's agent and approve that change. */
    private void refuseSharedLogin(String user) {
        var bindings = client.rbac().roleBindings().inNamespace(Namespaces.AGENTS);
        Optional<String> other = KubeFailure.of(
                        "list the agents' logins", () -> bindings.list().getItems())
                .stream()
                .filter(it -> it.getSubjects().stream().anyMatch(subject -> user.equals(subject.getName())))
                .map(it -> it.getMetadata().getName())
                .filter(it -> it.startsWith(BINDING) && !it.equals(binding()))
                .findFirst();
        if (other.isPresent()) {
            throw UserError.badInput(
                    Sentences.visible(user + " already acts as another agent, through the RoleBinding " + other.get())
                            + "; create an identity for this agent alone");
        }
    }

    /** The name of the Role and the RoleBinding. With the prefix {@code holdpoint-}, nobody could delete them. */
    String binding() {
        return BINDING + name;
    }

    private static ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(Namespaces.AGENTS)
                .withName(name)
                .build();
    }
}
