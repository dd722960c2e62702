package dev.holdpoint.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForgeReferencesTest {
    @Test
    void mentions_issue_references_and_urls_are_disarmed() {
        assertThat(ForgeReferences.disarm("@ada closes #12, shop/infra!3, GH-4 and https://git.example/i/5"))
                .isEqualTo("＠ada closes ＃12, shop/infra！3, GH－4 and https：//git.example/i/5");
    }

    @Test
    void ordinary_text_is_unchanged() {
        String text = "Ask ada@shop.example: high-2 is slow! # of replicas @ peak";
        assertThat(ForgeReferences.disarm(text)).isEqualTo(text);
    }
}
