package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The diff versions of a merge request, which tell what its head was at any time. GitLab adds one for each push. */
record GitLabVersions(List<Version> oldestFirst) {
    /** @param head empty for a version without a commit */
    record Version(String head, Instant created) {}

    static GitLabVersions of(List<JsonNode> versions) {
        return new GitLabVersions(versions.stream()
                .sorted(Comparator.comparingLong(json -> JsonFields.number(json, "/id")))
                .map(json -> new Version(json.path("head_commit_sha").asText(""), GitLabJson.created(json)))
                .toList());
    }

    /** Empty before the first version. */
    String headAt(Instant time) {
        return oldestFirst.reversed().stream()
                .filter(version -> !version.created().isAfter(time))
                .map(Version::head)
                .findFirst()
                .orElse("");
    }

    /** The commit that was the head during all of this time, both ends included. Empty if there was none, or more than one. */
    String headBetween(Instant from, Instant to) {
        Set<String> heads = new HashSet<>();
        for (Version version : oldestFirst) {
            if (version.created().isBefore(from)) {
                heads.clear();
            }
            if (!version.created().isAfter(to)) {
                heads.add(version.head());
            }
        }
        return heads.size() == 1 ? heads.iterator().next() : "";
    }
}
