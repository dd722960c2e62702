package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Flags effects that the requester did not declare: a plan that does more than the agent expected is not what it meant.
 */
final class UndeclaredEffect implements Check {
    static final Rule RULE = new Rule(
            "undeclared-effect",
            Rule.Group.ATTENTION,
            "the plan has effects or counts beyond the change's declared intent; without a declaration, any"
                    + " delete, replace or forget",
            "refuse",
            "The plan does more than its author expected, so the author misunderstood something.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.intent().map(intent -> compare(seen, intent)).orElse(List.of());
    }

    private static List<Finding> compare(CheckInput seen, Intent intent) {
        Map<String, Integer> left = new TreeMap<>();
        intent.allowances()
                .forEach(one -> left.merge(key(one.kind(), one.type()), Math.max(0, one.atMost()), Math::addExact));
        Map<Intent.Kind, Set<String>> outside = new EnumMap<>(Intent.Kind.class);
        Map<Intent.Kind, Integer> all = new EnumMap<>(Intent.Kind.class);
        for (ClassifiedChange one : seen.classified()) {
            for (Intent.Kind kind : kinds(one)) {
                all.merge(kind, 1, Integer::sum);
                if (!covered(seen, one, kind, intent, left)) {
                    outside.computeIfAbsent(kind, k -> new TreeSet<>())
                            .add(one.action().address());
                }
            }
        }
        List<Finding> found = new ArrayList<>();
        outside.forEach((kind, addresses) -> found.add(finding(seen, kind, addresses, intent, all)));
        return found;
    }

    /** @param all the plan's effects; a declaration that leaves one out is refused again */
    private static Finding finding(
            CheckInput seen, Intent.Kind kind, Set<String> addresses, Intent intent, Map<Intent.Kind, Integer> all) {
        StringJoiner effects = new StringJoiner(", ");
        StringJoiner flags = new StringJoiner(" ");
        StringJoiner comment = new StringJoiner(" ").add("/holdpoint plan");
        all.forEach((each, count) -> {
            String name = each.name().toLowerCase(Locale.ROOT);
            effects.add("{effect: " + each.name().charAt(0) + name.substring(1) + ", atMost: " + count + "}");
            flags.add("--expect " + name + "=" + count);
            if (each == Intent.Kind.DELETE || each == Intent.Kind.REPLACE || each == Intent.Kind.FORGET) {
                comment.add("-expect=" + name + ":" + count);
            }
        });
        String word = kind.name().toLowerCase(Locale.ROOT);
        FindingDraft refusal = RULE.refuse(Tier.HIGH)
                .at(addresses.size() == 1 ? addresses.iterator().next() : "")
                .saw("the plan would " + word + " " + FindingPhrases.count(addresses.size(), "resource", "resources")
                        + (intent.allowances().isEmpty()
                                ? ", and nothing was declared: "
                                : " beyond what was declared: ")
                        + FindingPhrases.list(addresses) + ".");
        // A declaration covers all of the plan's effects, so it would cover those on the emergency's resources.
        if (!EmergencyUndone.undone(seen).isEmpty()) {
            return refusal.because(EmergencyUndone.RULE.why()).requester(EmergencyUndone.DO_NOT_DECLARE);
        }
        return refusal.requester(
                "Find out why the plan does this. If it is not intended, correct the files.",
                seen.background().requested() == Requested.PULL_REQUEST
                        ? "If it is intended, comment `" + comment + "`."
                        : "If it is intended, propose the change again with `" + flags
                                + "`, or with this in `intent.effects`: `" + effects + "`.");
    }

    private static boolean covered(
            CheckInput seen, ClassifiedChange one, Intent.Kind kind, Intent intent, Map<String, Integer> left) {
        // The template's resources are declared instead.
        if (kind == Intent.Kind.UPDATE
                && seen.terms().maintenance()
                && (one.role() instanceof TemplateRole.Upload
                        || one.stack().filter(stack -> stack.changes() > 0).isPresent())) {
            return true;
        }
        // The replacement of a versioned type counts as an update.
        if (intent.requests(one.action()) && (kind == Intent.Kind.REPLACE || kind == Intent.Kind.UPDATE)) {
            return true;
        }
        // An apply that failed or was stopped left it half created, whatever this change edits.
        if (one.action().isTainted() && (kind == Intent.Kind.REPLACE || kind == Intent.Kind.UPDATE)) {
            return true;
        }
        if (intent.allowances().isEmpty()) {
            return switch (kind) {
                case CREATE, UPDATE, IMPORT, MOVE -> true;
                case REPLACE, DELETE, FORGET -> intent.decommission();
            };
        }
        boolean taken = take(left, key(kind, one.action().type())) || take(left, key(kind, ""));
        return taken
                || (one.renewed()
                        && (take(left, key(Intent.Kind.REPLACE, one.action().type()))
                                || take(left, key(Intent.Kind.REPLACE, ""))));
    }

    private static boolean take(Map<String, Integer> left, String key) {
        Integer rest = left.get(key);
        if (rest == null || rest == 0) {
            return false;
        }
        left.put(key, rest - 1);
        return true;
    }

    private static String key(Intent.Kind kind, String type) {
        return kind + " " + type;
    }

    private static List<Intent.Kind> kinds(ClassifiedChange one) {
        List<Intent.Kind> kinds = new ArrayList<>();
        switch (one.judgedAs()) {
            case CREATE -> kinds.add(Intent.Kind.CREATE);
            case UPDATE -> kinds.add(Intent.Kind.UPDATE);
            case REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST -> kinds.add(Intent.Kind.REPLACE);
            case DELETE, DEPOSED_DELETE -> kinds.add(Intent.Kind.DELETE);
            case FORGET -> kinds.add(Intent.Kind.FORGET);
            case IMPORT, MOVE, READ, OPEN, NOOP, RUN, UNKNOWN -> {}
        }
        if (one.action().importing()) {
            kinds.add(Intent.Kind.IMPORT);
        }
        if (one.action().moves()) {
            kinds.add(Intent.Kind.MOVE);
        }
        return one.action().effect() == Effect.UNKNOWN ? List.of() : kinds;
    }
}
