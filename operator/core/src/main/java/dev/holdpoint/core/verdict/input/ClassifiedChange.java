package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.Optional;
import java.util.Set;

/** A planned action together with the catalog's facts about the resource. */
public record ClassifiedChange(PlannedAction action, TypeFacts facts, TemplateRole role) {
    /** Rights, settings and schedules are there for the sake of another thing. */
    private static final Set<Holds> FOR_OTHERS = Set.of(Holds.IDENTITY, Holds.NOTHING, Holds.ACTOR);

    public ClassifiedChange(PlannedAction action, TypeFacts facts) {
        this(action, facts, TemplateRole.NONE);
    }

    /** Present for a CloudFormation stack. */
    public Optional<TemplateRole.Stack> stack() {
        return role instanceof TemplateRole.Stack stack ? Optional.of(stack) : Optional.empty();
    }

    /** Present for a resource in a template. */
    public Optional<TemplateRole.Member> member() {
        return role instanceof TemplateRole.Member member ? Optional.of(member) : Optional.empty();
    }

    /** The action with the template's text, which {@link #action} omits where it was expanded. */
    public PlannedAction whole() {
        return role instanceof TemplateRole.Upload(var planned)
                ? planned
                : stack().map(TemplateRole.Stack::planned).orElse(action);
    }

    /** Replaced, but that is how this type is edited: nothing is lost. */
    public boolean renewed() {
        // Written first and then deleted under the same name, nothing of it is left; a bucket is the same from each
        // region.
        boolean undone =
                action.effect() == Effect.REPLACE_CREATE_FIRST && facts.holds() == Holds.DATA && !hasOtherName();
        return action.effect().isReplace() && facts.newVersion() && !undone;
    }

    /** Under another name than before, so that whatever had the old one is gone; a name that is not known yet is another one. */
    public boolean renamed() {
        return hasOtherName() || isElsewhere();
    }

    private boolean hasOtherName() {
        return facts.identity().stream().anyMatch(this::differs);
    }

    /**
     * Whether it is for another thing from now on, or may be, as a rule of a firewall that goes to another group. What it was to
     * the old one is news to that.
     */
    public boolean isAimedAnew() {
        if (action.before().isEmpty()) {
            return false;
        }
        boolean elsewhere = facts.traits().ingresses().stream()
                .map(Traits.Ingress::of)
                .anyMatch(name -> !name.isEmpty() && differs(name));
        boolean nameless = action.effect().isReplace() && facts.identity().isEmpty() && !facts.newVersion();
        return elsewhere
                || (facts.listedLater() && action.effect().isReplace())
                || (FOR_OTHERS.contains(facts.holds()) && (nameless || renamed()));
    }

    /** What stood before where it stands afterwards, without marks of what is sensitive. */
    public Value stood() {
        return isAimedAnew() ? Value.nothing() : action.before().bare();
    }

    /** In another region or project the same name is another thing's. A provider that begins to say where it is moves nothing. */
    private boolean isElsewhere() {
        return ResourceIndex.WHERE.stream()
                .anyMatch(name -> action.before()
                                .bare()
                                .at(name)
                                .getFirst()
                                .plain()
                                .filter(old -> !old.isEmpty())
                                .isPresent()
                        && action.after().bare().at(name).getFirst().plain().isPresent()
                        && differs(name));
    }

    private boolean differs(String attribute) {
        return !action.before()
                .bare()
                .at(attribute)
                .equals(action.after().bare().at(attribute));
    }

    /** A managed thing, or the hold on it, is gone afterwards. */
    public boolean lost() {
        return action.managed() && action.effect().isLoss() && !renewed();
    }

    /** The effect that it is judged by. */
    public Effect judgedAs() {
        return renewed() ? Effect.UPDATE : action.effect();
    }

    /** What is lost with it, for people: {@code aws_db_instance, holds data}. */
    public String what() {
        return action.type() + (facts.known() ? ", holds " + facts.holds().word() : ", not in the catalog");
    }
}
