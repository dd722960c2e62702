package dev.holdpoint.core.ledger;

import dev.holdpoint.core.verdict.input.OrderEffects;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The attachment of an approval that stores its {@link OrderEffects}: a title, then a kind, a tab and a value in each line. */
final class OrderEffectsFile {
    static final String NAME = "effects.txt";
    private static final String TITLE = "holdpoint effects v1";

    private OrderEffectsFile() {}

    static byte[] render(OrderEffects effects) {
        StringBuilder text = new StringBuilder(TITLE + "\n");
        for (OrderEffects.Kind kind : OrderEffects.Kind.values()) {
            effects.of(kind).stream()
                    .sorted()
                    .forEach(value -> text.append(prefix(kind)).append(value).append('\n'));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    static Optional<OrderEffects> read(FactReader in) {
        return in.optionalAttachment(NAME).map(file -> {
            List<String> lines =
                    new String(file, StandardCharsets.UTF_8).lines().toList();
            OrderEffects effects = OrderEffects.NONE;
            for (OrderEffects.Kind kind : OrderEffects.Kind.values()) {
                String prefix = prefix(kind);
                effects = effects.with(
                        kind,
                        lines.stream()
                                .filter(line -> line.startsWith(prefix))
                                .map(line -> line.substring(prefix.length())));
            }
            FactReader.demand(Arrays.equals(render(effects), file), NAME + " is not in the format " + TITLE);
            return effects;
        });
    }

    private static String prefix(OrderEffects.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + "\t";
    }
}
