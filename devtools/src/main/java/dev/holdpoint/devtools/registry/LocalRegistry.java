package dev.holdpoint.devtools.registry;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.devtools.cluster.Authority.KeyAndCertificate;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A provider registry on a local cluster's node address. It runs until the cluster is taken down. */
public final class LocalRegistry {

    private static final String DAEMON = "provider-registry";

    private final Cache cache;
    private final Progress progress;
    private final RegistrySite site;

    public LocalRegistry(Cache cache, Progress progress) {
        this.cache = cache;
        this.progress = progress;
        this.site = new RegistrySite(cache.folder("provider-registry"));
    }

    /** Makes a provider available to all local clusters. */
    public LocalRegistry with(CondaProvider provider) {
        return with(provider.source(), provider.version(), provider.install(cache, progress));
    }

    /** The same for a folder with a provider's program. */
    public LocalRegistry with(String source, String version, Path unpacked) {
        // Closing the channel releases the lock, which keeps other processes from publishing at the same time.
        try (FileChannel lock = FileChannel.open(site.folder().resolve("publish.lock"), CREATE, WRITE)) {
            lock.lock();
            site.publish(source, version, unpacked);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock " + site.folder(), e);
        }
        return this;
    }

    /** See {@link RegistrySite#publishModule}. */
    public LocalRegistry withModule(String source, Path versions) throws IOException {
        site.publishModule(source, versions);
        return this;
    }

    /** Makes a release of Terraform available to all local clusters, for {@code releaseMirror}. */
    public LocalRegistry withTerraform(String version, Path binary) throws IOException {
        site.publish(ProgramLock.Program.TERRAFORM, version, binary);
        return this;
    }

    /**
     * Starts it unless it runs already.
     *
     * @param name of the cluster
     * @return the {@code providerDownloads} of a stack that uses it
     */
    public ProviderDownloads start(LocalCluster cluster, String name) {
        Daemons guests = new Daemons(cache.folder("clusters", name, "guests"));
        String address = cluster.nodeAddress();
        int port = cluster.port(NodePorts.REGISTRY);
        if (guests.alive(DAEMON).isEmpty()) {
            KeyAndCertificate identity = cluster.authority().server(DAEMON, List.of(address));
            guests.startJava(
                    DAEMON,
                    64,
                    RegistryServer.class,
                    site.folder().toString(),
                    address,
                    Integer.toString(port),
                    identity.certificate().toString(),
                    identity.key().toString());
        }
        Wait.until("the provider registry listens", Duration.ofMinutes(1), () -> listens(address, port));
        ProviderDownloads downloads = new ProviderDownloads();
        downloads.registry = url(cluster);
        downloads.caBundle =
                TextFile.readIfThere(cluster.authority().certificateFile()).orElseThrow();
        return downloads;
    }

    /** Its certificate is signed by the cluster's authority. */
    public static String url(LocalCluster cluster) {
        return "https://" + cluster.nodeAddress() + ":" + cluster.port(NodePorts.REGISTRY);
    }

    private static boolean listens(String address, int port) {
        try (Socket socket = new Socket(address, port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
