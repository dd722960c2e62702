package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The statuses that {@link GitLabStatuses} followed before a restart. Only their places are saved, never their states. A merge
 * request that gets a new pipeline is reported as changed, so that its status is decided and set again. Not thread-safe.
 */
final class GitLabEarlierStatuses {
    private static final Pattern WORD = Pattern.compile("[0-9]{1,18}:[0-9a-f]{0,8}:[0-9]{1,18}");

    /** By merge request. */
    private final Map<Long, Place> places = new TreeMap<>();

    /**
     * @param commit its first digits; a false match only costs a read
     * @param pipeline the newest one that was handled
     */
    record Place(String commit, long pipeline) {
        /** The status must be set again in any case. */
        static final Place LOST = new Place("", 0);

        static Place of(String commit, long pipeline) {
            return new Place(commit.substring(0, 8), pipeline);
        }
    }

    /** Whether a pipeline belongs to a merge request or to its head. */
    static boolean concerns(JsonNode pipeline, long mergeRequest, String commit) {
        return text(pipeline, "/sha").startsWith(commit)
                || pipeline.path("ref").asText().startsWith("refs/merge-requests/" + mergeRequest + "/");
    }

    /** Returns false, and changes nothing, unless the words come from {@link #saveWith}. */
    boolean restore(List<String> words) {
        if (!words.stream().allMatch(WORD.asMatchPredicate())) {
            return false;
        }
        for (String word : words) {
            String[] parts = word.split(":", -1);
            places.put(Long.valueOf(parts[0]), new Place(parts[1], Long.parseLong(parts[2])));
        }
        return true;
    }

    /** @param current the places of the statuses that this process follows */
    Stream<String> saveWith(Map<Long, Place> current) {
        Map<Long, Place> all = new TreeMap<>(places);
        all.putAll(current);
        return all.entrySet().stream()
                .map(it -> it.getKey() + ":" + it.getValue().commit() + ":"
                        + it.getValue().pipeline());
    }

    boolean isEmpty() {
        return places.isEmpty();
    }

    void forget(long mergeRequest) {
        places.remove(mergeRequest);
    }

    /** @param all whether no new pipeline is missing from the list */
    void see(List<JsonNode> pipelines, boolean all) {
        places.replaceAll((mergeRequest, place) -> !all
                        || pipelines.stream()
                                .anyMatch(it -> number(it, "/id") > place.pipeline()
                                        && concerns(it, mergeRequest, place.commit()))
                ? Place.LOST
                : place);
    }

    /** Adds the merge requests whose status is lost. All that are returned will be read, and so need no place here any more. */
    Set<Long> addLost(Set<Long> changed) {
        Set<Long> all = places.keySet().stream()
                .filter(mergeRequest -> places.get(mergeRequest).equals(Place.LOST))
                .collect(Collectors.toCollection(HashSet::new));
        all.addAll(changed);
        places.keySet().removeAll(all);
        return all;
    }
}
