package dev.holdpoint.cli.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.TerragruntSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckoutStatesTest {
    private final StackSpec stack = new StackSpec();

    @TempDir
    private Path root;

    private CheckoutStates states;

    @BeforeEach
    void open() throws IOException {
        stack.path = "live";
        stack.existingState = "s3 states/web";
        stack.engine = new EngineSpec();
        Files.createDirectories(root.resolve("live/.terraform"));
        for (String name : List.of("terraform", "terragrunt")) {
            Path program = Files.writeString(
                    root.resolve(name),
                    "#!/bin/sh\n[ \"$1 $2\" = 'state pull' ] && /bin/cat " + name + "-$TF_WORKSPACE\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }
        for (String name : List.of("terraform-default", "terraform-prod", "terragrunt-prod")) {
            Files.writeString(root.resolve("live/" + name), ImportCluster.state(name));
        }
        states = new CheckoutStates(root, Map.of("PATH", root.toString(), "TF_WORKSPACE", "mine"));
    }

    @Test
    void a_backend_is_pulled_with_the_stacks_program_and_workspace() {
        assertThat(states.read(stack).summary()).contains("terraform-default");
        stack.workspace = "prod";
        assertThat(states.read(stack).summary()).contains("terraform-prod");
        stack.terragrunt = new TerragruntSpec();
        assertThat(states.read(stack).summary()).contains("terragrunt-prod");
    }

    @Test
    void a_folder_that_is_initialized_for_another_backend_is_not_pulled() throws IOException {
        Files.writeString(root.resolve("live/.terraform/terraform.tfstate"), """
    {"backend": {"type": "s3", "config": {"bucket": "states", "key": "web", "workspace_key_prefix": null}}}""");
        assertThat(states.read(stack).summary()).contains("terraform-default");
        stack.existingState = "s3 states/staging";
        assertThatThrownBy(() -> states.read(stack)).hasMessageContaining("another backend than s3 states/staging");
    }

    @Test
    void a_failed_pull_says_why() {
        stack.workspace = "absent";
        assertThatThrownBy(() -> states.read(stack)).hasMessageContainingAll("terraform-absent", "Run `init`");
        stack.path = "elsewhere";
        assertThatThrownBy(() -> states.read(stack)).hasMessageContaining("--checkout");
    }
}
