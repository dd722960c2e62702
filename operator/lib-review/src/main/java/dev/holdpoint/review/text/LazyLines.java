package dev.holdpoint.review.text;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** Lines that are rendered when they are first read. A page has room for few of a plan's thousands of findings. */
final class LazyLines<T> extends AbstractList<String> {
    private final List<T> items;
    private final Function<T, String> render;
    private final String[] rendered;

    LazyLines(List<T> items, Function<T, String> render) {
        this.items = List.copyOf(items);
        this.render = render;
        this.rendered = new String[items.size()];
    }

    @Override
    public String get(int index) {
        if (rendered[index] == null) {
            rendered[index] = render.apply(items.get(index));
        }
        return rendered[index];
    }

    @Override
    public int size() {
        return rendered.length;
    }
}
