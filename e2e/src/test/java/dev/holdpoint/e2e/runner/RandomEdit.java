package dev.holdpoint.e2e.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two HCL expressions: a random value, and an edit of it. Each word in them is unique, and matches {@link #WORD}.
 * Sensitive words start with {@link #SECRET}.
 */
record RandomEdit(String before, String after) {
    static final Pattern WORD = Pattern.compile("w[0-9]{9}");
    static final String SECRET = "hush";

    static RandomEdit of(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 9 : 16)) {
            case 0 -> new RandomEdit("\"same\"", "\"same\"");
            case 1 -> quoted(word(random), word(random));
            case 2 -> new RandomEdit("null", text(random).after);
            case 3 -> new RandomEdit("1", Integer.toString(random.nextInt(100_000)));
            case 4 -> new RandomEdit("\"known\"", "timestamp()");
            case 5 -> quoted(SECRET + word(random), SECRET + word(random)).inside("{ held = sensitive(", ") }");
            case 6 ->
                new RandomEdit(word(random), word(random))
                        .inside("\"" + word(random) + " long".repeat(random.nextInt(150)), "\"");
            case 7, 8 -> text(random);
            case 9 -> new RandomEdit(of(random, depth - 1).before, of(random, depth - 1).after);
            case 10 -> object(random, depth).inside("{ document = jsonencode(", ") }");
            case 11, 12 -> joined(random, i -> of(random, depth - 1)).inside("[", "]");
            default -> object(random, depth);
        };
    }

    private static RandomEdit object(Random random, int depth) {
        return joined(random, i -> of(random, depth - 1).inside(word(random).replace('w', 'k') + " = ", ""))
                .inside("{", "}");
    }

    private static RandomEdit joined(Random random, IntFunction<RandomEdit> part) {
        return IntStream.rangeClosed(0, random.nextInt(4))
                .mapToObj(part)
                .reduce((a, b) -> new RandomEdit(a.before + ", " + b.before, a.after + ", " + b.after))
                .orElseThrow();
    }

    private static RandomEdit text(Random random) {
        List<String> old = Stream.generate(() -> "set " + word(random))
                .limit(3 + random.nextInt(220))
                .toList();
        List<String> now = new ArrayList<>(old);
        now.set(random.nextInt(now.size()), "set " + word(random));
        now.remove(random.nextInt(now.size()));
        now.add(random.nextInt(now.size()), "set " + word(random));
        return quoted(String.join("\\n", old), String.join("\\n", now));
    }

    private static String word(Random random) {
        return "w" + random.nextInt(100_000_000, 1_000_000_000);
    }

    private static RandomEdit quoted(String before, String after) {
        return new RandomEdit(before, after).inside("\"", "\"");
    }

    private RandomEdit inside(String start, String end) {
        return new RandomEdit(start + before + end, start + after + end);
    }
}
