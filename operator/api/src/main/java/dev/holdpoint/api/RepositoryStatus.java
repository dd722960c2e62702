package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Whether a repository's settings are in force, and what the roles found on its forge. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RepositoryStatus extends SettingsStatus {
    @Size(max = 3)
    @JsonPropertyDescription(
            "The latest check of each forge account and of the branch protection. Shown by holdpoint doctor.")
    public List<ForgeAuditStatus> forgeAudits;
}
