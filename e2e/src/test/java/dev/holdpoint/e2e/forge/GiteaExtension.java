package dev.holdpoint.e2e.forge;

import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.e2e.suites.FastSuite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives tests a real Gitea on loopback: one for the JVM, stopped at its end. */
final class GiteaExtension implements ExecutionCondition, ParameterResolver {
    private static final Cache CACHE = Cache.ofThisMachine();
    private static final GoTools TOOLS =
            new GoTools(Path.of(System.getProperty("holdpoint.root", ".")), CACHE, new Progress(System.err, CACHE));

    record Running(GiteaServer server, Authority authority, Daemons daemons, Path folder) implements AutoCloseable {
        @Override
        public void close() {
            server.stop(daemons);
            FileTree.delete(folder);
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return TOOLS.unavailable(GoTool.GITEA)
                .filter(why -> context.getTestMethod().isPresent())
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("Gitea is available"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Running.class || type == HostedRepository.Factory.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        HostedRepository.Factory factory = folder -> new GiteaRepository(running(context));
        return parameter.getParameter().getType() == Running.class ? running(context) : factory;
    }

    private static Running running(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(GiteaExtension.class))
                .computeIfAbsent(Running.class, key -> start(), Running.class);
    }

    private static Running start() {
        FastSuite.forbid("Gitea");
        try {
            Path folder = Files.createTempDirectory("holdpoint-gitea");
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            Authority authority = new Authority(Files.createDirectory(folder.resolve("tls")));
            Running running = new Running(
                    new GiteaServer(folder.resolve("gitea"), authority, "127.0.0.1", port).withSshKeys(),
                    authority,
                    new Daemons(Files.createDirectory(folder.resolve("daemons"))),
                    folder);
            running.server().start(TOOLS.binary(GoTool.GITEA), running.daemons());
            return running;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
