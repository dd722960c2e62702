package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The {@code content-removed} findings for DynamoDB indexes that the provider deletes and builds again during an update. */
final class RebuiltIndexes {
    private static final List<String> FIXED =
            List.of("hash_key", "range_key", "key_schema", "projection_type", "non_key_attributes");

    private RebuiltIndexes() {}

    static Stream<Finding> in(ClassifiedChange one) {
        Map<String, Value> after = indexes(one.action().after());
        return indexes(one.action().before()).entrySet().stream()
                .filter(old -> after.containsKey(old.getKey()))
                .flatMap(old -> FIXED.stream()
                        .filter(name -> differs(
                                old.getValue().at(name).getFirst(),
                                after.get(old.getKey()).at(name).getFirst(),
                                name))
                        .limit(1)
                        .map(name -> ContentRemoved.RULE
                                .ask(Tier.HIGH)
                                .at(one.action())
                                .saw("the index " + FindingPhrases.quoted(old.getKey())
                                        + " is deleted and built again, because its `" + name + "` changes.")
                                .approvers(
                                        "Ask what queries this index: those queries fail until it is rebuilt.",
                                        "Prefer adding an index under a new name, and removing the old one later.")));
    }

    /** The provider fills in whichever of the two ways to write the keys is not used. */
    private static boolean differs(Value old, Value now, String name) {
        boolean filled = (name.equals("key_schema") || name.equals("hash_key"))
                && (old.isEmpty() || now.isEmpty() || now instanceof Value.Unknown);
        return !filled && !old.equals(now);
    }

    private static Map<String, Value> indexes(Value table) {
        Map<String, Value> byName = new TreeMap<>();
        if (Canonical.of(table.at("global_secondary_index").getFirst()) instanceof Value.Many(var items)) {
            items.forEach(index -> index.at("name").getFirst().plain().ifPresent(name -> byName.put(name, index)));
        }
        return byName;
    }
}
