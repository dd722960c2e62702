package dev.holdpoint.e2e.forge;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An author's edit of one resource in {@link BusyDayTest}. A new resource is appended to its file.
 *
 * @param before the resource's input as the author found it; empty if there was no such resource
 * @param after empty to remove the resource
 */
record DayEdit(String file, String resource, Optional<String> before, Optional<String> after) {

    private Matcher block(String text) {
        return Pattern.compile("\nresource \"terraform_data\" \"" + resource + "\" \\{\n  input = (.*)\n}\n")
                .matcher(text);
    }

    /** The resource's input in this text of the file. */
    Optional<String> valueIn(String text) {
        return block(text).results().findFirst().map(it -> it.group(1));
    }

    /** The file's text with this edit. The empty text stands for a missing file. */
    String applyTo(String text) {
        String block = after.map(
                        it -> "\nresource \"terraform_data\" \"" + resource + "\" {\n  input = " + it + "\n}\n")
                .orElse("");
        return valueIn(text).isPresent() ? block(text).replaceFirst(block) : text + block;
    }

    /** The same edit by an author who finds this text. */
    DayEdit startingFrom(String text) {
        return new DayEdit(file, resource, valueIn(text), after);
    }

    DayEdit reverted() {
        return new DayEdit(file, resource, /* before= */ after, /* after= */ before);
    }

    /** The same effect with another text. */
    DayEdit commented() {
        return new DayEdit(file, resource, before, after.map(it -> it + " # again"));
    }

    /** The resource's address in the state of a stack that uses the file. */
    String address() {
        return (file.equals(OnSeveralStacks.MODULE) ? "module.tags." : "") + "terraform_data." + resource;
    }

    /** The value that the edit gives the resource, without quotes and comment. */
    Optional<String> input() {
        return after.map(it -> it.split("\"", -1)[1]);
    }

    boolean isAppended() {
        return before.isEmpty() && file.endsWith("/main.tf");
    }

    boolean isUsedBy(String stack) {
        return file.startsWith(stack + "/") || file.equals(OnSeveralStacks.MODULE);
    }

    @Override
    public String toString() {
        return (after.isEmpty() ? "-" : before.isEmpty() ? "+" : "~") + resource + " in " + file;
    }
}
