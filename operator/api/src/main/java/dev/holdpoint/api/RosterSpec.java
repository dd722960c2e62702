package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Who may vote, with which keys and for what. Signed under the previous version. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RosterSpec {
    @Required
    @Min(1)
    @Max(1000000000)
    @JsonPropertyDescription("Version of these settings. Raise it by one with every edit.")
    public Long version;

    @Size(max = 32)
    @JsonPropertyDescription("SSH signatures over these settings. Add one with holdpoint settings sign.")
    public List<@Size(max = 4096) String> signatures;

    @Size(max = 64)
    @JsonPropertyDescription(
            "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it.")
    public String rosterPin;

    @Required
    @JsonPropertyDescription("Standard requires two signatures on settings; Evaluation requires one.")
    public RosterProfile profile;

    @Required
    @Size(min = 1, max = 256)
    @JsonPropertyDescription("The people who may approve.")
    public List<PersonSpec> people;

    @Size(max = 256)
    @JsonPropertyDescription("The agents and their owners.")
    public List<AgentSpec> agents;

    @Required
    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Names of the people who may sign settings.")
    public List<@Size(max = 63) String> settingsSigners;

    @Size(max = 16)
    @JsonPropertyDescription("Overrides the profile's number of signatures for a kind of settings.")
    public List<SettingsQuorum> settingsQuorum;

    @JsonPropertyDescription("Lets the only person on the roster approve alone, including changes that they or their"
            + " agents requested. Requires exactly one person and profile Evaluation.")
    public Boolean solo;
}
