package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.merge.MergeStrategy;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;

/** A fake forge's repository on disk. The real {@code git http-backend} serves it. */
final class BareRepository implements AutoCloseable {
    private static final Map<String, String> NO_USER_SETTINGS =
            Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_CONFIG_GLOBAL", "/dev/null");

    private static final String SIGNERS = "allowed-signers";

    private final Path folder;
    private final Repository repository;

    BareRepository(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        git("init", "-q", "--bare", "-b", "main");
        Files.writeString(folder.resolve("config"), Files.readString(folder.resolve("config")) + """
                [receive]
                autogc = false
                denyDeleteCurrent = refuse
                hideRefs = refs/pull
                hideRefs = refs/merge-requests
                [uploadpack]
                allowFilter = true
                allowAnySHA1InWant = true
                [user]
                name = Forge
                email = forge@shop.example
                """);
        repository = new FileRepositoryBuilder().setGitDir(folder.toFile()).build();
    }

    Path folder() {
        return folder;
    }

    /** Runs git in the repository and returns its output. */
    String git(String... arguments) {
        List<String> words = new ArrayList<>(List.of("git"));
        words.addAll(List.of(arguments));
        Command command = Command.of(words).in(folder);
        return new Command(words, folder, NO_USER_SETTINGS, command.limit())
                .run()
                .strip();
    }

    /** The commit of a full ref name. */
    Optional<String> at(String ref) {
        try {
            return Optional.ofNullable(repository.exactRef(ref))
                    .map(Ref::getObjectId)
                    .map(ObjectId::name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves a ref as the forge itself does, without a report of a push. */
    void set(String ref, String commit) {
        try {
            RefUpdate update = repository.updateRef(ref);
            update.setNewObjectId(ObjectId.fromString(commit));
            update.forceUpdate();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean has(String commit) {
        try {
            return ObjectId.isId(commit) && repository.getObjectDatabase().has(ObjectId.fromString(commit));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether {@code commit} is {@code head} or one of its ancestors. */
    boolean contains(String head, String commit) {
        try (RevWalk walk = new RevWalk(repository)) {
            return walk.isMergedInto(
                    walk.parseCommit(ObjectId.fromString(commit)), walk.parseCommit(ObjectId.fromString(head)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the commit that the forge's merge button makes, and moves no ref. */
    String mergeCommit(String base, String head, String message) {
        String tree = git("merge-tree", "--write-tree", base, head);
        return git("commit-tree", tree, "-p", base, "-p", head, "-m", message);
    }

    /** Writes one commit on {@code base} with all edits of {@code head}. */
    String squashCommit(String base, String head, String message, String author) {
        String tree = git("merge-tree", "--write-tree", base, head);
        return git(
                "-c",
                "author.name=" + author,
                "-c",
                "author.email=" + author + "@shop.example",
                "commit-tree",
                tree,
                "-p",
                base,
                "-m",
                message);
    }

    boolean conflicts(String base, String head) {
        if (contains(head, base)) {
            return false;
        }
        try {
            return !MergeStrategy.RECURSIVE
                    .newMerger(repository, true)
                    .merge(ObjectId.fromString(base), ObjectId.fromString(head));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on the Git server refuses pushes to this branch, except those by this login. */
    void restrictPushes(String branch, Optional<String> allowed) {
        hook("update", """
                #!/bin/sh
                [ "$1" != 'refs/heads/%s' ] || [ "user $REMOTE_USER" = '%s' ] || { echo "$1 is protected" >&2; exit 1; }
                """.formatted(
                        branch, allowed.map(login -> "user " + login).orElse("nobody")));
    }

    /** From now on the Git server refuses new commits that have no signature. It does not verify them. */
    void refuseUnsigned() {
        hook("pre-receive", """
                #!/bin/sh
                for commit in $(git rev-list $(cut -d' ' -f2 | grep -v '^0*$') --not --all); do
                  git cat-file commit "$commit" | grep -q '^gpgsig ' || { echo 'Commit must be signed' >&2; exit 1; }
                done
                """);
    }

    /** From now on the Git server rejects every push with this line. */
    void rejectPushes(String message) {
        hook("pre-receive", "#!/bin/sh\ncat >/dev/null\necho '" + message + "' >&2\nexit 1\n");
    }

    void addSigner(String email, String sshPublicKey) {
        Path signers = folder.resolve(SIGNERS);
        TextFile.write(signers, TextFile.readIfThere(signers).orElse("") + email + " " + sshPublicKey + "\n");
    }

    /** Whether Git finds a good signature by a key of the committer's address. */
    boolean isVerified(String commit) {
        return Files.exists(folder.resolve(SIGNERS))
                && git("-c", "gpg.ssh.allowedSignersFile=" + SIGNERS, "log", "-1", "--format=%G? %GS %ce", commit)
                        .matches("G (\\S+) \\1");
    }

    /** @param range as in {@code BASE..HEAD} */
    List<String> commits(String range) {
        return git("rev-list", range).lines().toList();
    }

    private void hook(String name, String script) {
        Path hook = TextFile.write(folder.resolve("hooks").resolve(name), script);
        if (!hook.toFile().setExecutable(true)) {
            throw new IllegalStateException("cannot make " + hook + " executable");
        }
    }

    /** All refs with their object ids. */
    Map<String, String> refs() {
        try {
            Map<String, String> refs = new TreeMap<>();
            for (Ref ref : repository.getRefDatabase().getRefsByPrefix("refs/")) {
                refs.put(ref.getName(), ref.getObjectId().name());
            }
            return refs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param service the request's path after the repository's name, such as {@code /info/refs} */
    Response serve(Request request, String service, String user) {
        try {
            Path input = Files.write(Files.createTempFile(folder, "request", ""), request.body());
            ProcessBuilder backend = new ProcessBuilder("git", "http-backend")
                    .redirectInput(input.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            Map<String, String> cgi = backend.environment();
            cgi.keySet().removeIf(name -> name.startsWith("GIT_"));
            cgi.putAll(NO_USER_SETTINGS);
            cgi.put("GIT_PROJECT_ROOT", folder.toString());
            cgi.put("GIT_HTTP_EXPORT_ALL", "1");
            cgi.put("PATH_INFO", service);
            cgi.put("REMOTE_USER", user);
            cgi.put("REQUEST_METHOD", request.method());
            cgi.put(
                    "QUERY_STRING",
                    Optional.ofNullable(request.uri().getRawQuery()).orElse(""));
            cgi.put("CONTENT_LENGTH", String.valueOf(request.body().length));
            request.header("Content-Type").ifPresent(type -> cgi.put("CONTENT_TYPE", type));
            request.header("Content-Encoding").ifPresent(coding -> cgi.put("HTTP_CONTENT_ENCODING", coding));
            request.header("Git-Protocol").ifPresent(version -> cgi.put("GIT_PROTOCOL", version));
            Process process = backend.start();
            byte[] output = process.getInputStream().readAllBytes();
            process.onExit().join();
            Files.delete(input);
            return response(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Response response(byte[] cgi) {
        String head = new String(cgi, 0, Math.min(cgi.length, 4096), ISO_8859_1).split("\r\n\r\n", 2)[0];
        Map<String, String> headers = new HashMap<>();
        head.lines().map(line -> line.split(": ", 2)).forEach(header -> headers.put(header[0], header[1]));
        String status = headers.containsKey("Status") ? headers.remove("Status") : "200";
        return new Response(
                Integer.parseInt(status.substring(0, 3)),
                headers,
                Arrays.copyOfRange(cgi, head.length() + 4, cgi.length));
    }

    @Override
    public void close() {
        repository.close();
    }
}
