package dev.holdpoint.providercache;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModuleAddress;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.core.scan.PackageFiles;
import dev.holdpoint.core.scan.SensitiveLiterals;
import dev.holdpoint.core.scan.Submodules;
import dev.holdpoint.git.ModuleRemote;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** One download of a module, from its source to the files that it needs. Every step is checked against the stack's hosts. */
final class ModuleFetch {
    private static final long MAX_ARCHIVE = 256L << 20;
    private static final int MAX_REFS = 16 << 20;

    /** Servers that name another source, and Git submodules of the package. */
    private static final int MAX_SOURCES = 20;

    private static final String REFS = "/info/refs?service=git-upload-pack";

    private final ModuleHosts hosts;
    private final SensitiveLiterals.JsonForm json;
    private final Path work;
    private final Optional<Result> earlier;
    private final AtomicInteger sources;

    /**
     * What a source leads to.
     *
     * @param commit the URL, commit and folder that the files came from; empty for an archive
     */
    record Result(ModulePin.Kind kind, String version, String commit, List<TreeEntry> files) {}

    /**
     * Which part of a package is wanted.
     *
     * @param root the folder that a registry names as the package
     * @param module the called folder in that; empty for a whole submodule
     */
    private record Part(String root, Optional<String> module) {
        Part below(String folder) {
            return new Part(folder.isEmpty() || root.isEmpty() ? folder + root : folder + "/" + root, module);
        }

        boolean skips(String path) {
            if (module.isEmpty()) {
                return PackageFiles.isOfGit(path) && !path.equals(".gitmodules");
            }
            return root.isEmpty()
                    ? PackageFiles.isAncillary(path, module.get())
                    : path.startsWith(root + "/")
                            ? PackageFiles.isAncillary(path.substring(root.length() + 1), module.get())
                            : !RepoPath.isWithin(root, path) && !path.equals(".gitmodules");
        }
    }

    /**
     * @param work an empty folder, which the caller deletes
     * @param earlier of the same request; its files are reused if the source still leads to the same commit
     */
    ModuleFetch(ModuleHosts hosts, SensitiveLiterals.JsonForm json, Path work, Optional<Result> earlier) {
        this(hosts, json, work, earlier, new AtomicInteger());
    }

    private ModuleFetch(
            ModuleHosts hosts,
            SensitiveLiterals.JsonForm json,
            Path work,
            Optional<Result> earlier,
            AtomicInteger sources) {
        this.sources = sources;
        this.hosts = hosts;
        this.json = json;
        this.work = work;
        this.earlier = earlier;
    }

    /**
     * @param registry URL of the default registry
     * @param preferred registry version; empty for the newest
     */
    Result of(ModuleRequest request, String registry, String preferred) throws IOException {
        ModuleAddress address = request.address();
        Part part = new Part("", request.isSubmodule() ? Optional.empty() : Optional.of(address.subfolder()));
        if (!(address instanceof ModuleAddress.InRegistry listed)) {
            if (!request.constraint().isEmpty()) {
                throw new ModuleRefused(
                        "only a module from a registry has a `version`.", "Remove it, or name a tag with `?ref=`.");
            }
            return from(address, part);
        }
        ModuleRegistry versions = new ModuleRegistry(hosts, listed, registry);
        String version = versions.version(request.constraint(), preferred);
        Result found = follow(versions.source(version), part);
        return new Result(ModulePin.Kind.RELEASE, version, found.commit(), found.files());
    }

    private Result follow(String source, Part part) throws IOException {
        ModuleAddress address;
        try {
            address = ModuleAddress.parse(source);
        } catch (ModuleRefused e) {
            throw new ModuleRefused(
                    "the server names another source for it, and " + e.getMessage(),
                    "Copy the module into the repository.");
        }
        return from(address, part.below(address.subfolder()));
    }

    private Result from(ModuleAddress address, Part part) throws IOException {
        if (sources.incrementAndGet() > MAX_SOURCES) {
            throw new ModuleRefused(
                    "it leads to more than " + MAX_SOURCES + " other sources or submodules.",
                    "Copy the module into the repository.");
        }
        return switch (address) {
            case ModuleAddress.InGit git -> git(ModuleHosts.url(git.url()), git.ref(), part, true);
            case ModuleAddress.InArchive archive -> archive(archive.url(), part);
            case ModuleAddress.InRegistry registry ->
                throw new ModuleRefused("the server names a registry address as its source.", "Call that address.");
        };
    }

    private Result archive(String url, Part part) throws IOException {
        // Only a URL that the configuration itself names, and that is no archive, is asked for another source.
        boolean ask = sources.get() == 1 && part.root().isEmpty() && !url.matches("[^?]*\\.(zip|tgz|tar\\.gz)|.*\\?.*");
        URI from = ModuleHosts.url(ask ? url + "?terraform-get=1" : url);
        Path file = Files.createTempFile(work, "archive", "");
        Downloader.Answer answer;
        try (OutputStream out = Files.newOutputStream(file)) {
            answer = hosts.http()
                    .get(from, out, MAX_ARCHIVE)
                    .orElseThrow(() -> hosts.failure(from, HttpURLConnection.HTTP_NOT_FOUND));
        }
        if (answer.source().isPresent()) {
            Files.delete(file);
            Result found =
                    follow(ModuleRegistry.absolute(answer.url(), answer.source().get()), part);
            return new Result(ModulePin.Kind.BRANCH, "", found.commit(), found.files());
        }
        boolean wrapped = RepoPath.isWithin(part.root(), "*");
        Part inside = wrapped ? new Part(part.root().replaceFirst("^\\*/?", ""), part.module()) : part;
        return new Result(
                ModulePin.Kind.BRANCH,
                "",
                "",
                select(PackageFiles.listing(ModuleArchive.read(file, wrapped, inside::skips)), inside));
    }

    private Result git(URI url, String ref, Part part, boolean mayMove) throws IOException {
        try (ModuleRemote remote = hosts.git(url, Files.createTempDirectory(work, "git"))) {
            ModuleRemote.Revision revision = remote.resolve(ref);
            String commit = url + " " + revision.commit() + " " + part;
            List<TreeEntry> files =
                    earlier.filter(it -> it.commit().equals(commit)).isPresent()
                            ? earlier.get().files()
                            : withSubmodules(remote.fetch(revision, part::skips), url, part);
            return new Result(revision.kind(), "", commit, files);
        } catch (ModuleRemote.Throttled e) {
            throw new Unavailable(
                    AllowedHosts.host(url)
                            + " limits anonymous downloads from this address; Holdpoint retries in a few minutes."
                            + " A token without permissions avoids the limit (docs/stacks/modules.md#throttled-downloads)",
                    e);
        } catch (ModuleRemote.HttpFailure e) {
            if (mayMove && e.status() < HttpURLConnection.HTTP_BAD_REQUEST) {
                return git(moved(url), ref, part, false);
            }
            throw hosts.failure(url, e.status());
        } catch (IOException e) {
            throw hosts.http().failed(url, e);
        }
    }

    /** Forges redirect a renamed repository, and a URL without {@code .git}. */
    private URI moved(URI url) {
        String now = hosts.gitHttp()
                .copy(
                        ModuleHosts.url(url.toString().replaceFirst("/$", "") + REFS),
                        OutputStream.nullOutputStream(),
                        MAX_REFS)
                .map(URI::toString)
                .filter(it -> it.endsWith(REFS))
                .orElseThrow(() -> hosts.failure(url, HttpURLConnection.HTTP_NOT_FOUND));
        return ModuleHosts.url(now.substring(0, now.length() - REFS.length()));
    }

    /** A package's submodules get no credential, because no person allows their sources. */
    private List<TreeEntry> withSubmodules(Function<String, List<TreeEntry>> commit, URI url, Part part) {
        ModuleFetch anonymous = new ModuleFetch(hosts.anonymous(), json, work, Optional.empty(), sources);
        Submodules submodules = new Submodules(commit, url.toString(), request -> {
            try {
                return Optional.of(ModulePackage.of(
                        request,
                        ModulePin.Kind.COMMIT,
                        "",
                        anonymous
                                .from(request.address(), new Part("", Optional.empty()))
                                .files()));
            } catch (Stalled e) {
                throw new ModuleRefused(
                        "it is private, and the submodules of a package are fetched without credentials.",
                        "Call it as a module of its own, or copy the module into the repository.");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return select(
                path -> {
                    List<TreeEntry> entries = submodules.list(path);
                    submodules.findings().stream().findFirst().ifPresent(it -> {
                        throw new ModuleRefused("at " + it.path() + " in its package, " + it.saw(), it.remedy());
                    });
                    return entries;
                },
                part);
    }

    private List<TreeEntry> select(Function<String, List<TreeEntry>> listing, Part part) {
        Function<String, List<TreeEntry>> inside = path -> PackageFiles.within(
                part.root(),
                listing.apply(part.root().isEmpty() || path.isEmpty() ? part.root() + path : part.root() + "/" + path));
        return part.module()
                .map(module -> PackageFiles.ofModule(inside, module, json))
                .orElseGet(() -> PackageFiles.ofSubmodule(inside.apply("")));
    }
}
