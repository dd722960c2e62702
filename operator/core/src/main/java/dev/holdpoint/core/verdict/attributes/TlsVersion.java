package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The oldest version of TLS that a setting still lets in. Clouds write it as {@code 1.2}, {@code TLS1_2}, {@code TLSv1.2_2021} or
 * {@code ELBSecurityPolicy-TLS13-1-2-2021-06}, which speaks 1.3 and takes 1.2.
 */
final class TlsVersion {
    /** Below 1.0, which is 0. */
    private static final int NONE = -1;

    private static final Pattern OF_LINE = Pattern.compile("(^|_)(tls|ssl)_|(^|_)min(imum)?_|^security_policy$");

    private static final Pattern SETTING = Pattern.compile(
            "(tls_version|ssl_version|protocol_version|policy|protocols?)(_enforced)?$|(^|_)tls_min_version$");

    /** In the names of policies; some read like a version. */
    private static final Pattern DATE = Pattern.compile("(?<!\\d)20\\d\\d([-_]\\d\\d)?(?!\\d)");

    private static final Pattern VERSION = Pattern.compile("(?<!\\d)1[._-]?([0-3])(?!\\d)");

    /** Else a name with digits in it is somebody's own. */
    private static final Pattern KNOWN =
            Pattern.compile("(?i).*(tls|ssl).*|elbsecuritypolicy-.*|1\\.[0-3]|disabled|none|off");

    /** Without a version in their names AWS's policies take 1.0, and so does {@code TLSv1}. */
    private static final Pattern FIRST = Pattern.compile("(?i)elbsecuritypolicy-.*|tls_?v?1_?");

    private static final Pattern OFF = Pattern.compile("(?i)ssl_?v?[23]|.*disabled|none|off");

    private TlsVersion() {}

    /** @param name of an attribute, in small letters with underscores */
    static boolean isSetBy(String name) {
        return OF_LINE.matcher(name).find() && SETTING.matcher(name).find();
    }

    /** Whether an older one is let in than before; one that is not known yet may be any. */
    static boolean falls(List<Value> before, List<Value> after) {
        int[] old = versions(before);
        int[] now = versions(after);
        return old.length > 0
                && (after.stream().anyMatch(Value.Unknown.class::isInstance)
                        || IntStream.range(0, Math.min(old.length, now.length)).anyMatch(i -> now[i] < old[i]));
    }

    /** The oldest first, so that one more old one beside the others counts. */
    private static int[] versions(List<Value> values) {
        return values.stream()
                .flatMap(value -> value.plain().stream())
                .flatMap(text -> Stream.of(text.split("[\\s,:]+")))
                .flatMapToInt(word -> of(word).stream())
                .sorted()
                .toArray();
    }

    private static OptionalInt of(String word) {
        if (!KNOWN.matcher(word).matches()) {
            return OptionalInt.empty();
        }
        String name = DATE.matcher(word).replaceAll("");
        OptionalInt oldest = VERSION.matcher(name)
                .results()
                .mapToInt(version -> Integer.parseInt(version.group(1)))
                .min();
        return oldest.isPresent()
                ? oldest
                : FIRST.matcher(name).matches()
                        ? OptionalInt.of(0)
                        : OFF.matcher(name).matches() ? OptionalInt.of(NONE) : OptionalInt.empty();
    }
}
