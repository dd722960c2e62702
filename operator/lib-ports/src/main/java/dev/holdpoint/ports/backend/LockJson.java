package dev.holdpoint.ports.backend;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.LockKind;

/** The JSON in which engines store a lock. */
public final class LockJson {
    private static final JsonMapper JSON = new JsonMapper();

    private LockJson() {}

    /** Any other text is a lock too, because it stops engines all the same. */
    public static BackendLock parse(LockKind kind, String json, String revision) {
        try {
            JsonNode lock = JSON.readTree(json);
            return new BackendLock(
                    kind,
                    lock.path("ID").asText(),
                    lock.path("Who").asText(),
                    lock.path("Created").asText(),
                    revision);
        } catch (JsonProcessingException e) {
            return new BackendLock(kind, "", "", "", revision);
        }
    }
}
