package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Whether a settings document is in force. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class SettingsStatus {
    @JsonPropertyDescription("The generation that this status describes.")
    public Long observedGeneration;

    @JsonPropertyDescription("The version that is in force.")
    public Long inForce;

    @Size(max = 2048)
    @JsonPropertyDescription("Whether these settings are in force, or what is missing.")
    public String message;

    @Size(max = 64)
    @JsonPropertyDescription(
            "Why these settings are not ready: NoStateYet, StateLost, LedgerStopped, Unreadable, NotSigned, Blocked or Invalid.")
    public String reason;

    @Size(max = 16)
    @JsonPropertyDescription("Conditions that follow kstatus. Ready means that the settings are in force.")
    public List<Condition> conditions;

    @JsonPropertyDescription("On an InfrastructureStack with spec.drift only: the latest drift check.")
    public DriftStatus drift;

    @JsonPropertyDescription("On an InfrastructureStack only: the latest result of holdpoint doctor --stack.")
    public StackCheckStatus check;

    @Size(max = 8)
    @JsonPropertyDescription("The notifications that were sent about it, so that none is repeated.")
    public List<@Size(max = 64) String> notified;

    @JsonPropertyDescription("On a ChangeRepository only: whether the operator can reach the notification webhook.")
    public NotificationStatus notifications;

    @Size(max = 3)
    @JsonPropertyDescription(
            "On a ChangeRepository only: the latest check of each forge account and of the branch protection. Shown by holdpoint doctor.")
    public List<ForgeAuditStatus> forgeAudits;

    @Size(max = 200)
    @JsonPropertyDescription(
            "On a ChangeRepository only: the settings in settingsPath that are merged and not in force. Written by the attestor.")
    public List<UndeliveredSettings> undelivered;

    @Size(max = 16)
    @JsonPropertyDescription(
            "On a ChangePolicy only: the auto-approval rules that have ended, or will within a week or ten uses.")
    public List<EndingRule> endingRules;
}
