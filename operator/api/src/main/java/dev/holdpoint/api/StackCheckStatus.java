package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The result of {@code holdpoint doctor --stack}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StackCheckStatus {
    /** An annotation of the stack. Each new value starts a check. */
    public static final String REQUEST = "holdpoint.dev/check-requested";

    public static final int MAX_REQUEST = 64;
    public static final int MAX_RESULTS = 64;

    @Required
    @Size(max = MAX_REQUEST)
    @JsonPropertyDescription("The value of the annotation " + REQUEST + " that this answers.")
    public String request;

    @Required
    @Size(max = 40)
    @JsonPropertyDescription("When the check ended, in RFC 3339.")
    public String checkedAt;

    @Required
    @Size(max = MAX_RESULTS)
    @JsonPropertyDescription("One entry for each test.")
    public List<CheckResult> results;

    @JsonPropertyDescription("The version of the stack that was checked.")
    public Long version;

    @Size(max = 2048)
    @JsonPropertyDescription("The state object of spec.backend at the time of the check, as s3://BUCKET/KEY.")
    public String stateObject;
}
