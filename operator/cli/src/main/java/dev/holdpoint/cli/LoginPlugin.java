package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the {@code exec} plugin of a kubeconfig as kubectl does: its stderr goes to the user, and only its stdout is parsed.
 * No message quotes that output. The plugin runs again when the cluster rejects its token.
 */
final class LoginPlugin implements Interceptor {
    private static final String AUTHORIZATION = "Authorization";

    private final ExecConfig exec;
    private final Config config;

    /** Empty if the plugin gave only a certificate. */
    private volatile String token = "";

    private LoginPlugin(ExecConfig exec, Config config) {
        this.exec = exec;
        this.config = config;
    }

    /** Runs the plugin, and puts a client certificate that it returns into the configuration. */
    static LoginPlugin signIn(ExecConfig exec, Config config) {
        if (exec.getCommand() == null || exec.getApiVersion() == null) {
            throw UserError.badInput("the kubeconfig's `exec` needs a `command` and an `apiVersion`");
        }
        LoginPlugin plugin = new LoginPlugin(exec, config);
        JsonNode status = plugin.run();
        plugin.token = text(status, "token");
        if (hasCertificate(status)) {
            config.setClientCertData(base64(text(status, "clientCertificateData")));
            config.setClientKeyData(base64(text(status, "clientKeyData")));
            config.setClientKeyAlgo(Config.getKeyAlgorithm(null, config.getClientKeyData()));
        }
        return plugin;
    }

    @Override
    public void before(BasicBuilder headers, HttpRequest request, RequestTags tags) {
        if (!token.isEmpty()) {
            headers.setHeader(AUTHORIZATION, "Bearer " + token);
        }
    }

    @Override
    public synchronized CompletableFuture<Boolean> afterFailure(
            BasicBuilder headers, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED || token.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        try {
            // Another request may have renewed the token meanwhile.
            if (response.request().headers(AUTHORIZATION).contains("Bearer " + token)) {
                token = text(run(), "token");
            }
        } catch (UserError e) {
            return RejectedLogin.fail(response, e.getMessage());
        }
        before(headers, response.request(), tags);
        return CompletableFuture.completedFuture(true);
    }

    /** Returns the {@code status} of the plugin's ExecCredential. */
    private JsonNode run() {
        byte[] output = output();
        JsonNode credential;
        try {
            credential = Mappers.JSON.readTree(output);
        } catch (IOException e) {
            throw failed("printed something other than JSON on stdout; make it write messages to stderr");
        }
        JsonNode status = credential.path("status");
        if (!text(status, "token").matches("[ -~]+") && !(text(status, "token").isEmpty() && hasCertificate(status))) {
            throw failed("returned no usable token or client certificate; check it with `kubectl auth whoami`");
        }
        if (!text(credential, "apiVersion").equals(exec.getApiVersion())) {
            throw failed(
                    "answered with another apiVersion than the kubeconfig names; update the plugin or the kubeconfig");
        }
        return status;
    }

    private byte[] output() {
        try {
            // Any other stdin belongs to the command, such as the requests of an MCP client.
            boolean interactive = !"Never".equals(exec.getInteractiveMode())
                    && Programs.ofProcess().inputIsTerminal();
            if (!interactive && "Always".equals(exec.getInteractiveMode())) {
                throw failed("needs a terminal (`interactiveMode: Always`); run this command in one");
            }
            ProgramCall.Result result = call(interactive);
            if (result.exit() != 0) {
                throw failed("failed with exit code " + result.exit() + "; sign in again, or see its message above");
            }
            return result.bytes();
        } catch (IOException e) {
            throw failed("cannot be run; "
                    + Sentences.visible(
                            Objects.requireNonNullElse(exec.getInstallHint(), "install it, or correct the kubeconfig")
                                    .strip()
                                    .replaceAll("\\s+", " ")));
        }
    }

    private ProgramCall.Result call(boolean interactive) throws IOException {
        List<String> words = new ArrayList<>();
        words.add(
                exec.getCommand().contains("/") || exec.getCommand().contains(File.separator)
                        ? config.getFileWithAuthInfo()
                                .toPath()
                                .toAbsolutePath()
                                .resolveSibling(exec.getCommand())
                                .toString()
                        : Programs.ofProcess().startable(exec.getCommand()));
        words.addAll(Objects.requireNonNullElse(exec.getArgs(), List.of()));
        ProgramCall call = new ProgramCall(words).sharing(interactive, true);
        if (exec.getEnv() != null) {
            exec.getEnv().forEach(it -> call.environment().put(it.getName(), Objects.toString(it.getValue(), "")));
        }
        call.environment().put("KUBERNETES_EXEC_INFO", request(interactive));
        return call.run();
    }

    private String request(boolean interactive) throws IOException {
        ObjectNode request = Mappers.JSON
                .createObjectNode()
                .put("apiVersion", exec.getApiVersion())
                .put("kind", "ExecCredential");
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
            ObjectNode cluster = spec.putObject("cluster")
                    .put("server", config.getMasterUrl().replaceFirst("/$", ""));
            if (config.getCaCertData() != null) {
                cluster.put("certificate-authority-data", config.getCaCertData());
            } else if (config.getCaCertFile() != null) {
                cluster.put("certificate-authority-data", Files.readAllBytes(Path.of(config.getCaCertFile())));
            }
        }
        return request.toString();
    }

    private static boolean hasCertificate(JsonNode status) {
        return !text(status, "clientCertificateData").isEmpty()
                && !text(status, "clientKeyData").isEmpty();
    }

    private static String text(JsonNode parent, String field) {
        return parent.path(field).asText("").strip();
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString((pem + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private UserError failed(String problem) {
        return UserError.badInput(
                "the kubeconfig's login plugin `" + Sentences.visible(exec.getCommand()) + "` " + problem);
    }
}
