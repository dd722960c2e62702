package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** The redacted list of a stack's resources. */
@JsonClassDescription(
        "The resources of the stack of the same name, redacted, for agents. Written by Holdpoint, which bases no decision on it.")
@Group(Holdpoint.GROUP)
@Version(Holdpoint.VERSION)
@Plural("stackinventories")
@AdditionalPrinterColumn(name = "Resources", jsonPath = ".spec.total", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Serial", jsonPath = ".spec.serial", type = AdditionalPrinterColumn.Type.INTEGER)
public class StackInventory extends CustomResource<InventorySpec, Void> {
    private static final long serialVersionUID = 1L;
}
