package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.InstallFolder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output of {@code install --dry-run}. The attestor writes the settings that pull requests change, so a GitOps controller
 * must not have them too: the CRDs would refuse its older versions.
 */
record GitOpsManifests(
        String chart, ChartValues values, List<HasMetadata> agents, FolderSettings settings, InstallFolder folder) {

    String all() {
        return withChart(settings.all(HasMetadata.class));
    }

    /** Keeps the ChangeRepositories, which no pull request changes. */
    String withoutSettings() {
        return withChart(settings.all(ChangeRepository.class));
    }

    String onlySettings() {
        return yaml(settings.all(HasMetadata.class).stream().filter(it -> !(it instanceof ChangeRepository)));
    }

    /** The steps that the settings need besides the sync. */
    List<String> settingsSteps(boolean leftOut) {
        List<RepositorySpec> byPullRequest = settings.all(ChangeRepository.class).stream()
                .map(ChangeRepository::getSpec)
                .filter(spec -> spec.settingsPath != null)
                .toList();
        List<String> steps = new ArrayList<>();
        if (leftOut) {
            steps.add("Create the settings once, as an installer, after the first sync: holdpoint install "
                    + ShellWord.of(folder.root()) + " --dry-run --only-settings | kubectl create -f -");
        } else if (!byPullRequest.isEmpty()) {
            steps.add("Pull requests change these settings too, and every sync then fails."
                    + " For Argo CD or Flux, add --without-settings.");
        }
        byPullRequest.forEach(
                spec -> steps.add("Once the settings are in force, " + SettingsInRepository.moveStep(spec, folder)));
        return steps;
    }

    private String withChart(List<? extends HasMetadata> documents) {
        // The chart puts the dashboard into the namespace of the Helm release, which only `install` creates.
        String namespace = values.hasDashboard() ? yaml(Stream.of(Helm.releaseNamespace())) : "";
        return namespace + chart.stripTrailing() + "\n" + yaml(Stream.concat(agents.stream(), documents.stream()));
    }

    private static String yaml(Stream<HasMetadata> objects) {
        return objects.map(new KubernetesSerialization()::asYaml).collect(Collectors.joining());
    }
}
