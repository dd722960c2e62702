package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One stack of a recovery. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RecoveredStack {

    /** The holder of a stack's lock while a recovery stores its state. */
    public static final String LOCK_HOLDER = "recovery";

    /** The names of the Secrets that a recovery stores begin with this. */
    public static final String SECRET_PREFIX = "recovered-";

    @Required
    @Size(max = 63)
    @JsonPropertyDescription("Name of the stack.")
    public String name;

    @Required
    @Min(0)
    @JsonPropertyDescription("The last order of the stack that an apply pod started; 0 if none.")
    public Long order;

    @JsonPropertyDescription("The state to recover; absent if the stack has none.")
    public State state;

    @Size(max = 1024)
    @JsonPropertyDescription(
            "Why the ledger cannot confirm that this is the stack's last state. The signers accept that.")
    public String accepted;

    @JsonPropertyDescription("True if the stack is left out. Nothing is planned or applied for it.")
    public Boolean skipped;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("With a gap: the commit last applied; absent if there is none, or it is unknown.")
    public String appliedCommit;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("With a gap: the commit that merged it into the base branch.")
    public String mergeCommit;

    /** Identifies a state. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class State {

        @Required
        @Size(max = 64)
        @JsonPropertyDescription("Lineage of the state.")
        public String lineage;

        @Required
        @Min(0)
        @JsonPropertyDescription("Serial of the state.")
        public Long serial;

        @Required
        @Pattern("^[0-9a-f]{64}$")
        @Size(max = 64)
        @JsonPropertyDescription("SHA-256 of the state.")
        public String digest;

        /** Whether the other one, which may be null, identifies the same state. */
        public boolean matches(State other) {
            return other != null
                    && digest.equals(other.digest)
                    && serial.equals(other.serial)
                    && lineage.equals(other.lineage);
        }
    }
}
