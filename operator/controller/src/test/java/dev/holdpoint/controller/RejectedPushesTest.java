package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tells the forges' rejections of content from those for a missing right. */
final class RejectedPushesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GH013: Repository rule violations found for refs/heads/holdpoint/a/b. - GITHUB PUSH PROTECTION - Push cannot contain secrets (?) Learn how to resolve a blocked push https://docs.github.com/code-security locations: path: shop/a.tf:3",
                "PUSH BLOCKED: Secrets detected in code changes -- shop/a.tf:2 GitLab Personal Access Token",
                "GitLab: File name shop/a.tf was prohibited by the pattern \"tf$\".",
                "GitLab: File \"shop/a.tf\" is larger than the allowed size of 1 MB",
                "Gitea: branch holdpoint/a/b is protected from changing file shop/a.tf",
                "File: shop/a.tf leaks found: 1"
            })
    void a_rejection_of_content_keeps_the_name_of_the_file(String words) {
        assertThat(RejectedPushes.aboutContent(words).orElseThrow())
                .contains("shop/a.tf")
                .doesNotContain("https");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pre-receive hook declined",
                "GH013: Repository rule violations found for refs/heads/holdpoint/agents/secret-x. - Commits must have verified signatures.",
                "GitLab: You are not allowed to push code to protected branches on this project.",
                "Gitea: Not allowed to push to protected branch holdpoint/agents/secrets-found",
                "invalid credentials",
                "token not found"
            })
    void other_rejections_are_for_an_administrator(String words) {
        assertThat(RejectedPushes.aboutContent(words)).isEmpty();
    }
}
