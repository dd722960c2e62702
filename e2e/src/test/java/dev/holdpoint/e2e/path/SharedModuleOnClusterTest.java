package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A module of another repository: refused until people sign for one commit of it, then planned and applied like the stack's own. */
@AtThePlace
final class SharedModuleOnClusterTest {
    private static final String SOURCE = "git::https://git.invalid/net.git?ref=v1.2.0";

    @TempDir
    Path elsewhere;

    @Test
    void a_module_from_elsewhere_is_applied_once_people_signed_for_its_commit(TestInstallation place)
            throws IOException {
        place.first();
        place.ask(call("too-soon"));
        place.await("too-soon", Phase.Refused);
        assertThat(place.status("too-soon").findings)
                .singleElement()
                .satisfies(finding -> assertThat(finding.rule).isEqualTo("scan-module-source"));
        place.withdraw("too-soon");
        place.awaitCleanEnd("too-soon");

        list(place, bring(place));
        place.ask(call("net"));
        place.await("net", Phase.AwaitingApproval);
        place.approve("net");
        place.await("net", Phase.Applied);
        place.awaitCleanEnd("net");

        assertThat(States.text(place)).contains("module.net", "from elsewhere");
    }

    private static InfrastructureChange call(String name) {
        return Asks.create(name, "stacks/shop/net.tf", "module \"net\" {\n  source = \"" + SOURCE + "\"\n}\n", 1);
    }

    /** Its own repository, from which somebody pushes the commit into the stack's. */
    private String bring(TestInstallation place) throws IOException {
        git("init", "-q", "-b", "main");
        Files.writeString(
                elsewhere.resolve("main.tf"),
                "resource \"terraform_data\" \"net\" {\n  input = \"from elsewhere\"\n}\n");
        git("add", "main.tf");
        git("-c", "user.name=x", "-c", "user.email=x@net.example", "commit", "-q", "-m", "Subnets");
        git("push", "-q", place.repository().toString(), "HEAD:refs/heads/modules/net");
        return git("rev-parse", "HEAD").strip();
    }

    private String git(String... words) {
        return Command.of(Stream.concat(Stream.of("git"), Arrays.stream(words)).toList())
                .in(elsewhere)
                .run();
    }

    private static void list(TestInstallation place, String commit) {
        ModuleSpec module = new ModuleSpec();
        module.name = "net";
        module.source = SOURCE;
        module.commit = commit;
        InfrastructureStack stack = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
        stack.getSpec().version++;
        stack.getSpec().modules = List.of(module);
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
        TestInstallation.until(
                () -> "the stack that lists the module is in force",
                () -> stack.getSpec().version.equals(inForce(place)));
    }

    private static Long inForce(TestInstallation place) {
        InfrastructureStack stack = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
        return stack.getStatus() == null ? null : stack.getStatus().inForce;
    }
}
