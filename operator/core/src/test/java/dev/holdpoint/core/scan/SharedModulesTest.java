package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Modules from outside the tree: what a stack lists is held to the same rules as the tree, and everything else is refused. */
class SharedModulesTest {
    private static final String NET = "git::https://git.example/net.git//subnets?ref=v1.2.0";
    private static final String CALL = "module \"net\" {\n  source = \"" + NET + "\"\n}\n";
    private static final String PLACE = "shop/.holdpoint/modules/";
    private static final int LINK = 0120000;

    private final List<SharedModule> listed = new ArrayList<>(List.of(new SharedModule("net", NET, "")));
    private final Map<String, List<TreeEntry>> packages = new HashMap<>();

    private static TreeEntry file(String path, String text) {
        return new TreeEntry(path, TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8));
    }

    /** What lies in the package of a module. */
    private SharedModulesTest with(String name, TreeEntry... files) {
        packages.put(name, List.of(files));
        return this;
    }

    private SharedModules modules() {
        return new SharedModules("shop", listed);
    }

    private Tree.Reading lay(String... pathsAndTexts) {
        return SharedTree.of(
                Scans.tree(pathsAndTexts),
                new Loading("shop", true, Scans.NO_JSON, modules()),
                module -> packages.getOrDefault(module.name(), List.of()));
    }

    private Tree whole(String... pathsAndTexts) {
        if (lay(pathsAndTexts) instanceof Tree.Reading.Sound(var tree)) {
            return tree;
        }
        throw new AssertionError(lay(pathsAndTexts).toString());
    }

    private List<EditFinding> notLaid(String... pathsAndTexts) {
        return lay(pathsAndTexts) instanceof Tree.Reading.Refused(var findings) ? findings : List.of();
    }

    private List<ScanFinding> refused(String... pathsAndTexts) {
        ScanPolicy policy = new ScanPolicy(
                "shop",
                Scans.POLICY.providers(),
                ScanPolicy.Permit.REFUSE,
                ScanPolicy.Permit.REFUSE,
                Scans.POLICY.remoteStates(),
                modules());
        return ConfigurationScan.of(whole(pathsAndTexts), policy, Scans.NO_JSON).refused();
    }

    @Test
    void of_two_versions_that_fit_the_newest_is_meant_and_of_two_alike_none() {
        SharedModule old = new SharedModule("old", "acme/vpc/aws", "5.9.0");
        SharedModule next = new SharedModule("next", "acme/vpc/aws", "5.21.0");
        SharedModule same = new SharedModule("same", "acme/vpc/aws", "5.21.0");
        assertThat(new SharedModules("", List.of(old, next)).find("acme/vpc/aws", "~> 5.0"))
                .hasValue(next);
        assertThat(new SharedModules("", List.of(old, next)).find("acme/vpc/aws", "5.9.0"))
                .hasValue(old);
        assertThat(new SharedModules("", List.of(old, next, same)).find("acme/vpc/aws", "~> 5.0"))
                .isEmpty();
    }

    @Test
    void a_module_that_nobody_listed_is_refused_with_both_ways_out() {
        assertThat(refused("shop/main.tf", CALL.replace("v1.2.0", "main")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.rule()).isEqualTo("scan-module-source");
                    assertThat(finding.saw()).contains("ref=main", "the stack does not list it");
                    assertThat(finding.remedy()).contains("list it in the stack", "copy it into the stack's folder");
                });
    }

    @Test
    void a_listed_module_and_those_that_it_calls_may_be_planned() {
        listed.add(new SharedModule("label", "acme/label/aws", "1.4.2"));
        with(
                "net",
                file("subnets/main.tf", """
                        module "zones" { source = "../zones" }
                        module "label" {
                          source  = "acme/label/aws"
                          version = "~> 1.4"
                        }
                        locals { text = file("${path.module}/files/a.txt") }
                        """),
                file("subnets/files/a.txt", "a"),
                file("zones/main.tf", "resource \"aws_vpc\" \"x\" {}\n"),
                file("examples/main.tf", "resource \"evil_thing\" \"x\" {}\n"),
                file("examples/run.sh", "x"));
        with("label", file("main.tf", "locals {}\n"));

        assertThat(refused("shop/main.tf", CALL)).isEmpty();
        assertThat(whole("shop/main.tf", CALL).files().keySet())
                .extracting(RepoPath::text)
                .containsExactly(
                        PLACE + "label/main.tf",
                        PLACE + "modules.json",
                        PLACE + "net/subnets/files/a.txt",
                        PLACE + "net/subnets/main.tf",
                        PLACE + "net/zones/main.tf",
                        "shop/main.tf");
    }

    /** Engines leave out what is listed there, and fetch what is not: each call has its line. */
    @Test
    void the_engine_is_told_where_each_call_leads() {
        listed.add(new SharedModule("label", "acme/label/aws", "1.4.2"));
        with("net", file("subnets/main.tf", "module \"zones\" { source = \"../zones/\" }\n"));
        packages.put("label", List.of(file("main.tf", "locals {}\n")));
        String own = "module \"label\" {\n source = \"acme/label/aws\"\n}\n";

        Tree tree =
                whole("shop/main.tf", CALL + "module \"own\" { source = \"./a\\\"b\" }\n", "shop/a\"b/main.tf", own);

        assertThat(new String(tree.files().get(new RepoPath(PLACE + "modules.json")), StandardCharsets.UTF_8))
                .isEqualTo("""
                        {"Modules":[{"Key":"","Source":"","Dir":"."},
                        {"Key":"net","Source":"%s","Dir":".holdpoint/modules/net/subnets"},
                        {"Key":"net.zones","Source":"../zones/","Dir":".holdpoint/modules/net/zones"},
                        {"Key":"own","Source":"./a\\u0022b","Dir":"a\\u0022b"},
                        {"Key":"own.label","Source":"acme/label/aws","Version":"1.4.2","Dir":".holdpoint/modules/label"}]}
                        """.formatted(NET));
    }

    @Test
    void a_provisioner_inside_it_is_refused_at_its_place_and_the_requester_is_told_whom_to_ask() {
        with(
                "net",
                file("subnets/main.tf", "resource \"terraform_data\" \"x\" {\n provisioner \"local-exec\" {}\n}\n"));

        assertThat(refused("shop/main.tf", CALL)).singleElement().satisfies(finding -> {
            assertThat(finding.rule()).isEqualTo("scan-provisioner");
            assertThat(finding.place()).isEqualTo(PLACE + "net/subnets/main.tf:2");
            assertThat(finding.remedy()).contains("shared module \"net\"", "platform engineer");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "module \"x\" { source = \"../../../../secret\" }",
                "module \"x\" { source = \"../../label\" }",
                "module \"x\" { source = \"../..\" }",
                "module \"x\" { source = \"../../../../../../etc\" }",
                "module \"x\" { source = \"git::https://git.example/other.git\" }"
            })
    void no_call_leads_out_of_it(String call) {
        listed.add(new SharedModule("label", "acme/label/aws", "1.4.2"));
        with("net", file("subnets/main.tf", call + "\nmodule \"label\" { source = \"acme/label/aws\" }\n"));
        with("label", file("main.tf", "locals {}\n"));

        assertThat(refused("shop/main.tf", CALL, "shop/secret/main.tf", "locals {}\n"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.text())
                        .startsWith("scan-module-source: " + PLACE + "net/subnets/main.tf:1"));
    }

    @Test
    void nor_does_a_file_function() {
        with("net", file("subnets/main.tf", "locals {\n x = file(\"${path.module}/../../../../secret.txt\")\n}\n"));

        assertThat(refused("shop/main.tf", CALL, "shop/secret.txt", "x"))
                .extracting(ScanFinding::rule)
                .containsExactly("scan-file-function");
    }

    /** Else a path would do what the list is for. */
    @Test
    void nor_does_a_call_of_the_trees_own_lead_into_it() {
        with("net", file("subnets/main.tf", "locals {}\n"));

        assertThat(refused("shop/main.tf", CALL + "module \"x\" { source = \"./.holdpoint/modules/net/subnets\" }\n"))
                .extracting(ScanFinding::rule)
                .containsExactly("scan-module-source");
    }

    @Test
    void a_link_in_it_refuses_it() {
        with("net", file("subnets/main.tf", "locals {}\n"), new TreeEntry("subnets/passwd.txt", LINK, new byte[0]));

        assertThat(notLaid("shop/main.tf", CALL)).singleElement().satisfies(finding -> {
            assertThat(finding.rule()).isEqualTo("tree-not-a-file");
            assertThat(finding.path()).isEqualTo(PLACE + "net/subnets/passwd.txt");
            assertThat(finding.remedy()).contains("shared module \"net\"");
        });
    }

    /** Nobody could say which of them was meant. */
    @Test
    void two_modules_of_one_source_or_of_one_name_are_none() {
        with("net", file("subnets/main.tf", "locals {}\n"));
        listed.add(new SharedModule("other", NET, ""));
        assertThat(refused("shop/main.tf", CALL))
                .singleElement()
                .satisfies(finding -> assertThat(finding.saw()).contains("more than once"));

        listed.set(1, new SharedModule("net", "acme/label/aws", "1.4.2"));
        assertThat(refused("shop/main.tf", CALL))
                .singleElement()
                .satisfies(finding -> assertThat(finding.saw()).contains("under a name that another module has"));
    }

    @Test
    void a_version_that_is_not_the_listed_one_is_refused() {
        listed.set(0, new SharedModule("label", "acme/label/aws", "1.4.2"));
        with("label", file("main.tf", "locals {}\n"));
        String call = "module \"label\" {\n source = \"acme/label/aws\"\n version = \"~> 2.0\"\n}\n";

        assertThat(refused("shop/main.tf", call))
                .singleElement()
                .satisfies(finding -> assertThat(finding.saw()).contains("in another version"));
        assertThat(refused("shop/main.tf", call.replace("2.0", "1.0"))).isEmpty();
    }

    /** Whoever could write there could tell the engine which folder any call stands for. */
    @Test
    void a_tree_with_a_file_in_the_reserved_folder_is_refused_whatever_the_stack_lists() {
        listed.clear();

        assertThat(notLaid("shop/main.tf", "locals {}\n", PLACE + "modules.json", "{}"))
                .extracting(EditFinding::rule)
                .containsExactly("tree-reserved");
    }

    @Test
    void a_module_that_is_not_called_is_not_brought() {
        with("net", file("subnets/main.tf", "locals {}\n"));

        assertThat(whole("shop/main.tf", "locals {}\n").files()).hasSize(1);
    }

    /** The tree's digest is among the inputs of a plan: votes on a plan from the commit before are void. */
    @Test
    void another_commit_of_a_module_makes_another_tree() {
        with("net", file("subnets/main.tf", "locals {}\n"));
        Tree before = whole("shop/main.tf", CALL);
        with("net", file("subnets/main.tf", "locals { a = 1 }\n"));

        assertThat(whole("shop/main.tf", CALL).digest()).isNotEqualTo(before.digest());
    }

    /** Whether `prevent_destroy` went with the old version, nobody can tell; so people are asked. */
    @Test
    void a_version_that_is_listed_no_more_cannot_be_compared() {
        with("net", file("subnets/main.tf", "locals {}\n"));
        Tree now = whole("shop/main.tf", CALL);
        Tree before = whole("shop/main.tf", CALL.replace("v1.2.0", "v1.1.0"));
        Loading how = new Loading("shop", true, Scans.NO_JSON, modules());

        assertThat(QuietChanges.between(before, now, how)).containsExactly(new QuietChange.Unread());
        assertThat(QuietChanges.between(now, now, how)).isEmpty();
    }

    /** What a plan file holds is compared with this. */
    @Test
    void the_snapshot_of_a_stack_has_them() {
        with("net", file("subnets/main.tf", "locals {}\n"));
        Loading how = new Loading("shop", true, Scans.NO_JSON, modules());

        StackSource source = StackSource.of(whole("shop/main.tf", CALL), how);

        assertThat(Optional.ofNullable(source.files().modules().get("net"))).hasValueSatisfying(module -> {
            assertThat(module.folder()).isEqualTo(PLACE + "net/subnets");
            assertThat(module.files()).containsOnlyKeys("main.tf");
        });
        assertThat(source.ofElsewhere().files().modules()).containsOnlyKeys("");
    }
}
