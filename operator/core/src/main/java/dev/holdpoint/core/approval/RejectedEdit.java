package dev.holdpoint.core.approval;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The edit of a rejected round, for its ledger entry. The round's commits are deleted when its change ends.
 *
 * @param stacks those that were planned together with the rejected one
 */
public record RejectedEdit(List<String> stacks, List<FileEditDigest> files) {
    public static final RejectedEdit NONE = new RejectedEdit(List.of(), List.of());

    private static final Pattern STACK = Pattern.compile("stack (\\S+)");
    private static final Pattern FILE = Pattern.compile("file \\+([a-z2-7,]*) -([a-z2-7,]*) (.+)", Pattern.DOTALL);

    /** Leaves out a file whose name does not fit into one line. */
    public RejectedEdit {
        stacks = List.copyOf(stacks);
        files = files.stream()
                .filter(file -> file.path().chars().noneMatch(Character::isISOControl))
                .toList();
    }

    /** One line for each stack and each file. */
    public byte[] render() {
        return Stream.concat(
                        stacks.stream().map(stack -> "stack " + stack + "\n"),
                        files.stream()
                                .map(file -> "file +" + String.join(",", file.added()) + " -"
                                        + String.join(",", file.removed()) + " " + file.path() + "\n"))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if {@link #render} would not write these bytes */
    public static RejectedEdit parse(byte[] bytes) {
        List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
        RejectedEdit read = new RejectedEdit(
                matching(lines, STACK).map(it -> it.group(1)).toList(),
                matching(lines, FILE)
                        .map(it -> new FileEditDigest(it.group(3), digests(it.group(1)), digests(it.group(2))))
                        .toList());
        if (!Arrays.equals(read.render(), bytes)) {
            throw new IllegalArgumentException("its description of the rejected edit is malformed");
        }
        return read;
    }

    private static Stream<Matcher> matching(List<String> lines, Pattern pattern) {
        return lines.stream().map(pattern::matcher).filter(Matcher::matches);
    }

    private static List<String> digests(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }
}
