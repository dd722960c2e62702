package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Bounds of one run. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RunLimits {
    /** The default of {@link #planSeconds}. */
    public static final int PLAN_SECONDS = 1800;

    /** The default of {@link #applySeconds}. */
    public static final int APPLY_SECONDS = 7200;

    @Min(10)
    @Max(7200)
    @JsonPropertyDescription("Seconds after which a plan or render is stopped. Default: 1800.")
    public Integer planSeconds;

    @Min(10)
    @Max(86400)
    @JsonPropertyDescription(
            "Seconds after which the status asks an administrator to look. Only a person stops an apply."
                    + " Default: 7200.")
    public Integer applySeconds;

    @Min(20)
    @Max(7200)
    @JsonPropertyDescription(
            "Seconds that an apply pod may take to start before the change fails, apart from any wait for room in the cluster. Default: 600.")
    public Integer startSeconds;

    @Min(40)
    @Max(43200)
    @JsonPropertyDescription(
            "Seconds that a cloud credential may outlive its apply pod. The lock of a dead pod is kept this"
                    + " long. Default: 3600.")
    public Integer credentialSeconds;

    @Min(256)
    @Max(65536)
    @JsonPropertyDescription("Memory limit of the engine and its providers, in MiB. Default: 3072.")
    public Integer engineMemoryMiB;
}
