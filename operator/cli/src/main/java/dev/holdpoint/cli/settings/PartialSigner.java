package dev.holdpoint.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.settings.SignatureInsertion;
import dev.holdpoint.settings.YamlDocuments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Signs some documents of a settings file. The key never sees the others, because it signs a copy without them. */
record PartialSigner(SettingsSigner signer) {
    /**
     * @param indexes of the documents to sign, from 0
     * @return one line for each of them
     */
    List<String> sign(Path file, List<Integer> indexes, Consumer<SshPublicKey> accept) {
        String text = SettingsReader.text(file);
        List<JsonNode> all = YamlDocuments.read(text).orThrow();
        if (indexes.size() == all.size()) {
            return signer.sign(List.of(file), accept);
        }
        List<SettingsDocument> before = SettingsDraft.documents(text);
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            StringBuilder chosen = new StringBuilder();
            for (int index : indexes) {
                chosen.append(Mappers.YAML.writeValueAsString(all.get(index)));
            }
            Path copy =
                    Files.writeString(folder.path().resolve(file.getFileName().toString()), chosen);
            List<String> lines = signer.sign(List.of(copy), accept);
            List<SettingsDocument> signed = SettingsDraft.documents(SettingsReader.text(copy));
            for (int i = 0; i < indexes.size(); i++) {
                SettingsDocument old = before.get(indexes.get(i));
                for (String armored : signed.get(i).signatures()) {
                    if (!old.signatures().contains(armored)) {
                        text = SignatureInsertion.insert(text, indexes.get(i), armored)
                                .orElseThrow(() -> UserError.badInput(file + ": the layout of " + old.id()
                                        + " cannot be edited line by line; write its spec as indented lines"));
                    }
                }
            }
            signer.write(file, text);
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a copy of " + file + " to sign", e);
        }
    }
}
