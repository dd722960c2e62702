package dev.holdpoint.core.approval;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When a person signed a tag, by their own word. It only orders that person's tags: anyone can push an old tag again, so the order
 * of arrival proves nothing.
 *
 * @param number the last part of the tag's signed name; 0 if it has none
 */
public record TagOrder(Instant signed, int number) {
    private static final Pattern TIME = Pattern.compile("> ([0-9]{1,12}) [-+][0-9]{4}$");
    private static final Pattern NUMBER = Pattern.compile("/([0-9]{1,2})$");

    public static TagOrder of(SignedTag found) {
        Optional<TagObject> tag = TagObject.parse(found.raw()).ok();
        return new TagOrder(Instant.ofEpochSecond(find(TIME, tag.map(TagObject::tagger))), (int)
                find(NUMBER, tag.map(TagObject::tag)));
    }

    private static long find(Pattern pattern, Optional<String> text) {
        return text.map(pattern::matcher)
                .filter(Matcher::find)
                .map(it -> Long.parseLong(it.group(1)))
                .orElse(0L);
    }
}
