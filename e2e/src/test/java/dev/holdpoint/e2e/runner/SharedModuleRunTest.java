package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.apply.ApplyOutcome.Applied;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.review.derive.Formats.PlanFileReading;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Modules from elsewhere with the real engine, which finds them where the operator laid them. Nothing answers at their addresses. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedModuleRunTest {
    private static final String MAIN = """
            module "net" {
              source = "git::https://git.invalid/net.git//subnets?ref=v1.2.0"
            }
            module "own" {
              source = "./own"
            }
            """;

    /** Called by the tree's own module and by the shared one. */
    private static final String LABEL = """
            module "label" {
              source  = "acme/label/aws"
              version = "~> 1.4"
            }
            """;

    @TempDir
    Path folder;

    private static TreeEntry file(String path, String text) {
        return new TreeEntry(path, TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8));
    }

    private static ModuleSpec module(String name, String source, String version) {
        ModuleSpec module = new ModuleSpec();
        module.name = name;
        module.source = source;
        module.version = version;
        return module;
    }

    private static StackSpec stack() {
        StackSpec stack = new StackSpec();
        stack.path = "stacks/shop";
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.OpenTofu;
        stack.modules = List.of(
                module("net", "git::https://git.invalid/net.git//subnets?ref=v1.2.0", null),
                module("label", "acme/label/aws", "1.4.2"));
        return stack;
    }

    private static List<TreeEntry> files(ModuleSpec module) {
        return module.name.equals("label")
                ? List.of(file("main.tf", "resource \"terraform_data\" \"label\" {}\n"))
                : List.of(
                        file(
                                "subnets/main.tf",
                                LABEL + "module \"zones\" {\n  source = \"../zones/\"\n}\n"
                                        + "resource \"terraform_data\" \"net\" {\n"
                                        + "  input = file(\"${path.module}/a.txt\")\n}\n"),
                        file("subnets/a.txt", "from elsewhere"),
                        file("zones/main.tf", "resource \"terraform_data\" \"zone\" {}\n"));
    }

    private static Tree tree() {
        if (Tree.read(List.of(file("stacks/shop/main.tf", MAIN), file("stacks/shop/own/main.tf", LABEL)))
                        instanceof Tree.Reading.Sound(var own)
                && StaticScan.whole(own, stack(), SharedModuleRunTest::files)
                        instanceof Tree.Reading.Sound(var whole)) {
            return whole;
        }
        throw new AssertionError("the tree is refused");
    }

    @Test
    void they_are_planned_compared_and_applied_without_being_fetched() throws Exception {
        Tree tree = tree();
        assertThat(StaticScan.of(tree, stack()).refused()).isEmpty();
        Map<String, byte[]> files = new TreeMap<>();
        tree.files().forEach((path, content) -> files.put(path.text(), content));

        byte[] plan;
        Path pod = folder.resolve("pod");
        try (PlayedPod planning = new PlayedPod(
                pod, RunKind.PLAN, PlayedPod.assignment(files, Optional.empty(), Optional.empty()), new MemoryGate())) {
            assertThat(planning.sidecar().wrapper()).as(planning::log).isEqualTo(EngineRun.DONE);
            plan = planning.plan();
        }
        assertThat(new EngineFormats().planFile(plan, "stacks/shop"))
                .isInstanceOfSatisfying(
                        PlanFileReading.Opened.class,
                        opened -> assertThat(opened.contents().configuration())
                                .isEqualTo(StaticScan.source(tree, stack()).files()));

        Files.move(pod, folder.resolve("planned"));
        try (PlayedPod applying = new PlayedPod(
                pod,
                RunKind.APPLY,
                PlayedPod.assignment(files, Optional.empty(), Optional.of(plan)),
                new MemoryGate())) {
            assertThat(applying.sidecar().render()).as(applying::log).isEqualTo(EngineRun.DONE);
            applying.wrapper();
            assertThat(applying.gate.outcomes).as(applying::log).containsExactly(new Applied(0, 1));
            assertThat(new String(applying.gate.newest(), StandardCharsets.UTF_8))
                    .contains("from elsewhere");
        }
    }
}
