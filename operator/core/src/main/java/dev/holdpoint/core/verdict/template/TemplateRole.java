package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The part that a changed resource has in a CloudFormation deployment. */
public sealed interface TemplateRole {
    TemplateRole NONE = new None();

    /** An ordinary resource. */
    record None() implements TemplateRole {}

    /**
     * A stack or a stack set.
     *
     * @param planned the engine's action, with the whole template
     * @param deployed the resources of the deployed template, by address
     * @param hasUnlisted whether it may have deployed further resources, as a macro or a nested stack does
     * @param expanded whether both templates could be read
     * @param changes how many actions are predicted
     * @param unpredictable why the update may delete data that no action shows; completes "the plan would"
     * @param cautions sentences on inputs that CloudFormation reads during the update
     */
    record Stack(
            PlannedAction planned,
            Map<String, TypeFacts> deployed,
            boolean hasUnlisted,
            boolean expanded,
            int changes,
            Optional<String> unpredictable,
            List<String> cautions)
            implements TemplateRole {
        /** Whether the template's text or URL is new. */
        public boolean hasNewTemplate() {
            return !planned.after().isEmpty()
                    && (planned.effect().isReplace()
                            || Stream.of(TemplateSources.BODY, TemplateSources.URL)
                                    .anyMatch(name -> !planned.before()
                                            .bare()
                                            .at(name)
                                            .equals(planned.after().bare().at(name))));
        }
    }

    /**
     * A resource in a template.
     *
     * @param stack the action on its stack
     * @param type CloudFormation's name of the type
     * @param path the CDK construct path; empty if there is none
     * @param unchecked the new or changed properties whose risks no rule knows
     * @param routine whether the type has routine edits, and this is one
     */
    record Member(PlannedAction stack, String type, String path, List<String> unchecked, boolean routine)
            implements TemplateRole {
        /** Whether it deploys a further template. */
        public boolean isNested() {
            return TemplateResource.NESTED.matcher(type).matches();
        }
    }

    /**
     * The S3 object through which a stack gets its template.
     *
     * @param planned the engine's action, with the whole template
     */
    record Upload(PlannedAction planned) implements TemplateRole {}
}
