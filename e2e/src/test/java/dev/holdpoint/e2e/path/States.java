package dev.holdpoint.e2e.path;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;

/** The stack's state as the engine wrote it. */
final class States {
    private States() {}

    /** The current state as the engine wrote it. */
    static String text(TestInstallation place) {
        return new String(
                new KubeStateStore(place.admin(), Clock.systemUTC(), place.cipher()).bytes(place.state().current),
                StandardCharsets.UTF_8);
    }

    /** How many instances of the thing that a change of this name makes stand in the state. */
    static int instances(TestInstallation place, String change) {
        String address = change.replace('-', '_');
        try {
            for (JsonNode resource : new ObjectMapper().readTree(text(place)).path("resources")) {
                if (resource.path("name").asText().equals(address)) {
                    return resource.path("instances").size();
                }
            }
            return 0;
        } catch (JsonProcessingException e) {
            throw new AssertionError("the state is no JSON", e);
        }
    }
}
