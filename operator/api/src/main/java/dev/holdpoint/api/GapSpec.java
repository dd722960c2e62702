package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The ledger entries that a takeover gives up. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class GapSpec {
    @Required
    @Min(1)
    @JsonPropertyDescription("Number of the takeover's ledger entry, above all lost ones.")
    public Long number;

    @Required
    @JsonPropertyDescription("The newest entry that the ledger still has.")
    public LedgerHead surviving;

    @Size(max = 2000)
    @JsonPropertyDescription("The lost entries that stacks remember.")
    public List<LedgerHead> abandoned;

    @Size(max = 5000)
    @JsonPropertyDescription("The versions of settings that the ledger lacks. They are recorded before the takeover.")
    public List<LostSettings> settings;

    /** One version of a settings object. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class LostSettings {
        @Required
        @Size(max = 63)
        @JsonPropertyDescription("Kind of the object.")
        public String kind;

        @Required
        @Size(max = 253)
        @JsonPropertyDescription("Name of the object.")
        public String name;

        @Required
        @Min(1)
        @JsonPropertyDescription("Its spec.version.")
        public Long version;
    }
}
