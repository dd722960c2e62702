package dev.holdpoint.e2e.demo;

import dev.holdpoint.devtools.cluster.LoopbackPorts;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A user's real credentials, settings and servers, which the demo must leave alone. Each value contains {@link #MARK}. */
final class Decoys implements AutoCloseable {
    static final String MARK = "decoy";

    private final List<ServerSocketChannel> servers = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    Decoys(Path home) throws IOException {
        for (int port : List.of(3000, 5432, 8080, 9000)) {
            if (LoopbackPorts.isFree(port)) {
                listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            }
        }
        int port = ((InetSocketAddress) listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))).getPort();
        String url = "http://127.0.0.1:" + port + "/" + MARK;
        String kubeconfig = """
                apiVersion: v1
                kind: Config
                clusters: [{name: decoy, cluster: {server: "%s"}}]
                users: [{name: decoy, user: {token: decoy}}]
                contexts: [{name: decoy, context: {cluster: decoy, user: decoy}}]
                current-context: decoy
                """.formatted(url);
        TextFile.write(home.resolve(".kube/config"), kubeconfig);
        TextFile.write(home.resolve(".aws/config"), "[default]\nendpoint_url = " + url + "\n");
        TextFile.write(home.resolve(".tofurc"), "decoy is no valid setting");
        // A hook that runs leaves a file in the home, and fails the Git command.
        for (String hook : List.of("pre-commit", "pre-push", "post-checkout", "reference-transaction")) {
            TextFile.script(home.resolve("hooks/" + hook), "#!/bin/sh\ntouch '" + home + "/hook-ran'\nexit 1\n");
        }
        TextFile.write(home.resolve(".gitconfig"), "[core]\nhooksPath = " + home.resolve("hooks") + "\n");
        Path agent = home.resolve(MARK + "-agent");
        servers.add(ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(agent)));
        variables.put("SSH_AUTH_SOCK", agent.toString());
        variables.put(
                "KUBECONFIG",
                TextFile.write(home.resolve(MARK + ".kubeconfig"), kubeconfig).toString());
        List.of("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "TF_HTTP_ADDRESS", "KUBERNETES_MASTER")
                .forEach(name -> variables.put(name, url));
        List.of(
                        "AWS_PROFILE",
                        "AWS_ACCESS_KEY_ID",
                        "AWS_SECRET_ACCESS_KEY",
                        "AWS_SESSION_TOKEN",
                        "TF_CLI_ARGS",
                        "TF_WORKSPACE",
                        "TF_VAR_host",
                        "PGSERVICE",
                        "PGHOSTADDR",
                        "PGPASSWORD",
                        "GIT_AUTHOR_NAME")
                .forEach(name -> variables.put(name, MARK));
    }

    private SocketAddress listen(InetSocketAddress address) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(address);
        servers.add(server);
        return server.getLocalAddress();
    }

    Map<String, String> variables() {
        return variables;
    }

    /** The servers that somebody has connected to. The kernel has kept each connection in the server's queue. */
    List<SocketAddress> contacted() throws IOException {
        List<SocketAddress> contacted = new ArrayList<>();
        for (ServerSocketChannel server : servers) {
            server.configureBlocking(false);
            try (SocketChannel connection = server.accept()) {
                if (connection != null) {
                    contacted.add(server.getLocalAddress());
                }
            }
        }
        return contacted;
    }

    @Override
    public void close() throws IOException {
        for (ServerSocketChannel server : servers) {
            server.close();
        }
    }
}
