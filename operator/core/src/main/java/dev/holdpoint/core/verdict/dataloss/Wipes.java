package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.UpdateEffects.Wipe;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.LiftScope;
import java.util.List;
import java.util.stream.Stream;

/** Finds the other resources whose data an action replaces or deletes, such as the target of a restore job. */
public final class Wipes {
    private Wipes() {}

    /** @param harm completes "the plan would" */
    public record Victim(ClassifiedChange resource, String harm) {}

    /** Those that are in this stack, and may store data. */
    public static List<Victim> inStack(CheckInput seen, ClassifiedChange one) {
        return of(seen, one).stream()
                .flatMap(aimed -> ExistingResources.of(seen)
                        .named(aimed.target())
                        .filter(other -> other.facts().mayStoreData() && !other.lost())
                        .map(other -> new Victim(other, aimed.harms().getFirst().words())))
                .toList();
    }

    /** In any stack. */
    static List<Harms.Aimed> of(CheckInput seen, ClassifiedChange one) {
        Effect effect = one.action().effect();
        if (effect != Effect.CREATE && effect != Effect.UPDATE && !effect.isReplace()) {
            return List.of();
        }
        return Stream.concat(
                        one.facts().traits().effects().wipes().stream().flatMap(wipe -> aim(seen, one, wipe)),
                        CompleteDeployment.of(seen, one))
                .toList();
    }

    /** Whether the catalog knows how this type wipes another resource, and these values do not. Another release may lack the block that tells. */
    static boolean isRuledOut(CheckInput seen, ClassifiedChange one) {
        List<Wipe> wipes = one.facts().traits().effects().wipes();
        Value after = seen.chosen(one);
        return !wipes.isEmpty()
                && wipes.stream()
                        .allMatch(wipe -> targets(wipe, after).isEmpty()
                                && !after.at(wipe.target().split("\\.", 2)[0])
                                        .getFirst()
                                        .isEmpty());
    }

    private static Stream<Harms.Aimed> aim(CheckInput seen, ClassifiedChange one, Wipe wipe) {
        Value after = seen.chosen(one);
        List<Value> earlier = one.action().effect() == Effect.UPDATE
                ? targets(wipe, one.action().before().bare())
                : List.of();
        Harm harm = new Harm(LiftScope.Kind.DELETE_DATA, wipe.target(), "", wipe.harm(), Harm.Backup.REQUIRED)
                .through(one.action().type());
        return targets(wipe, after).stream()
                .filter(name -> !earlier.contains(name))
                .filter(name -> !(name instanceof Value.Unknown && NewTargets.isNew(seen, one, wipe.target())))
                .map(name -> new Harms.Aimed(
                        CloudTarget.wiped(seen, one, wipe.target(), name),
                        List.of(isCertain(wipe, after, name) ? harm : harm.possibly())));
    }

    /** Whether the plan shows the conditions, the target's name, and for a short name the ids beside it, such as its project's. */
    private static boolean isCertain(Wipe wipe, Value resource, Value name) {
        int dot = wipe.target().lastIndexOf('.');
        Stream<Value> place =
                dot < 0 || name.plain().filter(it -> it.contains("/")).isPresent()
                        ? Stream.empty()
                        : resource.at(wipe.target().substring(0, dot)).stream().flatMap(Wipes::ids);
        Stream<Value> conditions = wipe.when().keySet().stream().flatMap(path -> resource.at(path).stream());
        return Stream.of(Stream.of(name), conditions, place)
                .flatMap(it -> it)
                .noneMatch(Value.Unknown.class::isInstance);
    }

    private static Stream<Value> ids(Value block) {
        if (block instanceof Value.Many(var items)) {
            return items.stream().flatMap(Wipes::ids);
        }
        return block instanceof Value.Fields(var fields)
                ? fields.keySet().stream().filter(key -> key.endsWith("_id")).map(fields::get)
                : Stream.empty();
    }

    private static List<Value> targets(Wipe wipe, Value resource) {
        boolean applies = wipe.when().entrySet().stream()
                .allMatch(it -> Exposed.words(resource.at(it.getKey())).stream()
                        .anyMatch(word -> Exposed.warns(it.getValue(), word)));
        return resource.at(wipe.target()).stream()
                .flatMap(value -> value instanceof Value.Many(var items) ? items.stream() : Stream.of(value))
                .filter(name -> applies && !name.isEmpty())
                .toList();
    }
}
