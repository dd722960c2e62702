package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** A lien on things of a stack: whatever one of addresses, types and holds names. A signed document. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.addresses) || has(self.types) || has(self.holds)",
        message = "holdpoint/S1: a guard must say which resources it covers; set addresses, types" + " or holds")
public final class GuardSpec {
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
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @ValidationRule(
            value = "self == oldSelf",
            message = "holdpoint/S1: a guard's stack cannot be changed; create another guard for the" + " other stack")
    @JsonPropertyDescription("Name of the guarded stack. Immutable.")
    public String stack;

    @Size(min = 1, max = 256)
    @JsonPropertyDescription(
            "Guarded addresses, exact or with *. An address without instance keys covers all its instances.")
    public List<@Size(max = 512) String> addresses;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Guarded resource types, exact or with *, as in aws_db_*.")
    public List<@Size(max = 128) String> types;

    @Size(min = 1, max = 9)
    @JsonPropertyDescription("Guards resources by what the catalog says they contain. Data also covers unknown types.")
    public List<HoldsKind> holds;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Temporary exemptions, for changes that are opened after this version came into force.")
    public List<GuardLift> lifts;

    @Size(max = 1024)
    @JsonPropertyDescription("Why these resources are guarded.")
    public String reason;
}
