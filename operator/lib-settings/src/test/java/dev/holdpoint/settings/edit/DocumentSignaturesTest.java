package dev.holdpoint.settings.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentSignaturesTest {
    private static final String POLICY =
            "{apiVersion: holdpoint.dev/v1alpha1, kind: ChangePolicy, metadata: {name: a}, spec: {version: 1, tiers: null}} # one line";

    @TempDir
    private Path folder;

    private record InMemory(SshSigner key, String namespace, List<byte[]> seen) implements DocumentSigner {
        @Override
        public Optional<SshPublicKey> publicKey() {
            return Optional.of(key.key());
        }

        @Override
        public List<String> sign(List<byte[]> texts) {
            seen.addAll(texts);
            return texts.stream().map(it -> key.sign(it, namespace)).toList();
        }
    }

    private static List<SettingsDocument> read(String text) throws SettingsFile.Unreadable {
        return SettingsFile.read("", text).stream()
                .map(new CanonicalSettings()::document)
                .toList();
    }

    @Test
    void a_text_is_signed_in_memory_and_a_key_is_asked_once() throws SettingsFile.Unreadable {
        InMemory ada = new InMemory(new Shop(folder).key("ada"), SettingsDocument.NAMESPACE, new ArrayList<>());
        String text = POLICY;
        for (int run = 0; run < 2; run++) {
            text = SettingsRewrite.of(
                            text,
                            Map.of(
                                    0,
                                    DocumentSignatures.add(read(text), ada, any -> {})
                                            .orThrow()
                                            .getFirst()
                                            .document()))
                    .orThrow();
        }
        assertThat(ada.seen()).hasSize(1);
        assertThat(DocumentSignatures.valid(read(text).getFirst())).hasSize(1);
        assertThat(text).endsWith("version: 1, tiers: null}} # one line\n");
    }

    @Test
    void a_signature_that_would_not_count_is_not_added() throws SettingsFile.Unreadable {
        InMemory other = new InMemory(new Shop(folder).key("ada"), "git", new ArrayList<>());
        assertThat(DocumentSignatures.add(read(POLICY), other, any -> {}).ok()).isEmpty();
    }
}
