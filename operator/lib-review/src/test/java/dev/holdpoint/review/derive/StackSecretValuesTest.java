package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.testing.MemorySecrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackSecretValuesTest {
    private final MemorySecrets store = new MemorySecrets();
    private final StackSpec stack = new StackSpec();

    @BeforeEach
    void a_stack_with_secrets() {
        stack.secrets = new StackSecrets();
        stack.secrets.variables = List.of(store.put("password", "hunter2"));
        stack.secrets.planEnv = List.of(store.put("GITHUB_TOKEN", "reading"));
        stack.secrets.applyEnv = List.of(store.put("AWS_SECRET_ACCESS_KEY", "writing"));
    }

    @Test
    void each_kind_of_run_gets_its_own_values() {
        assertThat(read(RunKind.PLAN))
                .isEqualTo(new SecretValues(Map.of("password", "hunter2"), Map.of("GITHUB_TOKEN", "reading")));
        assertThat(read(RunKind.APPLY))
                .isEqualTo(new SecretValues(Map.of(), Map.of("AWS_SECRET_ACCESS_KEY", "writing")));
        assertThat(read(RunKind.RENDER)).isEqualTo(SecretValues.NONE);
        assertThat(read(RunKind.PLAN).toString()).contains("password").doesNotContain("hunter2", "reading");
    }

    @Test
    void only_a_stack_with_secrets_needs_encryption() {
        store.encrypts = false;
        assertThat(problem()).contains("does not encrypt plans and state", "statesKey");

        stack.secrets = null;
        assertThat(read(RunKind.PLAN)).isEqualTo(SecretValues.NONE);
    }

    @Test
    void a_missing_secret_of_the_apply_stops_the_plan_and_says_who_must_do_what() {
        stack.secrets.applyEnv = List.of(MemorySecrets.reference("API_TOKEN", "dns", "token"));

        assertThat(problem())
                .isEqualTo("stack shop reads API_TOKEN from key token of Secret holdpoint-secrets/dns, but the Secret"
                        + " does not exist. An administrator must create it: kubectl -n holdpoint-secrets create"
                        + " secret generic dns --from-literal=token=VALUE");
    }

    @Test
    void a_missing_key_is_named() {
        stack.secrets.variables = List.of(MemorySecrets.reference("password", "shop", "pasword"));

        assertThat(problem()).contains("key pasword", "has no such key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TF_CLI_ARGS",
                "TF_CLI_ARGS_apply",
                "TF_HTTP_ADDRESS",
                "TF_LOG",
                "TF_VAR_a",
                "TOFU_CPU_PROFILE",
                "LD_PRELOAD",
                "PATH",
                "HOME",
                "BASH_ENV",
                "https_proxy",
                "SSL_CERT_FILE",
                "A-B"
            })
    void a_reserved_name_is_refused_for_plan_and_apply(String name) {
        stack.secrets.applyEnv = List.of(store.put(name, "any value"));
        assertThat(problem()).contains("`secrets.applyEnv` may not set " + name);

        stack.secrets.planEnv = stack.secrets.applyEnv;
        assertThat(problem()).contains("`secrets.planEnv` may not set " + name);
    }

    @Test
    void a_variable_is_plain_or_secret_and_not_both() {
        stack.variables = List.of(variable("password", "plain"));

        assertThat(problem()).contains("sets it twice");
    }

    @Test
    void a_value_that_cannot_be_passed_or_masked_is_refused_without_being_shown() {
        store.put("password", "xyzzy\n");
        assertThat(problem()).contains("fewer than 6 characters").doesNotContain("xyzzy");
        store.put("password", "hunter2".getBytes(StandardCharsets.UTF_16LE));
        assertThat(problem()).contains("not UTF-8 text");
        store.put("password", new byte[] {'a', 'b', 'c', 'd', 'e', 'f', (byte) 0xff});
        assertThat(problem()).contains("not UTF-8 text");
        store.put("password", "x".repeat(SecretValues.MAX_BYTES + 1));
        assertThat(problem()).contains("larger than 64 KiB");
    }

    @Test
    void a_byte_order_mark_is_not_part_of_the_value() {
        store.put("password", "\uFEFFhunter2");

        assertThat(read(RunKind.PLAN).variables()).containsEntry("password", "hunter2");
    }

    @Test
    void the_inputs_digest_changes_with_every_setting_and_is_the_old_one_without_any() {
        Sha256 others = Sha256.of(new byte[0]);
        assertThat(StackVariables.digest(others, new StackSpec())).isEqualTo(others);

        List<Sha256> digests = new ArrayList<>(List.of(others));
        for (Runnable edit : List.<Runnable>of(
                () -> stack.workspace = "prod",
                () -> stack.varFiles = List.of("a", "b"),
                () -> stack.varFiles = List.of("b", "a"),
                () -> stack.variables = List.of(variable("size", "1")),
                () -> stack.variables = List.of(variable("size", "2")),
                () -> stack.secrets.variables.getFirst().key = "other")) {
            edit.run();
            digests.add(StackVariables.digest(others, stack));
        }

        assertThat(digests).doesNotHaveDuplicates();
    }

    private SecretValues read(RunKind kind) {
        return StackSecretValues.read(store, "shop", stack, kind);
    }

    private String problem() {
        return StackSecretValues.problem(store, "shop", stack, RunKind.PLAN).orElseThrow();
    }

    private static StackVariable variable(String name, String value) {
        StackVariable variable = new StackVariable();
        variable.name = name;
        variable.value = value;
        return variable;
    }
}
