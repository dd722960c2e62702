package dev.holdpoint.cli.state;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.review.engine.StateJson;
import dev.holdpoint.review.text.Sentences;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The names in a state, for {@code state show} and {@code state diff}. Values are only compared: a state does not mark
 * every attribute that its provider considers sensitive.
 *
 * @param resources managed resources and deposed objects, by address
 * @param outputs by name, to compare
 */
record StateContents(
        String lineage, long serial, SortedMap<String, StateResource> resources, SortedMap<String, ?> outputs) {

    static StateContents of(byte[] state) {
        return switch (StateJson.read(state)) {
            case StateReading.Sound(var sound) ->
                new StateContents(
                        sound.lineage(),
                        sound.serial(),
                        new TreeMap<>(sound.held()),
                        Outputs.of(state).byName());
            case StateReading.Unreadable(var place, var reason) ->
                throw UserError.badInput("the stored state is not valid at " + Sentences.visible(place) + ": " + reason
                        + "; `holdpoint state pull` prints it as it is");
        };
    }

    /** The keys, sorted, that only one of the maps has or whose values differ. */
    static List<String> differing(Map<String, ?> one, Map<String, ?> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .sorted()
                .toList();
    }
}
