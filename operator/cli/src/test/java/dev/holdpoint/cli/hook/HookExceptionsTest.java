package dev.holdpoint.cli.hook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.clone.GitWork;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HookExceptionsTest {
    private static final String LIST = """
        kubernetesContexts: [kind-*, docker-desktop]
        commands:
          - make destroy ENV=sandbox
          - terraform -chdir=test/* apply *
          - ./scripts/tf.sh sandbox *
          - gh pr review *
          - sops exec-env sandbox.env *
          - npx cdk deploy Sandbox
          - sh -c 'terraform -chdir=lab/* destroy'
        """;

    private static String answer(String command, Supplier<HookExceptions> exceptions) throws IOException {
        byte[] call = new ObjectMapper().writeValueAsBytes(Map.of("command", command));
        return HookCommand.answer(CodingAgent.CLAUDE, new ByteArrayInputStream(call), exceptions);
    }

    private static String answer(String command, String list) throws IOException {
        return answer(command, () -> HookExceptions.parse(list.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubectl --context kind-shop delete ns orders",
                "helm uninstall db --kube-context=docker-desktop",
                "time make destroy ENV=sandbox",
                "npx cdk deploy Sandbox",
                "sops exec-env sandbox.env 'terraform apply && terraform destroy'",
                "terraform -chdir=test/queue apply",
                "tfcmt apply -- terraform -chdir=test/queue apply -auto-approve",
                "bash scripts/tf.sh sandbox destroy -auto-approve"
            })
    void a_listed_command_passes_and_the_user_is_told(String command) throws IOException {
        for (String list : List.of(LIST, "\uFEFF" + LIST.replace("\n", "\r\n"))) {
            assertThat(answer(command, list))
                    .matches(
                            "\\{\"systemMessage\":\"Holdpoint did not deny `.*`, because .holdpoint-hook.yaml lists it.\"}\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubectl delete ns orders",
                "kubectl --context kind-shop --context prod delete ns orders",
                "kubectl --context kind-shop --server https://prod.example delete ns orders",
                "kubectl --context kind-$name delete ns orders",
                "make destroy ENV=sandbox ENV=prod",
                "make destroy ENV=sandbox && make destroy ENV=prod",
                "terraform -chdir=test/../prod apply",
                "terraform apply --context kind-shop",
                "gh pr review 12 --approve",
                "sops exec-env sandbox.env 'terraform apply && gh pr review 12 --approve'",
                "sops exec-env sandbox.env 'terraform apply'; terraform apply",
                "kubectl --context kind-shop exec tools -- kubectl delete ns orders",
                "kubectl --context kind-shop exec tools -- sh -c 'kubectl --context prod delete ns orders'",
                "sh -c 'terraform -chdir=lab/a destroy; terraform -chdir=prod destroy'",
                "make destroy ENV=sandbox > prod/terraform.tfstate",
                "for env in sandbox prod; do make destroy ENV=$env; done"
            })
    void any_other_command_is_still_denied(String command) throws IOException {
        assertThat(answer(command, LIST)).contains("\"permissionDecision\":\"deny\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        contexts: [kind-*]             | :1: unknown key contexts
        kubernetesContexts: kind-*     | :1: expected a list
        kubernetesContexts: ["*"]      | :1: this entry would match every context
        commands: [cd a && make apply] | :1: write one program
        commands: [ENV=a make apply]   | :1: write one program
        commands: [tofu show > a]      | :1: write one program
        commands: [                    | correct the YAML
        """)
    void a_broken_list_exempts_nothing_and_blocks_nothing_else(String list, String problem) throws IOException {
        assertThat(answer("kubectl --context kind-shop delete ns orders", list))
                .contains("\"deny\"", "No exception applies", problem);
        assertThat(answer("ls", list)).isEmpty();
    }

    @Test
    void only_the_list_on_the_remotes_default_branch_counts(@TempDir Path remote, @TempDir Path clone)
            throws IOException {
        String command = "make destroy ENV=sandbox";
        assertThat(answer(command, () -> HookExceptions.of(clone))).contains("\"deny\"");
        GitWork git = cloneOfTrunk(remote, clone);

        commit(clone, LIST);
        git.run("push", "origin", "HEAD:wider");
        assertThat(answer(command, () -> HookExceptions.of(clone))).contains("\"deny\"");

        commit(remote, LIST);
        git.run("fetch");
        Path inside = Files.createDirectory(clone.resolve("live"));
        assertThat(answer(command, () -> HookExceptions.of(inside))).contains("systemMessage");
    }

    @Test
    void a_branch_named_main_does_not_stand_in_for_an_unknown_default_branch(@TempDir Path remote, @TempDir Path clone)
            throws IOException {
        GitWork git = cloneOfTrunk(remote, clone);
        commit(clone, LIST);
        git.run("push", "origin", "HEAD:refs/heads/main");
        git.run("remote", "set-head", "origin", "--delete");

        assertThat(answer("make destroy ENV=sandbox", () -> HookExceptions.of(clone)))
                .contains("\"deny\"", "git remote set-head origin --auto");
    }

    private static GitWork cloneOfTrunk(Path remote, Path clone) throws IOException {
        new GitWork(remote).run("init", "--initial-branch=trunk");
        commit(remote, "");
        GitWork git = new GitWork(clone);
        git.run("clone", remote.toString(), ".");
        return git;
    }

    private static void commit(Path checkout, String list) throws IOException {
        Files.writeString(checkout.resolve(HookExceptions.FILE), list);
        GitWork git = new GitWork(checkout);
        git.run("add", ".");
        git.run(
                "-c",
                "user.name=Ada",
                "-c",
                "user.email=ada@example.com",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-m",
                "List");
    }
}
