package dev.holdpoint.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.NeedsPods;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What an installation elsewhere needs: our image in a registry, on a base from a registry, each by digest. */
@NeedsPods
@ExtendWith(ClusterExtension.class)
class RegistryTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath().normalize();
    private static final String REGISTRY = "registry";

    @TempDir
    private Path folder;

    private Images images;
    private GoTools tools;
    private Daemons daemons;
    private String address;

    @BeforeEach
    void start() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        images = new Images(ROOT, cache, progress);
        tools = new GoTools(ROOT, cache, progress);
        Path program = tools.binary(GoTool.REGISTRY);
        try (ServerSocket free = new ServerSocket(0)) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        Path configuration =
                TextFile.write(folder.resolve("registry.yaml"), """
                version: 0.1
                log: {level: error}
                storage: {filesystem: {rootdirectory: %s}}
                http: {addr: "%s"}
                """.formatted(folder.resolve("images"), address));
        daemons = new Daemons(folder);
        daemons.start(REGISTRY, List.of(program.toString(), "serve", configuration.toString()), Map.of());
        Wait.until("the registry answers", Duration.ofSeconds(30), () -> status("/v2/") == 200);
    }

    @AfterEach
    void stop() {
        daemons.stop(REGISTRY, Duration.ZERO);
    }

    private int status(String path) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                    .header("Accept", "application/vnd.docker.distribution.manifest.v2+json")
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void the_image_is_pushed_on_a_base_from_a_registry_and_named_by_digest() {
        String base = images.push(address + "/base:1", Optional.empty());
        String pushed = images.push(address + "/holdpoint:1", Optional.of(base));

        assertThat(pushed).matches(address + "/holdpoint@sha256:[0-9a-f]{64}");
        assertThat(status("/v2/holdpoint/manifests/" + pushed.substring(pushed.indexOf('@') + 1)))
                .isEqualTo(200);
    }

    @Test
    void the_engines_image_is_pushed_and_named_as_a_stack_names_it() {
        String engine = images.pushEngine(EngineProgram.openTofu(tools), address + "/opentofu:1", Optional.empty());

        assertThat(engine)
                .matches("engine: \\{name: OpenTofu, version: [0-9.]+, image: \"" + address
                        + "/opentofu@sha256:[0-9a-f]{64}\", sha256: [0-9a-f]{64}}");
    }

    @Test
    void an_engine_of_ones_own_is_asked_what_it_is() {
        assertThat(EngineProgram.at(tools.binary(GoTool.TOFU)).version()).isEqualTo(tools.tofuVersion());
        assertThatThrownBy(() -> EngineProgram.at(Path.of("/bin/true")))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("names no release of Terraform or OpenTofu");
    }

    @Test
    void a_base_that_can_be_another_one_tomorrow_is_refused() {
        assertThatThrownBy(() -> images.push(address + "/holdpoint:1", Optional.of(address + "/base:1")))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("not named by digest");
    }

    @Test
    void a_registry_that_is_not_there_is_named_with_what_to_do() {
        daemons.stop(REGISTRY, Duration.ZERO);

        assertThatThrownBy(() -> images.push(address + "/holdpoint:1", Optional.empty()))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("cannot push the image " + address + "/holdpoint:1");
    }
}
