package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stacks that share modules and files of one repository. */
@Tag("slow")
@Tag("release")
class SharedPathsTest {
    private static final String CALL = "module \"db\" {\n  source = \"../modules/db\"\n}\n";
    private static final String MODULE = "modules/db/main.tf";

    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void push(String... pathsAndTexts) throws IOException {
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            Path file = world.clone.resolve(pathsAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, pathsAndTexts[i + 1]);
        }
        world.commit("ada", "By hand");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    /** Two people sign the next version of a stack, or its first. */
    private void sign(String name, Consumer<StackSpec> settings) {
        InfrastructureStack stack = world.ports().settings().stack(name).orElseGet(() -> world.shop.stack(0));
        stack.getMetadata().setName(name);
        stack.setSpec(world.shop.stack(stack.getSpec().version + 1).getSpec());
        stack.getSpec().path = name.equals(Shop.STACK) ? "shop" : name;
        settings.accept(stack.getSpec());
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        if (stack.getSpec().version == 1) {
            world.install(stack);
        } else {
            world.kube.client().resource(stack).update();
        }
    }

    private void twoStacksShareAModule() throws IOException {
        push("shop/main.tf", CALL, "other/main.tf", CALL, MODULE, "locals {}\n");
        sign(Shop.STACK, stack -> stack.sharedPaths = List.of("modules/"));
    }

    private InfrastructureChange edit(EditOperation operation, String path, String content) {
        InfrastructureChange change = world.change(Phase.Open);
        FileEditSpec edit = change.getSpec().source.files.getFirst();
        edit.operation = operation;
        edit.path = path;
        edit.content = content;
        return change;
    }

    private InfrastructureChange editModule() {
        return edit(EditOperation.Replace, MODULE, "locals { size = 2 }\n");
    }

    private ChangeBranch.Found found(InfrastructureChange change) {
        return world.branches().of(world.context(change));
    }

    private void assertRefused(InfrastructureChange change, String... words) {
        assertThat(found(change).source())
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .contains(words));
    }

    private List<String> remarks(InfrastructureChange change) {
        world.branch(change);
        ChangeContext context = world.context(change);
        return found(change).standing().orElseThrow().shared().remarks(context, world.plan(change, "a plan"));
    }

    @Test
    void an_edit_of_a_shared_module_is_planned_and_names_the_other_stack() throws IOException {
        twoStacksShareAModule();
        sign("other", stack -> {});
        sign("unrelated", stack -> stack.requesters = List.of("somebody"));
        InfrastructureChange change = editModule();

        assertThat(remarks(change)).singleElement().asString().startsWith("Stack other also uses " + MODULE + ".");
        assertThat(found(change).standing().orElseThrow().tree().files().get(new RepoPath(MODULE)))
                .asString()
                .contains("size = 2");
    }

    @Test
    void an_edit_that_the_stack_does_not_use_is_pointed_out() throws IOException {
        twoStacksShareAModule();

        assertThat(remarks(edit(EditOperation.Create, "modules/cache/main.tf", "")))
                .singleElement()
                .asString()
                .startsWith("This stack does not use modules/cache/main.tf");
    }

    @Test
    void a_module_outside_the_shared_folders_cannot_be_edited() throws IOException {
        push("shop/main.tf", CALL, MODULE, "locals {}\n");

        assertRefused(edit(EditOperation.Create, "modules/db/more.tf", ""), "edit-outside-stack", "sharedPaths");
    }

    @Test
    void the_root_of_another_stack_cannot_be_edited_even_if_it_is_listed_as_shared() {
        sign(Shop.STACK, stack -> stack.sharedPaths = List.of("other"));
        sign("other", stack -> {});

        assertRefused(edit(EditOperation.Create, "other/more.tf", ""), "edit-other-stack", "the stack other");
    }

    @Test
    void the_requester_must_be_allowed_on_every_stack_that_uses_the_file_until_that_stack_is_deleted()
            throws IOException {
        twoStacksShareAModule();
        sign("other", stack -> stack.requesters = List.of("somebody"));
        InfrastructureChange change = editModule();

        assertRefused(change, "requester-not-allowed", MODULE, "the stack other");

        world.kube
                .client()
                .resources(InfrastructureStack.class)
                .withName("other")
                .delete();
        assertThat(found(change).source()).isInstanceOf(SourceStatus.Unbuilt.class);
    }

    @Test
    void a_link_is_planned_as_a_copy_but_cannot_be_replaced() throws IOException {
        Files.createSymbolicLink(world.clone.resolve("shop/setup.tf"), Path.of("../other/setup.tf"));
        push("other/setup.tf", "locals { linked = 1 }\n");
        InfrastructureChange change = edit(EditOperation.Replace, "shop/setup.tf", "../other/README");
        assertRefused(change, "edit-not-a-file", "symbolic link");

        change.getSpec().source.files.getFirst().path = "shop/main.tf";
        change.getSpec().source.files.getFirst().content = "";
        world.branch(change);
        assertThat(found(change).standing().orElseThrow().tree().files().get(new RepoPath("shop/setup.tf")))
                .asString()
                .contains("linked");
    }

    @Test
    void the_change_is_outdated_by_its_inputs_and_by_nothing_else() throws IOException {
        twoStacksShareAModule();
        InfrastructureChange change = world.change(Phase.Open);
        world.branch(change);

        push("other/more.tf", "", "modules/cache/main.tf", "");
        assertThat(found(change).source()).isInstanceOf(SourceStatus.Built.class);

        push("modules/db/outputs.tf", "");
        assertThat(found(change).source()).isInstanceOf(SourceStatus.Moved.class);
    }

    @Test
    void the_change_is_outdated_if_an_edited_file_would_not_merge() throws IOException {
        twoStacksShareAModule();
        InfrastructureChange change = edit(EditOperation.Create, "modules/README.md", "mine");
        world.branch(change);

        push("modules/README.md", "theirs");

        assertThat(found(change).source()).isNotInstanceOf(SourceStatus.Built.class);
    }

    @Test
    void a_missing_variable_file_is_named() {
        sign(Shop.STACK, stack -> stack.varFiles = List.of("../envs/prod.tfvars"));

        assertRefused(world.change(Phase.Open), "scan-var-file", "envs/prod.tfvars", "does not exist");
    }

    @Test
    void all_roles_derive_the_same_review_while_other_stacks_change() throws IOException {
        push("other/main.tf", "module \"shop\" {\n  source = \"../shop\"\n}\n");
        sign("other", stack -> {});
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        assertThat(world.git.atServer(
                        "show", "holdpoint/agents/more-memory:.holdpoint/changes/agents/more-memory/REVIEW.md"))
                .contains("Stack other also uses `shop/more.tf`");
        assertThat(ChangeReport.of(shop.change()).advice()).startsWith("Not planned for other, ");
        assertThat(new PullRequestText(shop.change()).comment("", Optional.empty(), "", "", 9000))
                .contains("> Not planned for `other`, ");

        sign("other", stack -> stack.path = "elsewhere");
        sign("third", stack -> stack.path = "shop");
        push("other/main.tf", "");
        shop.vote("ada", 1, "approve");
        shop.attest();
        shop.name(ShopAtWork.POD);

        assertThat(shop.change().getStatus().round).isEqualTo(1);
        assertThat(shop.open(shop.assignment())).isInstanceOf(Opening.Go.class);
    }

    /** The stack gets a password, which its root module passes to the shared module. */
    private void withSecret(String stack, String root) throws IOException {
        push(
                root + "/main.tf",
                "variable \"password\" { sensitive = true }\n" + CALL.replace("\n}", "\n  password = var.password\n}"),
                MODULE,
                "variable \"password\" { default = \"\" }\n");
        SecretValue password = new SecretValue();
        password.name = "password";
        password.secret = "db";
        password.key = "password";
        sign(stack, spec -> {
            spec.sharedPaths = List.of("modules");
            spec.secrets = new StackSecrets();
            spec.secrets.variables = List.of(password);
        });
    }

    @Test
    void a_new_use_of_a_secret_is_refused_before_there_is_a_branch() throws IOException {
        withSecret(Shop.STACK, "shop");
        InfrastructureChange change = edit(EditOperation.Create, "modules/db/more.tf", "locals { a = 1 }\n");
        assertThat(found(change).source()).isInstanceOf(SourceStatus.Unbuilt.class);

        change.getSpec().source.files.getFirst().content = "locals { a = var.password }\n";
        assertRefused(change, "scan-secret-use", "modules/db/more.tf:1");
    }

    @Test
    void nor_can_it_be_added_through_a_stack_without_secrets() throws IOException {
        twoStacksShareAModule();
        withSecret("other", "other");

        assertRefused(
                edit(EditOperation.Create, "modules/db/more.tf", "locals { a = var.password }\n"),
                "scan-secret-use",
                "in the stack other");
    }

    @Test
    void the_change_is_outdated_when_another_stack_begins_to_use_an_edited_file() throws IOException {
        twoStacksShareAModule();
        push("other/main.tf", "");
        sign("other", stack -> {});
        InfrastructureChange change = editModule();
        world.branch(change);

        push("other/main.tf", CALL);

        assertThat(found(change).source()).isInstanceOf(SourceStatus.Moved.class);
    }
}
