package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The capabilities that a person must allow before a commit is planned. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PermissionStatus {

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The change commit to allow.")
    public String commit;

    @Size(max = 50)
    @JsonPropertyDescription("The capabilities that are new or altered since the baseline.")
    public List<FindingStatus> capabilities;

    @Size(max = 256)
    @JsonPropertyDescription("The people who may allow it.")
    public List<@Size(max = 63) String> eligible;

    @JsonPropertyDescription("Whether a comment on the pull request can allow it. A signed tag always can.")
    public Boolean byComment;

    @Size(max = 63)
    @JsonPropertyDescription("The person who allowed it; absent until then.")
    public String allowedBy;

    @Size(max = 40)
    @JsonPropertyDescription(
            "When the change began to wait for the permission, in RFC 3339. Absent if it never waited.")
    public String askedAt;

    @Size(max = 40)
    @JsonPropertyDescription("When the operator saw the permission, in RFC 3339; absent until then.")
    public String allowedAt;
}
