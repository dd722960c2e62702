package dev.holdpoint.cli;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** One context of the user's kubeconfig files. Reading it starts no login plugin. */
final class SelectedKubeconfig {
    /** The client's default of ten retries keeps a user waiting for 20 seconds when the cluster is unreachable. */
    private static final int RETRIES = 3;

    private static final int SHORT_WAIT_MILLIS = 5_000;

    private final Config config;
    private final Optional<ExecConfig> plugin;

    private SelectedKubeconfig(Config config, Optional<ExecConfig> plugin) {
        this.config = config;
        this.plugin = plugin;
    }

    /**
     * @param file null for {@code $KUBECONFIG}, {@code ~/.kube/config} or a pod's service account
     * @param context null for the current one
     */
    static SelectedKubeconfig read(Path file, String context) {
        if (file != null && !Files.isReadable(file)) {
            throw UserError.badInput("cannot read the kubeconfig " + file);
        }
        List<File> files = file != null
                ? List.of(file.toFile())
                : Config.getKubeconfigFilenames().stream()
                        .map(File::new)
                        .filter(it -> it.isFile() && it.canRead() && it.length() > 0)
                        .toList();
        try {
            if (files.isEmpty()) {
                return new SelectedKubeconfig(Config.autoConfigure(context), Optional.empty());
            }
            SelectedKubeconfig merged = merge(files, context);
            if (file == null) {
                Config.configFromSysPropsOrEnvVars(merged.config);
            }
            return merged;
        } catch (KubernetesClientException | IllegalArgumentException e) {
            // A parser's message could quote a token.
            throw UserError.badInput("the kubeconfig is not valid; check it with `kubectl config view`");
        }
    }

    /** Takes the plugins out first. The client would parse a plugin's stderr too, and log the token when that fails. */
    private static SelectedKubeconfig merge(List<File> files, String context) {
        var parsed =
                files.stream().map(KubeConfigUtils::parseConfig).toArray(io.fabric8.kubernetes.api.model.Config[]::new);
        Map<String, AuthInfo> users = new HashMap<>();
        for (var one : parsed) {
            for (NamedAuthInfo named : Objects.requireNonNullElse(one.getUsers(), List.<NamedAuthInfo>of())) {
                AuthInfo user = named.getUser();
                if (user != null) {
                    users.putIfAbsent(named.getName(), new AuthInfoBuilder(user).build());
                    user.setExec(null);
                }
            }
        }
        Config config = Config.empty();
        KubeConfigUtils.merge(config, context, parsed);
        Optional<AuthInfo> selected = Optional.ofNullable(config.getCurrentContext())
                .map(it -> users.get(it.getContext().getUser()));
        // The client ignores these fields of a kubeconfig, which kubectl follows.
        selected.filter(user -> user.getAs() != null).ifPresent(user -> {
            config.setImpersonateUsername(user.getAs());
            config.setImpersonateGroups(user.getAsGroups().toArray(String[]::new));
        });
        return new SelectedKubeconfig(config, selected.map(AuthInfo::getExec));
    }

    Optional<ExecConfig> plugin() {
        return plugin;
    }

    /** The name of the selected context. */
    Optional<String> context() {
        return Optional.ofNullable(config.getCurrentContext()).map(it -> it.getName());
    }

    /** Signs in, and returns a client that the caller closes. */
    KubernetesClient client() {
        return client(RETRIES);
    }

    /** The same for a command that can do without the cluster, and so must not wait long for one that is unreachable. */
    KubernetesClient impatientClient() {
        config.setConnectionTimeout(SHORT_WAIT_MILLIS);
        config.setRequestTimeout(SHORT_WAIT_MILLIS);
        return client(0);
    }

    private KubernetesClient client(int retries) {
        config.setRequestRetryBackoffLimit(retries);
        Optional<LoginPlugin> login = plugin.map(exec -> LoginPlugin.signIn(exec, config));
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new JdkHttpClientFactory())
                .withHttpClientBuilderConsumer(http -> {
                    login.ifPresent(it -> http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, it));
                    http.addOrReplaceInterceptor("rejected-login", new RejectedLogin(config));
                })
                .build();
    }
}
