package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.DocumentSignatures;
import dev.holdpoint.settings.edit.DocumentSignatures.Signed;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Adds one person's signature to documents of settings files. */
public record SettingsSigner(Path key, String program) {
    public SettingsSigner(Path key) {
        this(key, "ssh-keygen");
    }

    /** Signs every document, and then writes the files. */
    public List<Signed> signAndSave(List<SettingsBuffer> files, Consumer<SshPublicKey> accept) {
        List<Signed> signed = sign(files, (file, index) -> true, accept);
        SettingsBuffer.save(files);
        return signed;
    }

    /**
     * Signs in memory.
     *
     * @param chosen by their file and their index in it; the key never sees the others
     * @param accept throws if this key must not sign
     */
    public List<Signed> sign(
            List<SettingsBuffer> files, BiPredicate<SettingsBuffer, Integer> chosen, Consumer<SshPublicKey> accept) {
        List<SettingsDocument> documents = new ArrayList<>();
        for (SettingsBuffer file : files) {
            List<HasMetadata> objects = file.objects();
            IntStream.range(0, objects.size())
                    .filter(i -> chosen.test(file, i))
                    .forEach(i -> documents.add(checked(file.file(), objects.get(i))));
        }
        List<Signed> signed = DocumentSignatures.add(documents, new KeygenSigner(key, program), accept)
                .orThrow(why -> UserError.badInput(key + ": " + why));
        Iterator<Signed> results = signed.iterator();
        for (SettingsBuffer file : files) {
            Map<Integer, SettingsDocument> next = new HashMap<>();
            IntStream.range(0, file.documents().size())
                    .filter(i -> chosen.test(file, i))
                    .forEach(i -> next.put(i, results.next().document()));
            file.replace(next);
        }
        return signed;
    }

    private static SettingsDocument checked(Path file, HasMetadata object) {
        if (object instanceof ChangePolicy policy) {
            Calendars.problem(policy.getSpec())
                    .or(() -> new CelRules().problem(policy.getSpec()))
                    .ifPresent(why -> {
                        throw UserError.badInput(file + ": " + SettingsSet.key(policy) + ": " + why);
                    });
        }
        return new CanonicalSettings().document(object);
    }
}
