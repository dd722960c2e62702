package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.SettingsCommand;
import dev.holdpoint.cli.VerifyCommand;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ledger and signed settings that the released version wrote still verify. */
final class ReleasedDataTest {
    static final Path RELEASE =
            Path.of(System.getProperty("holdpoint.root"), "operator/app/src/test/resources/compat/f4f5efe1");

    private static final String ROOT = "a58f87329b87cfc78799b25da1f52dc76e4d2831ada99ca466b2c80ba36e7c8f";
    private static final String HEAD = "64781aef57ee34b52a8dd3e3d5ffd440e0441982ee122cfef97d7d4e69c16fae";

    @TempDir
    Path folder;

    @Test
    void the_ledger_verifies() {
        Processes.must(
                folder,
                "git",
                "clone",
                "-q",
                "-b",
                "main",
                RELEASE.resolve("ledger.bundle").toString(),
                "clone");

        Cli verified = Cli.run(
                new VerifyCommand(), "--repo", folder.resolve("clone").toString(), "--root", ROOT, "--head", HEAD);

        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(verified.output()).contains("17 entries");
    }

    @ParameterizedTest
    @ValueSource(strings = {"istk.json", "crepo.json", "chpol.json", "dguard.json", "roster.json"})
    void signed_settings_verify(String file) {
        Cli verified = verify(RELEASE.resolve(file));

        assertThat(verified.exit()).as(verified.output()).isZero();
    }

    @Test
    void an_edited_stack_does_not_verify() throws IOException {
        String signed = Files.readString(RELEASE.resolve("istk.json"));
        assertThat(signed).contains("stacks/shop");

        Cli verified =
                verify(Files.writeString(folder.resolve("istk.json"), signed.replace("stacks/shop", "stacks/other")));

        assertThat(verified.exit()).as(verified.output()).isEqualTo(4);
    }

    private static Cli verify(Path file) {
        return Cli.run(
                new SettingsCommand(),
                "verify",
                "-f",
                file.toString(),
                "--roster",
                RELEASE.resolve("roster.json").toString());
    }
}
