package dev.holdpoint.e2e.path;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import java.util.List;
import java.util.function.Consumer;

/** Switches the stack to the bundled engine and one downloaded provider, and back when it is closed. */
final class DownloadingStack implements AutoCloseable {
    private final TestInstallation place;
    private final StackSpec before;

    DownloadingStack(TestInstallation place, CondaProvider provider, String range) {
        this.place = place;
        this.before = stack().getSpec();
        Cache cache = place.installed().cache();
        LocalRegistry registry = new LocalRegistry(cache, new Progress(System.err, cache)).with(provider);
        ProviderSpec listed = new ProviderSpec();
        listed.source = provider.source();
        listed.version = range;
        sign(spec -> {
            spec.engine = new EngineSpec();
            spec.engine.name = EngineName.OpenTofu;
            spec.providers = List.of(listed);
            spec.providerDownloads =
                    registry.start(place.cluster(), place.installed().name());
        });
    }

    private InfrastructureStack stack() {
        return place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
    }

    void signAgain() {
        sign(spec -> {});
    }

    void sign(Consumer<StackSpec> edit) {
        InfrastructureStack stack = stack();
        edit.accept(stack.getSpec());
        stack.getSpec().version++;
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
        TestInstallation.until(
                () -> "version " + stack.getSpec().version + " of the stack is in force",
                () -> stack.getSpec().version.equals(stack().getStatus().inForce));
    }

    @Override
    public void close() {
        sign(spec -> {
            spec.engine = before.engine;
            spec.providers = before.providers;
            spec.tools = before.tools;
            spec.permits = before.permits;
            spec.providerDownloads = before.providerDownloads;
        });
    }
}
