package dev.holdpoint.providercache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program's way from a role's cache into a run pod, and its pin's way back with the plan. */
class ProgramLinksTest implements RunClient {
    @TempDir
    Path folder;

    private final List<RunApi.Delivery> delivered = new ArrayList<>();
    private PackageStore store;
    private PackageServer server;
    private PackageRunClient line;
    private RunPaths paths;
    private String lock;

    @BeforeEach
    void a_cache() throws IOException {
        store = new PackageStore(folder.resolve("cache"), 1 << 20, Clock.systemUTC());
        server = new PackageServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), store);
        paths = new RunPaths(folder.resolve("pod"));
        Files.createDirectories(paths.downloads());
        line = new PackageRunClient(
                this, new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), paths);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    /** Caches a program and returns its line in a lock. */
    private String cached(String program, String pinned, String served) throws IOException {
        Path unpacked = Files.createDirectories(folder.resolve("unpacked"));
        Files.writeString(unpacked.resolve(program), pinned);
        String h1 = PackageHash.of(unpacked);
        Files.writeString(unpacked.resolve(program), served);
        store.add(PackageHash.folderName(h1), unpacked);
        return "# program " + program + " 1.0.0 " + h1 + "\n";
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        return Optional.of(new RunApi.Assignment(
                "Terraform", "", "", "", Map.of(), "", lock, Optional.empty(), Optional.empty(), 60));
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        delivered.add(delivery);
        return RunApi.Receipt.STORED;
    }

    @Test
    void the_assignment_arrives_with_its_programs_and_the_plan_leaves_with_their_pins() throws IOException {
        lock = cached("terraform", "engine", "engine") + cached("terragrunt", "wrapper", "wrapper");

        assertThat(line.assignment()).isPresent();
        line.deliver(new RunApi.Delivery.Plan(new byte[1], ""));

        assertThat(paths.downloadedEngine()).isExecutable().hasContent("engine");
        assertThat(paths.terragrunt()).isExecutable().hasContent("wrapper");
        assertThat(((RunApi.Delivery.Plan) delivered.getFirst()).lockFile()).isEqualTo(lock);
    }

    @Test
    void a_copy_that_differs_from_its_pin_is_deleted() throws IOException {
        lock = cached("terraform", "engine", "another program");

        assertThatThrownBy(line::assignment)
                .isInstanceOf(Unavailable.class)
                .hasMessageContainingAll("terraform 1.0.0", "does not match");
        assertThat(paths.downloads()).isEmptyDirectory();
    }

    @Test
    void no_program_of_an_earlier_assignment_stays_linked() throws IOException {
        lock = cached("terraform", "engine", "engine");
        line.assignment();

        lock = "";
        line.assignment();

        assertThat(paths.downloadedEngine()).doesNotExist();
    }
}
