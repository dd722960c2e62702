package dev.holdpoint.providercache;

import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A {@link RunClient} that returns an assignment only after copying its providers and programs from the cache into the pod. While
 * the pod waits, it prefetches and verifies the packages that its stack used last, which are nearly always the right ones.
 */
public final class PackageRunClient implements RunClient {
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    private final RunClient line;
    private final PackageClient packages;
    private final ProgramLinks links;
    /** Copied by this process without an assignment. Any other package may be in use, if the sidecar was restarted. */
    private final Set<String> prefetched = new HashSet<>();

    private volatile boolean assigned;
    private volatile ProgramLock programs = ProgramLock.NONE;

    public PackageRunClient(RunClient line, InetSocketAddress server, RunPaths paths) {
        this.line = line;
        this.packages = new PackageClient(server, paths.downloads());
        this.links = new ProgramLinks(packages, paths);
    }

    /** The line itself in a pod that has no volume for downloaded providers. */
    public static RunClient around(RunClient line, RunPaths paths, Map<String, String> environment) {
        if (!Files.isDirectory(paths.downloads())) {
            return line;
        }
        URI role = URI.create(environment.get(RunPaths.DESK));
        PackageRunClient wrapped = new PackageRunClient(
                line, new InetSocketAddress(role.getHost(), PackageServer.portBeside(role.getPort())), paths);
        Thread.ofPlatform().daemon().start(() -> wrapped.prefetchUntilAssigned(environment.get(RunLabels.STACK_ENV)));
        return wrapped;
    }

    /** A render pod thus gets a new provider version while its plan is still being made. */
    private void prefetchUntilAssigned(String stack) {
        try {
            while (!assigned) {
                prefetch(stack);
                Thread.sleep(ASK_AGAIN);
            }
        } catch (IOException e) {
            System.err.println("prefetch=failed why=\"" + e + "\"");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Copies the packages that the stack used last, in place of those that it used before. */
    void prefetch(String stack) throws IOException {
        List<String> names = packages.usedBy(stack);
        // Under the client's lock, so that the assignment never finds a package that is about to be removed.
        synchronized (packages) {
            for (String name : List.copyOf(prefetched)) {
                if (!assigned && !names.contains(name)) {
                    packages.remove(name);
                    prefetched.remove(name);
                }
            }
            for (String name : names) {
                if (!assigned && packages.copy(name)) {
                    prefetched.add(name);
                }
            }
        }
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        Optional<RunApi.Assignment> assignment = line.assignment();
        assigned = true;
        if (assignment.isPresent()
                && ProviderLock.read(assignment.get().lockFile()) instanceof ProviderLock.Reading.Sound(var lock)) {
            // The cache does not have providers that come in images.
            lock.entries().forEach(this::copy);
            programs = ProgramLock.read(assignment.get().lockFile());
            links.install(programs);
        }
        return assignment;
    }

    private void copy(ProviderLock.Entry provider) {
        try {
            packages.copy(PackageHash.folderName(provider.h1()));
        } catch (IOException e) {
            throw new Unavailable("cannot copy " + provider.address() + " from the provider cache: " + e, e);
        }
    }

    /** The engine's lock has only providers, so a plan gets the pins of its programs here. */
    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        return line.deliver(
                delivery instanceof RunApi.Delivery.Plan plan
                        ? new RunApi.Delivery.Plan(plan.plan(), plan.lockFile() + programs.text())
                        : delivery);
    }
}
