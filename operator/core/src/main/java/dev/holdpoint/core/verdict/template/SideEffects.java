package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes the effects of a template's edit that the diff of its properties does not show. */
final class SideEffects {
    private SideEffects() {}

    /** One sentence for each. */
    static List<String> ofUpdate(TemplateResource old, ResourceEdit edit, String address) {
        List<String> found = new ArrayList<>();
        if (old.type().equals("AWS::SecretsManager::Secret")
                && !Collections.disjoint(edit.changed(), Set.of("GenerateSecretString", "SecretString"))) {
            found.add("The update gives " + address
                    + " a new value. Clients and databases that use the old one no longer match it.");
        }
        edit.causes()
                .forEach(path -> StackParameters.withheldIn(Nodes.part(old.properties(), path))
                        .forEach(name -> found.add("CloudFormation does not return the `NoEcho` parameter "
                                + FindingPhrases.quoted(name) + ", so every update may replace " + address
                                + ". Use a dynamic reference to Secrets Manager instead.")));
        return found;
    }

    /** Completes "the plan would", if the new resource is CDK's deployment into a bucket that exists already. */
    static Optional<String> pruning(
            TemplateResource created,
            String address,
            Map<String, TemplateResource> before,
            Map<String, TemplateResource> after) {
        String bucket = Nodes.text(Nodes.get(created.properties(), "DestinationBucketName"), "Ref");
        return created.type().equals("Custom::CDKBucketDeployment")
                        && !Nodes.same(Nodes.get(created.properties(), "Prune"), Nodes.FALSE)
                        && (before.containsKey(bucket) || !after.containsKey(bucket))
                ? Optional.of(
                        "add " + address + ", which deletes the objects of an existing bucket that its source lacks")
                : Optional.empty();
    }
}
