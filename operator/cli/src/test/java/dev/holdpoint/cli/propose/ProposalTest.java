package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.checkout.StackCheckout;
import dev.holdpoint.cli.clone.GitWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code propose} makes of a real checkout. */
class ProposalTest {
    private static final String USES_MODULE = "module \"app\" {\n  source = \"../../modules/app\"\n}\n";
    private static final List<InfrastructureStack> STACKS = List.of(stack("dns"), stack("prod"), stack("staging"));

    @TempDir
    private Path root;

    private GitWork git;
    private WorkingTree tree;

    private static InfrastructureStack stack(String name) {
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(name);
        stack.setSpec(new StackSpec());
        stack.getSpec().path = "live/" + name;
        stack.getSpec().sharedPaths = List.of("modules");
        return stack;
    }

    @BeforeEach
    void checkout() throws IOException {
        git = new GitWork(root);
        git.run("init", "-q", "-b", "main");
        write("live/dns/main.tf", "locals {}\n");
        write("live/prod/main.tf", USES_MODULE);
        write("live/prod/old.tf", "locals {}\n");
        write("live/staging/main.tf", USES_MODULE);
        write("modules/app/main.tf", "locals {}\n");
        write("README.md", "Infrastructure\n");
        commit();
        git.run("switch", "-qc", "work");
        tree = WorkingTree.around(root.resolve("live/prod"));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private void commit() {
        git.run("add", "-A");
        git.run(
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example.com",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-qm",
                "Edit");
    }

    private String chosen() {
        return StackChoice.of(STACKS, root, tree.since("main").operations().keySet(), true)
                .getFirst()
                .getMetadata()
                .getName();
    }

    private List<FileEditSpec> files(String... paths) {
        return Proposal.files(tree, tree.since("main").operations(), List.of(paths));
    }

    @Test
    void committed_and_uncommitted_edits_count_and_untracked_files_only_as_configuration() throws IOException {
        write("live/prod/main.tf", USES_MODULE + "# more\n");
        commit();
        Files.delete(root.resolve("live/prod/old.tf"));
        for (String name : List.of(
                "new file.tf", "secret.tfvars", "backend.hcl", ".terraform.lock.hcl", ".terraform/modules/x/main.tf")) {
            write("live/prod/" + name, "");
        }

        WorkingTree.Edits edits = tree.since("main");

        assertThat(edits.operations())
                .isEqualTo(Map.of(
                        "live/prod/main.tf", EditOperation.Replace,
                        "live/prod/old.tf", EditOperation.Delete,
                        "live/prod/new file.tf", EditOperation.Create));
        assertThat(edits.untracked())
                .containsExactlyInAnyOrder(
                        "live/prod/secret.tfvars", "live/prod/backend.hcl", "live/prod/.terraform.lock.hcl");
        assertThat(chosen()).isEqualTo("prod");
    }

    @Test
    void newer_commits_of_the_base_branch_are_not_undone() throws IOException {
        git.run("switch", "-q", "main");
        write("live/prod/old.tf", "# theirs\n");
        write("live/dns/main.tf", "# theirs\n");
        commit();
        git.run("switch", "-q", "work");
        write("live/prod/old.tf", "# mine\n");

        WorkingTree.Edits edits = tree.since("main");

        assertThat(edits.operations()).containsOnlyKeys("live/prod/old.tf");
        assertThat(edits.outdated()).containsExactly("live/prod/old.tf");
    }

    @Test
    void edits_that_were_merged_are_left_out_before_a_pull() throws IOException {
        write("live/prod/main.tf", "# applied\n");
        write("live/prod/new.tf", "# applied\n");
        Files.delete(root.resolve("live/prod/old.tf"));
        commit();
        git.run("branch", "-f", "main");
        git.run("reset", "-q", "HEAD~1");
        write("live/prod/next.tf", "# next\n");

        WorkingTree.Edits edits = tree.since("main");

        assertThat(edits.operations()).containsOnlyKeys("live/prod/next.tf");
        assertThat(edits.outdated()).isEmpty();
    }

    @Test
    void the_base_branch_is_fetched_and_a_failure_is_reported(@TempDir Path other) throws IOException {
        new GitWork(other).run("clone", "-q", "-b", "main", root.toString(), ".");
        WorkingTree clone = WorkingTree.around(other);
        Files.writeString(other.resolve("live/prod/old.tf"), "# mine\n");
        git.run("switch", "-q", "main");
        write("live/prod/old.tf", "# theirs\n");
        commit();

        assertThat(clone.fetch("origin", "main")).isEmpty();
        assertThat(clone.since("origin/main").outdated()).containsExactly("live/prod/old.tf");
        assertThat(clone.fetch("origin", "gone")).get().asString().contains("gone");
    }

    @Test
    void a_shared_module_goes_to_a_stack_that_uses_it_and_may_edit_the_rest() throws IOException {
        write("modules/app/main.tf", "# edited\n");
        write("README.md", "edited\n");
        assertThat(chosen()).isEqualTo("prod");

        write("live/staging/main.tf", USES_MODULE + "# edited\n");
        assertThat(chosen()).isEqualTo("staging");

        write("live/dns/main.tf", "# edited\n");
        assertThatThrownBy(this::chosen).hasMessageContainingAll("dns, prod, staging", "--stack");
    }

    @Test
    void a_shared_module_goes_to_a_stack_that_enforces_before_one_that_observes() throws IOException {
        InfrastructureStack observing = stack("prod");
        observing.getSpec().observe = new ObserveSpec();
        write("modules/app/main.tf", "# edited\n");

        InfrastructureStack chosen = StackChoice.of(
                        List.of(observing, stack("staging")), root, Set.of("modules/app/main.tf"), true)
                .getFirst();

        assertThat(chosen.getMetadata().getName()).isEqualTo("staging");
    }

    @Test
    void edits_that_no_stack_uses_are_named() throws IOException {
        write("README.md", "edited\n");

        assertThatThrownBy(this::chosen).hasMessageContaining("README.md");
    }

    @Test
    void content_is_what_git_would_commit() throws IOException {
        git.run("config", "core.autocrlf", "input");
        write("live/prod/old.tf", "# caf\u00e9\r\n");
        Files.write(root.resolve("live/prod/latin.tftpl"), new byte[] {'c', (byte) 0xe9});

        List<FileEditSpec> files = files("live/prod/old.tf", "live/prod/latin.tftpl");

        assertThat(files.getFirst().content).isEqualTo("# caf\u00e9\n");
        assertThat(files.getLast().content).isNull();
        assertThat(files.getLast().contentBase64).isEqualTo("Y+k=");
    }

    @Test
    void a_link_is_not_followed_and_large_edits_are_refused() throws IOException {
        Files.createSymbolicLink(root.resolve("live/prod/link.tf"), root.resolve("README.md"));
        write("live/prod/a.tf", "#".repeat(200_000));
        write("live/prod/b.tf", "#".repeat(200_000));

        assertThatThrownBy(() -> files("live/prod/link.tf")).hasMessageContaining("is a link");
        assertThatThrownBy(() -> files("live/prod/a.tf", "live/prod/b.tf")).hasMessageContaining("256 KiB");
    }

    @Test
    void each_branch_remembers_its_own_change() {
        tree.remember("prod", "first");
        assertThat(tree.proposed("prod")).contains("first");
        assertThat(tree.proposed("staging")).isEmpty();

        git.run("switch", "-qc", "agents/other.idea");
        assertThat(tree.proposed("prod")).isEmpty();
    }

    @Test
    void the_scan_refuses_before_a_change_is_opened() throws IOException {
        StackSpec prod = STACKS.get(1).getSpec();
        assertThat(new StackCheckout(root, prod).refusals()).isEmpty();

        write(
                "live/prod/old.tf",
                "resource \"terraform_data\" \"x\" {\n  provisioner \"local-exec\" {\n    command = \"id\"\n  }\n}\n");
        assertThat(new StackCheckout(root, prod).refusals())
                .singleElement()
                .asString()
                .contains("old.tf", "provisioner");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "git@git.example.com:Shop/infra.git",
                "ssh://git@ssh.example.com:2222/shop/infra",
                "https://u:p@git.example.com/shop/infra/"
            })
    void a_remote_is_recognised_in_any_spelling(String url) {
        ChangeRepository repository = new ChangeRepository();
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = "https://git.example.com/shop/infra.git";
        repository.getSpec().baseBranch = "trunk";
        Map<String, String> remotes = Map.of("origin", "https://git.example.com/ada/infra.git", "upstream", url);

        assertThat(StackChoice.origin(List.of(repository), remotes).base()).isEqualTo("upstream/trunk");
    }

    @Test
    void expected_effects_become_the_intent() {
        assertThat(Proposal.intent(List.of("delete:aws_instance=1", "Update=20")).effects)
                .extracting(it -> it.effect + " " + it.type + " " + it.atMost)
                .containsExactly("Delete aws_instance 1", "Update null 20");
        assertThatThrownBy(() -> Proposal.intent(List.of("destroy=1"))).hasMessageContainingAll("destroy=1", "delete");
    }

    @Test
    void any_title_gives_a_valid_name() {
        assertThat(Proposal.namePrefix("[prod] Scale: checkout!")).isEqualTo("prod-scale-checkout-");
        assertThat(Proposal.namePrefix("\u6269\u5bb9")).isEqualTo("change-");
    }
}
