package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Sysctls;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SysctlsTest {
    /** No kubelet writes this setting, and its smallest allowed value has three digits. */
    @Test
    void a_setting_is_read_with_all_its_digits() {
        Path setting = Path.of("/proc/sys/kernel/pid_max");
        assumeTrue(Files.exists(setting), "kernel settings need Linux");

        assertThat(Sysctls.read(setting))
                .hasSizeGreaterThan(2)
                .isEqualTo(Command.of("cat", setting.toString()).run().strip());
    }
}
