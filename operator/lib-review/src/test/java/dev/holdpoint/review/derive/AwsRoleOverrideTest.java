package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.review.scan.AwsRoleOverride;
import dev.holdpoint.review.scan.StaticScan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which stacks and blocks get the override. {@code AssumeRoleRunTest} gives it to real engines. */
class AwsRoleOverrideTest {
    private static final String ROLE = "arn:aws:iam::222222222222:role/builder";
    private static final String PROVIDER = "provider \"%s\" {\n  assume_role { role_arn = \"" + ROLE + "\" }\n}\n";

    private static StackSpec listing(String name) {
        AwsProfile profile = new AwsProfile();
        profile.name = name;
        StackSpec stack = new StackSpec();
        stack.cloud = new CloudSpec();
        stack.cloud.awsProfiles = List.of(profile);
        return stack;
    }

    private static String override(String code) {
        Tree tree = StackVariables.tree(PublishedProviders.tree(Map.of("main.tf", code)), listing(ROLE));
        return new String(tree.files().get(new RepoPath(AwsRoleOverride.FILE)), StandardCharsets.UTF_8);
    }

    @Test
    void a_stack_that_lists_no_arn_keeps_its_tree() {
        Tree git = PublishedProviders.tree(Map.of("main.tf", PROVIDER.formatted("aws")));

        assertThat(StackVariables.tree(git, listing("shop")).digest()).isEqualTo(git.digest());
    }

    @Test
    void a_byte_order_mark_and_windows_line_ends_give_the_same_override() {
        String code = PROVIDER.formatted("aws");

        assertThat(override("\uFEFF" + code.replace("\n", "\r\n")))
                .isEqualTo(override(code))
                .contains("profile = \"" + ROLE + "\"");
    }

    @Test
    void the_role_of_another_cloud_and_a_remote_state_without_one_are_left_alone() {
        String code = PROVIDER.formatted("alicloud") + """
                data "terraform_remote_state" "net" {
                  backend = "s3"
                  config  = { bucket = "states", key = "net" }
                }
                """;

        assertThat(override(code).lines()).allMatch(line -> line.startsWith("#"));
    }

    @Test
    void the_scan_refuses_a_committed_override() {
        Tree git = PublishedProviders.tree(Map.of("main.tf", "", AwsRoleOverride.FILE, override("")));

        assertThat(StaticScan.of(git, listing(ROLE)).refused())
                .singleElement()
                .asString()
                .contains("scan-override-file", "Remove it from Git");
    }
}
