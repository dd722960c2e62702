package dev.holdpoint.e2e.path;

import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Replaceable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Settings as people sign them, put in place by the installer. */
final class SignedSettings {
    private SignedSettings() {}

    /**
     * Has ada sign, who is enough in the evaluation profile.
     *
     * @param object of the next version
     * @param signatures takes them into the object's spec
     */
    static void put(TestInstallation place, HasMetadata object, Consumer<List<String>> signatures) {
        DemoPerson ada = DemoPerson.in(place.installed().installed().people(), "ada");
        try {
            Path text = Files.createTempFile("settings", ".json");
            Files.write(text, new CanonicalSettings().document(object).canonical());
            signatures.accept(List.of(ada.sign(SettingsDocument.NAMESPACE, text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try (KubernetesClient installer = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        place.cluster().kubeconfig(Release.INSTALLER).toFile()))
                .build()) {
            if (object.getMetadata().getResourceVersion() == null) {
                installer.resource(object).createOr(Replaceable::update);
            } else {
                installer.resource(object).update();
            }
        }
    }
}
