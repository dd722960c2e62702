package dev.holdpoint.review.derive;

import static dev.holdpoint.review.derive.PublishedProviders.AWS;
import static dev.holdpoint.review.derive.PublishedProviders.LOCK;
import static dev.holdpoint.review.derive.PublishedProviders.hashes;
import static dev.holdpoint.review.derive.PublishedProviders.lockFile;
import static dev.holdpoint.review.derive.PublishedProviders.tree;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.Stalled;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderResolverTest {
    private static final String MAIN = "live/main.tf";
    private static final String BUCKET = "resource \"aws_s3_bucket\" \"logs\" {}\n";
    private static final String OTHER_H1 = hashes("other", "").h1();

    private final StackSpec stack = PublishedProviders.stack();
    private final ProviderResolver resolver = new ProviderResolver("shop", stack, new PublishedProviders(), List::of);

    private static String requires(String constraint) {
        return "terraform {\n required_providers {\n  aws = { source = \"hashicorp/aws\", version = \"" + constraint
                + "\" }\n }\n}\n";
    }

    private static ProviderLock.Entry aws(String version) {
        return new ProviderLock.Entry(AWS, version, hashes(AWS, version).h1());
    }

    private List<ProviderLock.Entry> resolved(Tree tree) {
        return resolver.resolve(tree, Optional.empty()).entries();
    }

    private void refused(Map<String, String> files, String... words) {
        assertThatThrownBy(() -> resolved(tree(files)))
                .isInstanceOfSatisfying(
                        ProviderResolver.Unresolvable.class,
                        e -> assertThat(e.diagnostic().text()).contains(words));
    }

    @Test
    void without_a_lock_file_a_used_provider_gets_the_newest_version_that_the_stack_allows() {
        assertThat(resolved(tree(Map.of(MAIN, BUCKET)))).containsExactly(aws("6.2.0"));
    }

    @Test
    void constraints_of_called_modules_count_and_those_of_other_folders_do_not() {
        Map<String, String> files = Map.of(
                MAIN,
                requires(">= 5") + "module \"net\" { source = \"./net\" }",
                "live/net/versions.tf.json",
                "{\"terraform\": {\"required_providers\": {\"aws\": {\"version\": \"~> 5.0\"}}}}",
                "live/examples/main.tf",
                requires("4.0.0"));

        assertThat(resolved(tree(files))).containsExactly(aws("5.100.0"));
    }

    @Test
    void a_provider_that_only_the_state_names_is_still_supplied() {
        byte[] state = "{\"provider\": \"provider[\\\"registry.terraform.io/hashicorp/aws\\\"].west\"}".getBytes(UTF_8);

        assertThat(resolver.resolve(tree(Map.of(MAIN, "")), Optional.of(state)).entries())
                .containsExactly(aws("6.2.0"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false, false", "UTF-8, true, true", "UTF-16LE, true, true", "UTF-16BE, true, false"})
    void the_lock_file_selects_the_version_however_it_was_saved(String encoding, boolean bom, boolean crlf) {
        String text = lockFile(AWS, "5.9.0", OTHER_H1, hashes(AWS, "5.9.0").zh());
        byte[] saved = ((bom ? "\uFEFF" : "") + (crlf ? text.replace("\n", "\r\n") : text))
                .getBytes(Charset.forName(encoding));

        assertThat(resolved(PublishedProviders.treeOf(List.of(
                        PublishedProviders.file(MAIN, BUCKET.getBytes(UTF_8)), PublishedProviders.file(LOCK, saved)))))
                .containsExactly(aws("5.9.0"));
    }

    @Test
    void a_hash_of_the_lock_file_never_becomes_the_rounds() {
        assertThat(resolved(tree(Map.of(MAIN, BUCKET, LOCK, lockFile(AWS, "6.1.0", OTHER_H1)))))
                .containsExactly(aws("6.1.0"));
    }

    @Test
    void a_lock_file_of_terraform_gives_opentofu_its_version_and_not_its_hashes() {
        String theirs = lockFile("registry.terraform.io/hashicorp/aws", "6.1.0", "zh:" + "0".repeat(64));

        assertThat(resolved(tree(Map.of(MAIN, BUCKET, LOCK, theirs)))).containsExactly(aws("6.1.0"));
    }

    @Test
    void hashes_of_another_package_refuse_the_change() {
        refused(
                Map.of(
                        MAIN,
                        BUCKET,
                        LOCK,
                        lockFile(AWS, "6.1.0", hashes(AWS, "5.9.0").zh())),
                "No hash in the lock file matches",
                LOCK + ":3");
    }

    @Test
    void a_version_outside_a_range_names_who_set_that_range() {
        refused(Map.of(MAIN, BUCKET, LOCK, lockFile(AWS, "7.0.0")), "hashicorp/aws 7.0.0", "`< 7` (stack shop)");
        refused(Map.of(MAIN, requires("~> 6.0"), LOCK, lockFile(AWS, "5.9.0")), "`~> 6.0` (module live)");
        refused(Map.of(MAIN, requires(">= 7")), "No version of hashicorp/aws fits `< 7` (stack shop) and `>= 7`");
        refused(Map.of(MAIN, requires("latest")), "constraint of hashicorp/aws (module live) is invalid");
        refused(Map.of(MAIN, BUCKET, LOCK, lockFile(AWS, "6.0.5")), "6.0.5 is not published for linux_");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<<<<<<< HEAD\n",
                "provider \"" + AWS + "\" {\n  version = \"../6\"\n}\n",
                "provider \"" + AWS + "\" {\n}\n",
                "provider \"aws\" {\n  version = \"6.1.0\"\n}\n"
            })
    void a_broken_lock_file_is_refused_with_its_place(String text) {
        refused(Map.of(MAIN, BUCKET, LOCK, text), "The lock file is invalid", LOCK + ":1");
    }

    @Test
    void a_provider_from_an_image_keeps_its_signed_hash_beside_downloaded_ones() {
        stack.providers.get(1).version = "3.7.2";
        stack.providers.get(1).h1 = OTHER_H1;
        stack.providers.get(1).image = "registry.example/random@sha256:" + "0".repeat(64);

        assertThat(resolved(tree(Map.of(MAIN, BUCKET))))
                .containsExactly(
                        aws("6.2.0"),
                        new ProviderLock.Entry("registry.opentofu.org/hashicorp/random", "3.7.2", OTHER_H1));
    }

    @Test
    void a_signed_hash_must_be_the_published_one() {
        stack.providers.getFirst().version = "6.1.0";
        stack.providers.getFirst().h1 = OTHER_H1;

        assertThatThrownBy(() -> resolved(tree(Map.of(MAIN, BUCKET))))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(OTHER_H1, aws("6.1.0").h1());
    }

    @Test
    void a_range_that_is_none_is_for_an_administrator() {
        stack.providers.getFirst().version = "6.x";

        assertThatThrownBy(() -> StackLock.of("shop", stack))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("hashicorp/aws", "`6.x` is not a version constraint");
    }

    @Test
    void a_plans_lock_must_be_within_the_stacks_sources_and_ranges() {
        String allowed = new ProviderLock(List.of(aws("6.1.0"))).text();

        assertThat(StackLock.problem("shop", stack, allowed)).isEmpty();
        assertThat(StackLock.problem("shop", stack, allowed.replace("6.1.0", "7.0.0")))
                .isPresent();
        assertThat(StackLock.problem("shop", stack, allowed.replace("hashicorp/", "acme/")))
                .isPresent();
        assertThat(StackLock.problem("shop", stack, allowed.replace("opentofu.org", "example.org")))
                .isPresent();
    }
}
