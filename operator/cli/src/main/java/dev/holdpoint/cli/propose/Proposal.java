package dev.holdpoint.cli.propose;

import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the parts of a change from a checkout and from options. */
final class Proposal {
    /** The limits of {@code spec.source.files}. */
    private static final int MOST_FILES = 64;

    private static final int MOST_BYTES = 256 << 10;
    private static final int TITLE_IN_NAME = 40;
    private static final java.util.regex.Pattern EFFECT =
            java.util.regex.Pattern.compile("([A-Za-z]+)(?::([\\w-]+))?=(\\d{1,5})");

    private Proposal() {}

    static List<FileEditSpec> files(WorkingTree tree, Map<String, EditOperation> operations, List<String> paths) {
        if (paths.size() > MOST_FILES) {
            throw tooLarge();
        }
        List<FileEditSpec> files = new ArrayList<>();
        long left = MOST_BYTES;
        for (String path : paths) {
            FileEditSpec file = new FileEditSpec();
            file.path = path;
            file.operation = operations.get(path);
            if (file.operation != EditOperation.Delete) {
                byte[] content = tree.content(path, left);
                left -= content.length;
                try {
                    file.content = StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(content))
                            .toString();
                } catch (CharacterCodingException e) {
                    file.contentBase64 = Base64.getEncoder().encodeToString(content);
                }
            }
            files.add(file);
        }
        return files;
    }

    static UserError tooLarge() {
        return UserError.badInput("the edits are more than " + MOST_FILES + " files or " + (MOST_BYTES >> 10)
                + " KiB; propose them in parts, or push a branch and open a pull request");
    }

    /** @param expected each as {@code EFFECT[:TYPE]=COUNT} */
    static DeclaredIntent intent(List<String> expected) {
        DeclaredIntent intent = new DeclaredIntent();
        intent.effects = expected.stream().map(Proposal::effect).toList();
        return intent;
    }

    private static DeclaredEffect effect(String text) {
        java.util.regex.Matcher parts = EFFECT.matcher(text);
        DeclaredEffect effect = new DeclaredEffect();
        effect.effect = Stream.of(EffectName.values())
                .filter(name -> parts.matches() && name.name().equalsIgnoreCase(parts.group(1)))
                .findFirst()
                .orElseThrow(() -> UserError.badInput("--expect " + Sentences.visible(text)
                        + ": write EFFECT=COUNT or EFFECT:TYPE=COUNT, with one of "
                        + List.of(EffectName.values()).toString().toLowerCase(Locale.ROOT)));
        effect.type = parts.group(2);
        effect.atMost = Integer.valueOf(parts.group(3));
        return effect;
    }

    /** The start of a change's name; the API server adds a random suffix. */
    static String namePrefix(String title) {
        String words = title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        words = words.substring(0, Math.min(words.length(), TITLE_IN_NAME)).replaceAll("^-|-$", "");
        return (words.isEmpty() ? "change" : words) + "-";
    }
}
