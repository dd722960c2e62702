package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.Remark;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the list of {@link Forge#remarks}. */
public final class RemarkList {
    private RemarkList() {}

    /** @param self the id of our own account */
    public static List<Remark> of(List<Forge.UserComment> comments, List<Remark> inReviews, long self) {
        Stream<Remark> plain =
                comments.stream().map(it -> text(it.author(), Remark.Kind.COMMENT, it.text(), it.created()));
        return Stream.concat(inReviews.stream(), plain)
                .filter(remark -> remark.author() > 0
                        && remark.author() != self
                        && !remark.text().isBlank())
                .sorted(Comparator.comparing(Remark::time))
                .toList();
    }

    public static Remark text(long author, Remark.Kind kind, String text, Instant time) {
        return new Remark(author, kind, Optional.empty(), Optional.empty(), text, time);
    }

    /** @param lines the first positive number is the line */
    public static Remark onLine(long author, String path, List<JsonNode> lines, String text, Instant time) {
        Optional<Integer> line =
                lines.stream().map(JsonNode::asInt).filter(number -> number > 0).findFirst();
        return new Remark(author, Remark.Kind.COMMENT, Optional.of(path), line, text, time);
    }
}
