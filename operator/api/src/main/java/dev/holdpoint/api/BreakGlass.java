package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A time-boxed, single-use exception by two people. */
@JsonClassDescription(
        "An acknowledgement by two people that the admission policies were changed. It expires and can be used once.")
@Group(Holdpoint.GROUP)
@Version(Holdpoint.VERSION)
@Plural("breakglasses")
@ShortNames("bglass")
@AdditionalPrinterColumn(name = "Purpose", jsonPath = ".spec.purpose")
@AdditionalPrinterColumn(name = "Target", jsonPath = ".spec.target")
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@ValidationRule(
        value = "self.spec == oldSelf.spec",
        message = "holdpoint/S1: a BreakGlass cannot be changed; create another one")
public class BreakGlass extends CustomResource<BreakGlassSpec, BreakGlassStatus> {
    private static final long serialVersionUID = 1L;
}
