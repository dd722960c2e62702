package dev.holdpoint.core.text;

import java.util.List;

/** Keeps a list of names short enough for one sentence. */
public final class NameList {
    /** Texts name up to this many stacks one by one. */
    public static final int FEW = 8;

    private static final int EXAMPLES = 3;

    private NameList() {}

    /** All of a few names; otherwise the first ones and the number of the others. */
    public static String of(List<String> names) {
        return names.size() <= FEW
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, EXAMPLES)) + " and " + (names.size() - EXAMPLES) + " more";
    }
}
