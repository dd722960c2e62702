package dev.holdpoint.e2e.forge;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of a test that runs on every forge. Each forge has a subclass that passes its factory. */
abstract class OnForge {
    private final HostedRepository.Factory factory;

    @TempDir
    private Path folder;

    HostedRepository hosted;
    ForgeShop shop;

    OnForge(HostedRepository.Factory factory) {
        this.factory = factory;
    }

    @BeforeEach
    void createRepository() throws IOException {
        hosted = factory.create(Files.createDirectory(folder.resolve("forge")));
    }

    /** Installs Holdpoint on the repository, whose {@code main} then has the stack {@code shop/}. */
    ForgeShop shop(Consumer<HasMetadata> adjust) throws IOException {
        shop = new ForgeShop(hosted, Files.createDirectory(folder.resolve("shop")), adjust);
        return shop;
    }

    ForgeShop shop() throws IOException {
        return shop(settings -> {});
    }

    WorkingCopy cloneAs(String account) throws IOException {
        return new WorkingCopy(hosted, account, folder);
    }

    @AfterEach
    void close() {
        if (shop != null) {
            shop.close();
        } else if (hosted != null) {
            hosted.close();
        }
    }
}
