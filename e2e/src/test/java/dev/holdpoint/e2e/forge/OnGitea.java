package dev.holdpoint.e2e.forge;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of a test that works on one {@link GiteaShop}. */
@Tag("slow")
@ExtendWith(GiteaExtension.class)
abstract class OnGitea {
    @TempDir
    private Path folder;

    private GiteaExtension.Running gitea;
    GiteaShop shop;

    @BeforeEach
    void gitea(GiteaExtension.Running running) {
        gitea = running;
    }

    GiteaShop shop(Consumer<HasMetadata> adjust) throws IOException {
        shop = new GiteaShop(gitea, folder, adjust);
        return shop;
    }

    GiteaShop shop() throws IOException {
        return shop(settings -> {});
    }

    @AfterEach
    void close() {
        if (shop != null) {
            shop.close();
        }
    }
}
