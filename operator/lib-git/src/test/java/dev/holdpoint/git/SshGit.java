package dev.holdpoint.git;

import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;

/** An SSH server in this JVM, where real git answers whoever has a key of one of its users. */
public final class SshGit implements AutoCloseable {
    static {
        SshEd25519.install();
    }

    private final Path keys;
    private final SshServer server = SshServer.setUpDefaultServer();
    private final Map<String, SshPrivateKey> users = new ConcurrentHashMap<>();

    /** How often somebody logged in. */
    final AtomicInteger logins = new AtomicInteger();

    /** What a user's command is on this server, for {@code sh}. */
    @FunctionalInterface
    public interface Shell {
        /** As git sends it: {@code git-upload-pack 'PATH'}. */
        String of(String user, String command);

        /** Everybody may do everything. */
        static Shell open() {
            return (user, command) -> command;
        }

        /** An environment for git, from names and values. */
        static String with(String command, String... namesAndValues) {
            StringBuilder all = new StringBuilder();
            for (int i = 0; i < namesAndValues.length; i += 2) {
                all.append(namesAndValues[i])
                        .append("='")
                        .append(namesAndValues[i + 1])
                        .append("' ");
            }
            return all + command;
        }
    }

    /**
     * Serves until closed.
     *
     * @param keys folder for key files, made when it is not there
     * @param types of the host's keys, as {@code ssh-keygen -t} has them
     */
    public SshGit(Path keys, Shell shell, String... types) {
        this.keys = keys;
        try {
            Files.createDirectories(keys);
            server.setHost("127.0.0.1");
            server.setKeyPairProvider(KeyPairProvider.wrap(Arrays.stream(types)
                    .map(type -> key("host-" + type, type).pair())
                    .toArray(KeyPair[]::new)));
            server.setPublickeyAuthenticator((user, shown, session) -> users.containsKey(user)
                    && KeyUtils.compareKeys(users.get(user).pair().getPublic(), shown));
            server.setCommandFactory(
                    (channel, command) -> new Git(shell.of(channel.getSession().getUsername(), command)));
            server.addSessionListener(new SessionListener() {
                @Override
                public void sessionEvent(Session session, Event event) {
                    if (event == Event.Authenticated) {
                        logins.incrementAndGet();
                    }
                }
            });
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SshPrivateKey key(String name, String type) {
        Path file = keys.resolve(name);
        if (!Files.exists(file)) {
            Processes.must(keys, "ssh-keygen", "-q", "-t", type, "-N", "", "-C", name, "-f", name);
        }
        try {
            return SshPrivateKey.parse(Files.readString(file)).orThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The public half of one of its own keys, as {@code spec.hostKey} has it. */
    String hostKey(String type) {
        return key("host-" + type, type).key().line();
    }

    /** A user who may log in from now on, with a key of its own. */
    GitRemote.Credential user(String name) {
        key(name, "ed25519");
        try {
            return user(name, Files.readString(keys.resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same with this key. */
    GitRemote.Credential user(String name, String privateKey) {
        users.put(name, SshPrivateKey.parse(privateKey).orThrow());
        return new GitRemote.Credential(name, privateKey);
    }

    String url(Path repository) {
        return "ssh://127.0.0.1:" + server.getPort() + repository;
    }

    /** As that user sees the repository. */
    public GitRemote remote(Path repository, String user) {
        return new GitRemote(
                url(repository),
                Optional.empty(),
                Optional.of(hostKey("ed25519")),
                Optional.of(user(user)),
                GitRemote.Limits.USUAL);
    }

    /** Ends all logins, as a server does that starts again. */
    void dropLogins() {
        server.getActiveSessions().forEach(session -> session.close(true));
    }

    @Override
    public void close() {
        try {
            server.stop(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One command, run by a real shell. */
    private static final class Git implements Command {
        private final String command;
        private InputStream in;
        private OutputStream out;
        private OutputStream err;
        private ExitCallback exit;
        private Process process;

        private Git(String command) {
            this.command = command;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) throws IOException {
            ProcessBuilder builder = new ProcessBuilder("sh", "-c", command);
            builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
            builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
            builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
            Optional.ofNullable(environment.getEnv().get("GIT_PROTOCOL"))
                    .ifPresent(protocol -> builder.environment().put("GIT_PROTOCOL", protocol));
            process = builder.start();
            Thread.startVirtualThread(() -> pass(in, process.getOutputStream(), true));
            Thread answer = Thread.startVirtualThread(() -> pass(process.getInputStream(), out, false));
            Thread complaint = Thread.startVirtualThread(() -> pass(process.getErrorStream(), err, false));
            Thread.startVirtualThread(() -> {
                try {
                    answer.join();
                    complaint.join();
                    exit.onExit(process.waitFor());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        private static void pass(InputStream from, OutputStream to, boolean end) {
            try {
                byte[] some = new byte[8192];
                for (int read = from.read(some); read >= 0; read = from.read(some)) {
                    to.write(some, 0, read);
                    to.flush();
                }
                if (end) {
                    to.close();
                }
            } catch (IOException e) {
                // One of both has gone; the other is told by its own end.
            }
        }

        @Override
        public void destroy(ChannelSession channel) {
            process.destroyForcibly();
        }

        @Override
        public void setInputStream(InputStream in) {
            this.in = in;
        }

        @Override
        public void setOutputStream(OutputStream out) {
            this.out = out;
        }

        @Override
        public void setErrorStream(OutputStream err) {
            this.err = err;
        }

        @Override
        public void setExitCallback(ExitCallback exit) {
            this.exit = exit;
        }
    }
}
