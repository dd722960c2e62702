package dev.holdpoint.settings.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerTextTest {
    private static final String CA = """
            -----BEGIN CERTIFICATE-----
            MIIBOjCB7aADAgECAhQGrevFalt8Wx/j5jtxT5nutB+VMTAFBgMrZXAwEjEQMA4G
            A1UEAwwHU2hvcCBDQTAgFw0yNzAxMDExNDAzMjBaGA8yMDU0MDUxODE0MDMyMFow
            EjEQMA4GA1UEAwwHU2hvcCBDQTAqMAUGAytlcAMhACQAmLkDGiCSmDOltCEHx2xh
            9XEmIWkDDl0cf4pO3u3Wo1MwUTAdBgNVHQ4EFgQUdNde6J3tO404fUy+waSb/DcF
            TLUwHwYDVR0jBBgwFoAUdNde6J3tO404fUy+waSb/DcFTLUwDwYDVR0TAQH/BAUw
            AwEB/zAFBgMrZXADQQDcm8Ehzw+P4C2qzzC6gLg7xQ63o4aYyeQJpAaMpbkQT3nB
            W6EYIMq2GC+Vk2ClmdzCflGCC6UoEkuCFpnr63QO
            -----END CERTIFICATE-----
            """;

    /** The fingerprint is that of {@code openssl x509 -fingerprint -sha256}. */
    private static final String SHOWN =
            "certificate \"CN=Shop CA\" (SHA-256 18cdf2ee6a8aa377682959f7e1b94c85549a9e85df17c995eeb840a1f8d30d69)";

    @TempDir
    private Path folder;

    private List<HasMetadata> stacks() {
        Shop shop = new Shop(folder);
        return IntStream.range(10, 23)
                .<HasMetadata>mapToObj(i -> {
                    InfrastructureStack stack = shop.stack(1);
                    stack.getMetadata().setName("s" + i);
                    StackSpec spec = stack.getSpec();
                    spec.path = "live/" + i;
                    spec.rosterPin = "1".repeat(64);
                    spec.requesters = List.of(i == 17 ? "mallory" : "ada");
                    spec.providerDownloads = new ProviderDownloads();
                    spec.providerDownloads.caBundle = CA;
                    return stack;
                })
                .toList();
    }

    @Test
    void thirteen_stacks_have_a_summary_their_shared_values_once_and_each_exception() {
        List<String> lines = SignerText.ofDocuments(stacks());
        assertThat(lines).hasSizeLessThan(70);
        assertThat(String.join("\n", lines))
                .startsWith("To sign: 13 InfrastructureStack documents: s10, s11")
                .containsOnlyOnce(SHOWN)
                .containsOnlyOnce("1".repeat(64))
                .containsOnlyOnce("[\"ada\"]")
                .containsSubsequence("s17 version 1:", "mallory", "s18 version 1:")
                .doesNotContain("BEGIN");
    }

    @Test
    void the_sections_that_name_a_stack_have_exactly_its_values() {
        List<HasMetadata> stacks = stacks();
        String[] sections = String.join("\n", SignerText.ofDocuments(stacks)).split("\n\n");
        for (HasMetadata stack : stacks) {
            assertThat(Stream.of(sections)
                            .map(it -> it.lines().toList())
                            .filter(it -> it.getFirst().startsWith("In all")
                                    || it.getFirst()
                                            .contains(stack.getMetadata().getName()))
                            .flatMap(it -> it.stream().skip(1))
                            .filter(it -> !it.contains("rosterPin"))
                            .map(it -> "+ " + it.strip()))
                    .containsExactlyInAnyOrderElementsOf(FieldDifference.of(Optional.empty(), stack));
        }
    }

    @Test
    void text_beside_a_certificate_or_a_key_is_shown() {
        assertThat(shown("caBundle", CA + "note\n" + CA + "end"))
                .isEqualTo(SHOWN + " \"\\nnote\\n\" " + SHOWN + " \"\\nend\"");
        assertThat(shown("caBundle", CA.replace("-----END", "AAAA\n-----END"))).contains("BEGIN", "AAAA");
        assertThat(shown("caBundle", SHOWN)).startsWith("\"");
        SshPublicKey key = new Shop(folder).key("ada").key();
        assertThat(shown("keys[0].publicKey", key.line() + " laptop")).isEqualTo(key.fingerprint() + " \"laptop\"");
    }

    private static String shown(String path, String text) {
        return KeyMaterial.shown(path, TextNode.valueOf(text));
    }
}
