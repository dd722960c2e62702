package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.redaction.Redactor;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why no line of a multi-line text may be published. */
enum WithheldText {
    /** A password in {@code mysql -pSommer2024} has no name and no shape. */
    SCRIPT("a script may contain secrets"),
    /** On a line of its own, the secret has lost the name by which it is recognised. */
    NAMED_SECRET("the document contains a secret"),
    TOO_LONG("too long to search for secrets");

    /** Characters of the longest text that is redacted as a whole. */
    static final int LONGEST = 256 << 10;

    private static final Pattern SCRIPT_PATH = Pattern.compile(
            "(?i)script(?!ion)|(?:user|custom|meta)[-_]?data|cloud[-_]?(?:init|config)"
                    + "|(?:^|\\.)(?:commands?|args|inline|runcmd|bootcmd)(?:\\.|$)|\\.(?:sh|bash|ps1|bat|cmd|py|rb|pl|sql)(?:\\.|$)");

    private final String words;

    WithheldText(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Empty if the lines that change may be shown, once they are redacted. */
    static Optional<WithheldText> of(String path, String text, Redactor redactor) {
        if (isScript(path)) {
            return Optional.of(SCRIPT);
        }
        if (text.length() > LONGEST) {
            return Optional.of(TOO_LONG);
        }
        return redactor.document(text)
                .filter(document -> !Marks.secrets(document).isEmpty() || redactor.hasEscapedSecret(text, document))
                .map(document -> NAMED_SECRET);
    }

    /** The same for showing all lines. A script is then also recognised by its start, and inside a document. */
    static Optional<WithheldText> ofWhole(String path, String text, Redactor redactor) {
        return startsAsScript(text)
                ? Optional.of(SCRIPT)
                : of(path, text, redactor)
                        .or(() -> redactor.document(text)
                                .filter(document -> hasScript(document, false))
                                .map(document -> SCRIPT));
    }

    static boolean isScript(String path) {
        return SCRIPT_PATH.matcher(path).find();
    }

    static boolean startsAsScript(String text) {
        return Stream.of("#!", "#cloud-config", "<powershell>", "Content-Type: multipart/")
                .anyMatch(text.stripLeading()::startsWith);
    }

    private static boolean hasScript(Value value, boolean named) {
        if (value instanceof Value.Fields(var fields)) {
            return fields.entrySet().stream().anyMatch(it -> hasScript(it.getValue(), named || isScript(it.getKey())));
        }
        if (value instanceof Value.Many(var items)) {
            return items.stream().anyMatch(item -> hasScript(item, named));
        }
        return TextChange.isMultiLine(value)
                && (named || startsAsScript(value.plain().orElseThrow()));
    }
}
