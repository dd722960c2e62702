package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The result of checking one account on a forge. It informs people; no decision depends on it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ForgeAuditStatus {
    /** Set this annotation of a ChangeRepository to a new value to have its accounts checked again. */
    public static final String REQUEST = "holdpoint.dev/audit";

    /** The longest time between two checks. */
    public static final int INTERVAL_MINUTES = 30;

    @Size(max = 16)
    @JsonPropertyDescription("The account: operator, attestor or reader.")
    public String account;

    @Size(max = 32)
    @JsonPropertyDescription("The time of the check, in RFC 3339 format.")
    public String checkedAt;

    @JsonPropertyDescription("The generation that was checked.")
    public Long observedGeneration;

    @Size(max = 32)
    @JsonPropertyDescription("The settings to change; empty when there are none.")
    public List<ForgeProblemStatus> problems;
}
