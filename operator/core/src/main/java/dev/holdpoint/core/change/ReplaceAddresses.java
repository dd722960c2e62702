package dev.holdpoint.core.change;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The addresses in a change's {@code spec.replace}. They are compared as text, so they must be written as a plan prints them. */
public final class ReplaceAddresses {
    private static final String NAME = "[\\p{L}\\p{Nl}_][\\p{L}\\p{Nl}\\p{Mn}\\p{Mc}\\p{Nd}\\p{Pc}-]*+";

    /** An HCL string without interpolation. */
    private static final String STRING = "\"(?:\\$\\$\\{|%%\\{|\\\\[nrt\"\\\\]|\\\\u\\p{XDigit}{4}|\\\\U\\p{XDigit}{8}"
            + "|(?![$%]\\{)[^\"\\\\\\p{C}])*+\"";

    private static final String INSTANCE = NAME + "(?:\\[(?:0|[1-9][0-9]{0,8}+|" + STRING + ")])?+";
    private static final Pattern RESOURCE = Pattern.compile(
            "(?:module\\." + INSTANCE + "\\.)*+(?!(?:module|data|ephemeral)\\.)" + NAME + "\\." + INSTANCE);
    private static final Pattern MODULE =
            Pattern.compile("module\\." + INSTANCE + "(?:\\.module\\." + INSTANCE + ")*+");
    private static final Pattern UNQUOTED_KEY = Pattern.compile("\\[[^\"0-9*\\]]");
    private static final Pattern NOT_MANAGED =
            Pattern.compile("(?:module\\." + INSTANCE + "\\.)*+(?:data|ephemeral)\\.");

    private ReplaceAddresses() {}

    /**
     * The addresses in order, each once.
     *
     * @param written null if the change has none
     */
    public static List<String> of(List<String> written) {
        return written == null
                ? List.of()
                : written.stream().distinct().sorted().toList();
    }

    /** A finding for each text that is not the address of a managed resource instance. */
    public static List<EditFinding> findings(List<String> written) {
        return of(written).stream()
                .flatMap(address -> problem(address)
                        .map(why -> new EditFinding(
                                "replace-address",
                                EditRules.printable(address),
                                "cannot be replaced: " + why + ".",
                                "Name each resource instance as a plan prints it, such as aws_instance.web,"
                                        + " aws_instance.web[0] or module.app.aws_instance.web[\"blue\"]."))
                        .stream())
                .toList();
    }

    static Optional<String> problemAsTarget(String address) {
        return MODULE.matcher(address).matches() ? Optional.empty() : problem(address);
    }

    private static Optional<String> problem(String address) {
        if (RESOURCE.matcher(address).matches()) {
            return Optional.empty();
        }
        if (MODULE.matcher(address).matches()) {
            return Optional.of("this is a module, not a resource");
        }
        if (NOT_MANAGED.matcher(address).lookingAt()) {
            return Optional.of("this is not a managed resource");
        }
        if (UNQUOTED_KEY.matcher(address).find()) {
            return Optional.of("a for_each key needs double quotes");
        }
        return Optional.of(address.contains("*") ? "wildcards are not supported" : "this is not a resource address");
    }

    /** Extends the digest of a plan's other inputs. Without addresses it stays the same. */
    public static Sha256 digest(Sha256 others, List<String> written) {
        String lines = of(written).stream()
                .map(address -> "replace " + sha256(address).hex() + "\n")
                .collect(Collectors.joining());
        return lines.isEmpty() ? others : sha256("holdpoint replace v1\ninputs " + others.hex() + "\n" + lines);
    }

    private static Sha256 sha256(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
