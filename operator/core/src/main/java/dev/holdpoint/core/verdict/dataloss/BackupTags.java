package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds lost tags that select a resource for backups. Backup plans match on a tag alone, so a resource that loses it is
 * skipped from the next run on. The backup plan is often in another account, so the tag is recognized by its name.
 */
public final class BackupTags {
    private static final Pattern TELLS = Pattern.compile("backup|snapshot", Pattern.CASE_INSENSITIVE);

    /** With these a thing was found by no backup before either. */
    private static final Set<String> NONE = Set.of("", "false", "no", "none", "never", "off", "disabled", "0");

    /** Those first in which providers add the tags that a whole configuration sets. */
    private static final List<String> PLACES = List.of("tags_all", "effective_labels", "tags", "labels", "user_labels");

    private BackupTags() {}

    /** Where such a tag goes or changes, for people; empty where all stay. */
    public static Optional<String> lost(ClassifiedChange one) {
        Holds holds = one.facts().holds();
        if (one.action().after().isEmpty() || (holds != Holds.DATA && holds != Holds.COMPUTE)) {
            return Optional.empty();
        }
        Value before = one.action().before().bare();
        Value after = one.action().after().bare();
        return PLACES.stream()
                .filter(place -> before.at(place).getFirst() instanceof Value.Fields)
                .min(Comparator.comparing(place -> after.at(place).getFirst() instanceof Value.Unknown))
                .flatMap(place -> lost(place, before, after));
    }

    private static Optional<String> lost(String place, Value before, Value after) {
        Map<String, Value> old = before.at(place).getFirst() instanceof Value.Fields(var all) ? all : Map.of();
        Map<String, Value> now = after.at(place).getFirst() instanceof Value.Fields(var all) ? all : Map.of();
        return old.entrySet().stream()
                .filter(tag -> TELLS.matcher(tag.getKey()).find()
                        && !NONE.contains(tag.getValue().plain().orElse("").toLowerCase(Locale.ROOT))
                        && !tag.getValue().equals(now.get(tag.getKey())))
                .findFirst()
                .map(tag -> place + "." + tag.getKey());
    }
}
