package dev.holdpoint.e2e.copies;

import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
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

/** Gives tests a real MinIO on loopback: one for the JVM, stopped at its end. */
public final class MinioExtension implements ExecutionCondition, ParameterResolver {
    private static final Cache CACHE = Cache.ofThisMachine();
    private static final GoTools TOOLS =
            new GoTools(Path.of(System.getProperty("holdpoint.root", ".")), CACHE, new Progress(System.err, CACHE));

    private record Running(MinioServer server, Daemons daemons, Path folder) implements AutoCloseable {
        @Override
        public void close() {
            server.stop(daemons);
            FileTree.delete(folder);
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return TOOLS.unavailable(GoTool.MINIO)
                .filter(why -> context.getTestMethod().isPresent())
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("MinIO is available"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == MinioServer.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(MinioExtension.class))
                .computeIfAbsent(Running.class, key -> start(), Running.class)
                .server();
    }

    private static Running start() {
        FastSuite.forbid("MinIO");
        try {
            Path folder = Files.createTempDirectory("holdpoint-minio");
            Running running = new Running(
                    new MinioServer(
                            folder.resolve("minio"),
                            new Authority(Files.createDirectory(folder.resolve("tls"))),
                            "127.0.0.1",
                            freePort()),
                    new Daemons(Files.createDirectory(folder.resolve("daemons"))),
                    folder);
            running.server().start(TOOLS.binary(GoTool.MINIO), running.daemons());
            return running;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }
}
