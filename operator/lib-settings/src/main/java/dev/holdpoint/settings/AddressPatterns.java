package dev.holdpoint.settings;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds entries in settings that can never match a resource, and so would protect nothing without anyone noticing. */
public final class AddressPatterns {
    private static final String NAME = "[\\p{L}_][\\p{L}\\p{M}\\p{N}_-]*+";
    private static final String KEY = "\\[(?:[0-9]++|\"(?:[^\"\\\\]|\\\\.)*+\")]";
    private static final String MODULES = "(?:module\\." + NAME + "(?:" + KEY + ")?\\.)*+";

    private static final String IN_TEMPLATE =
            Address.TEMPLATE_STACK + "\\." + NAME + "(?:" + KEY + ")?\\." + NAME + "\\.[A-Za-z0-9]++";

    private static final Pattern ADDRESS = Pattern.compile(
            MODULES + "(?:(?!(?:data|module)\\.)" + NAME + "\\." + NAME + "(?:" + KEY + ")?|" + IN_TEMPLATE + ")");
    private static final Pattern MODULE = Pattern.compile("(?:" + MODULES + ")");

    /** A star stands for any characters, so only the characters around it can be checked; a quote may be left open. */
    private static final Pattern WITH_STAR =
            Pattern.compile("(?:[\\p{L}\\p{M}\\p{N}_.*\\[\\]-]|\"(?:[^\"\\\\]|\\\\.)*+\"?)++");

    private static final Pattern TYPE = Pattern.compile("[\\p{L}\\p{N}_*-]++");

    private AddressPatterns() {}

    /** Whether the text is the address of one managed resource. */
    public static boolean isExact(String address) {
        return ADDRESS.matcher(address).matches();
    }

    /** The first such entry of a spec, with its field; empty if there is none or the kind has no addresses. */
    static Optional<FieldProblem> unmatchable(Object spec) {
        if (spec instanceof StackSpec stack) {
            return addresses("spec.gate", all(stack.gate));
        }
        if (!(spec instanceof GuardSpec guard)) {
            return Optional.empty();
        }
        return addresses("spec.addresses", all(guard.addresses))
                .or(() -> addresses("spec.lifts", all(guard.lifts).flatMap(lift -> Stream.ofNullable(lift.address))))
                .or(
                        () -> all(guard.types)
                                .filter(type -> !TYPE.matcher(type).matches())
                                .findFirst()
                                .map(
                                        type -> FieldProblem.at(
                                                "spec.types",
                                                quoted(type)
                                                        + " is not a resource type; write one per item, such as aws_db_instance or aws_db_*")));
    }

    private static Optional<FieldProblem> addresses(String field, Stream<String> entries) {
        return entries.filter(entry -> !ADDRESS.matcher(entry).matches()
                        && !(entry.contains("*") && WITH_STAR.matcher(entry).matches()))
                .findFirst()
                .map(entry -> FieldProblem.at(
                        field,
                        quoted(entry) + " is not a resource address; "
                                + (MODULE.matcher(entry + ".").matches()
                                        ? "for all resources in that module write " + quoted(entry + ".*")
                                        : "write one per item, such as aws_db_instance.orders or module.db.*")));
    }

    private static <T> Stream<T> all(List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    private static String quoted(String entry) {
        return "'" + Excerpt.marked(entry, 120) + "'";
    }
}
