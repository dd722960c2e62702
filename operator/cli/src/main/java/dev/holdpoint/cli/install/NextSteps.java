package dev.holdpoint.cli.install;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.kubernetes.KubeSecrets;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the user what is left to do after an installation, and how to open the first change. */
record NextSteps(KubernetesClient client, FolderSettings settings, UserTerminal terminal) {
    private static final int LISTED = 5;

    /**
     * @param stateless the stacks without stored state
     * @param clusterFlags select this cluster in a printed command
     */
    void print(
            PrivateFolder secrets, Optional<String> agent, List<InfrastructureStack> stateless, String clusterFlags) {

        if (Files.exists(secrets.statesKey())) {
            section(
                    "Move this key to a safe place. Without it, a backup of your states cannot be decrypted:",
                    List.of(secrets.statesKey().toString()));
        }
        section(
                "These Secrets are named by stacks, which cannot be planned without them:",
                missingSecrets(clusterFlags));
        section(
                "If Terraform or OpenTofu already manages a stack, import its state first, or a plan would create its resources again:",
                stateless.stream()
                        .filter(stack -> stack.getSpec().existingState == null
                                && !stack.getSpec().observes())
                        .map(stack -> StateToImport.commandFor(stack) + clusterFlags)
                        .toList());
        section(
                "These stacks only observe. Open a pull request that edits one, and Holdpoint reviews it as advice:",
                stateless.stream()
                        .filter(stack -> stack.getSpec().observes())
                        .map(stack -> stack.getMetadata().getName())
                        .toList());
        agent.ifPresent(name -> section(
                "To open the first change, edit a stack's files in your checkout, and run there:",
                List.of(
                        "holdpoint agent kubeconfig " + name + " --out ~/" + name + ".kubeconfig" + clusterFlags,
                        "holdpoint propose --kubeconfig ~/" + name + ".kubeconfig --title 'What the edit does'")));
        if (ClusterObjects.find(client, Namespace.class, Namespaces.CONSOLE).isPresent()) {
            section(
                    "To see changes in the console at http://localhost:8090, unless you gave it an address:",
                    List.of("kubectl port-forward -n " + Namespaces.CONSOLE + " deployment/console 8090"
                            + clusterFlags));
        }
        terminal.say("");
        terminal.say("`holdpoint doctor" + clusterFlags + "` lists what to tighten before production.");
    }

    private void section(String heading, List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        terminal.say("");
        terminal.say(heading);
        lines.stream().limit(LISTED).forEach(line -> terminal.say("  " + line));
        if (lines.size() > LISTED) {
            terminal.say("  and " + (lines.size() - LISTED) + " more");
        }
    }

    private List<String> missingSecrets(String clusterFlags) {
        Map<String, Set<String>> keys = new TreeMap<>();
        settings.all(InfrastructureStack.class).stream()
                .map(stack -> stack.getSpec().secrets)
                .filter(Objects::nonNull)
                .flatMap(secrets -> Stream.of(secrets.variables, secrets.planEnv, secrets.applyEnv))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .forEach(value -> keys.computeIfAbsent(value.secret, name -> new TreeSet<>())
                        .add(value.key));
        List<String> commands = new ArrayList<>();
        keys.forEach((name, wanted) -> {
            Optional<Secret> found = find(name);
            found.ifPresent(secret -> wanted.removeAll(secret.getData().keySet()));
            if (!wanted.isEmpty()) {
                String target = name + " -n " + KubeSecrets.NAMESPACE + clusterFlags;
                commands.add("kubectl create secret generic " + target
                        + wanted.stream()
                                .map(key -> " --from-file=" + key + "=FILE")
                                .collect(Collectors.joining())
                        + (found.isEmpty()
                                ? ""
                                : " --dry-run=client -o json | kubectl patch secret " + target
                                        + " --patch-file=/dev/stdin"));
            }
        });
        return commands;
    }

    /** A user who may not read the Secret is reminded of it too. */
    private Optional<Secret> find(String name) {
        return ClusterObjects.permitted(
                "read the Secret " + name,
                client.secrets().inNamespace(KubeSecrets.NAMESPACE).withName(name)::get);
    }
}
