package dev.holdpoint.testing;

import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eclipse.jgit.util.FS;

/** The shop's repository on a disk, made by real git, and the attestor's ledger in it. */
public final class GitShop {
    public final Shop shop;
    public final Path server;
    private final Path folder;
    private final Optional<Hosted> hosted;
    private int clones;

    /**
     * A repository on a Git server.
     *
     * @param disk the bare repository on the server's disk, to be read only
     * @param remote as the roles reach it
     * @param cloning the arguments with which a person clones it
     */
    public record Hosted(Path disk, GitRemote remote, List<String> cloning) {}

    /** @param folder empty */
    public GitShop(Path folder) {
        this(folder, Optional.empty());
    }

    /** @param hosted without one, the repository is made in the folder */
    public GitShop(Path folder, Optional<Hosted> hosted) {
        this.hosted = hosted;
        try {
            this.folder = folder;
            // JGit probes the file system once, in the background; not while JUnit clears the folder away.
            FS.FileStoreAttributes.setBackground(false);
            FS.FileStoreAttributes.get(folder);
            shop = new Shop(Files.createDirectory(folder.resolve("keys")));
            server = hosted.map(Hosted::disk).orElse(folder.resolve("infra.git"));
            if (hosted.isEmpty()) {
                Processes.must(folder, "git", "init", "-q", "--bare", "-b", "main", server.toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Holdpoint's Git adapter on this repository, with all branches and tags. */
    public JGitRepository repository() {
        return repository(RefScope.ALL);
    }

    /** The same with only these refs. */
    public JGitRepository repository(RefScope scope) {
        return open(
                hosted.map(Hosted::remote).orElseGet(() -> remote(server.toUri().toString())), scope);
    }

    /** The same on a second repository of the shop, empty. */
    public JGitRepository second() {
        Path second = folder.resolve("second.git");
        Processes.must(folder, "git", "init", "-q", "--bare", "-b", "main", second.toString());
        return open(remote(second.toUri().toString()), RefScope.ALL);
    }

    private JGitRepository open(GitRemote remote, RefScope scope) {
        Path objects = folder.resolve("objects" + clones++);
        return remote.credential()
                .map(login -> new JGitRepository(
                        objects,
                        remote,
                        scope,
                        CommitStyle.of(shop.repository(1, "attestor").getSpec()),
                        () -> login))
                .orElseGet(() -> new JGitRepository(objects, remote, scope));
    }

    private static GitRemote remote(String url) {
        return new GitRemote(url, Optional.empty(), Optional.empty(), Optional.empty(), GitRemote.Limits.USUAL);
    }

    /** Where a clone was made from. */
    public static GitRemote originOf(Path clone) {
        return remote("file://"
                + Processes.must(clone, "git", "remote", "get-url", "origin").strip());
    }

    /** Appends as the attestor does; returns the history. */
    public History append(Fact... facts) {
        return append(Shop.NOW, facts);
    }

    /** The same when the attestor's clock shows this time. */
    public History append(Instant time, Fact... facts) {
        try (JGitRepository repository = repository()) {
            GitLedger ledger = new GitLedger(repository, shop.root(), shop.key("attestor"));
            History history = ledger.read(Optional.empty());
            for (Fact fact : facts) {
                history = ledger.append(history, Ledger.Draft.of(time, fact)).orElseThrow();
            }
            return history;
        }
    }

    /** Appends a checkpoint that carries as little as it may. */
    public History checkpoint(Instant time) {
        try (JGitRepository repository = repository()) {
            GitLedger ledger = new GitLedger(repository, shop.root(), shop.key("attestor"));
            ledger.read(Optional.empty());
            return ledger.checkpoint(time, CheckpointNeeds.since(time)).orElseThrow();
        }
    }

    /** What git says about the bare repository, or does to it. */
    public String atServer(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        return Processes.must(server, command.toArray(String[]::new)).strip();
    }

    /** A person's clone. */
    public Path clone(String name) {
        Path clone = folder.resolve(name);
        List<String> command = new ArrayList<>(List.of("git", "clone", "-q"));
        command.addAll(hosted.map(Hosted::cloning).orElse(List.of(server.toString())));
        command.add(clone.toString());
        Processes.must(folder, command.toArray(String[]::new));
        return clone;
    }

    /** @param conversation runs before each fetch and push */
    public JGitRepository repository(RefScope scope, LongSupplier clock, Runnable conversation) {
        GitRemote remote =
                hosted.map(Hosted::remote).orElseGet(() -> remote(server.toUri().toString()));
        return new JGitRepository(
                folder.resolve("objects" + clones++),
                remote,
                scope,
                CommitStyle.of(shop.repository(1, "attestor").getSpec()),
                () -> {
                    conversation.run();
                    return remote.credential();
                },
                clock);
    }
}
