package dev.holdpoint.app.services;

import dev.holdpoint.app.process.EndSignal;
import dev.holdpoint.app.process.FatalErrorHandler;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.app.process.ServerLimits;
import dev.holdpoint.app.process.SpareHeap;
import dev.holdpoint.app.roles.RoleCommand;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageServer;
import dev.holdpoint.providercache.PackageStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;

/** The sidecar of operator and attestor that downloads providers. Its container mounts no key and no token. */
public final class ProviderCacheCommand implements Callable<Integer> {
    /** The volume has 16 GiB: this, and two downloads in progress. */
    private static final long CAPACITY = 8L << 30;

    private final PodLayout layout;

    /** Only the Deployments start it, so it has no options. */
    public ProviderCacheCommand(PodLayout layout) {
        this.layout = layout;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler());
        ServerLimits.set();
        PackageStore store = new PackageStore(
                Path.of(System.getProperty("java.io.tmpdir"), "providers"), CAPACITY, Clock.systemUTC());
        try (EndSignal end = EndSignal.within(RoleCommand.GRACE);
                DownloadingCache cache = new DownloadingCache(store, DownloadingCache.Limits.USUAL, Clock.systemUTC());
                CacheServer role = new CacheServer(CacheServer.portBeside(layout.runApiPort()), cache);
                PackageServer pods =
                        new PackageServer(layout.socket(PackageServer.portBeside(layout.runApiPort())), store)) {
            LoggerFactory.getLogger(getClass()).info("provider-cache=ready role={} pods={}", role.port(), pods.port());
            Thread memory = Thread.ofVirtual().name("memory").start(new SpareHeap());
            end.await();
            memory.interrupt();
        }
        return 0;
    }
}
