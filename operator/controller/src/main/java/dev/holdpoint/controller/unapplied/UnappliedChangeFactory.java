package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.UnappliedSource;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the InfrastructureChange for a stack's unapplied commits. */
final class UnappliedChangeFactory {
    static final String NAMESPACE = "holdpoint-agents";

    /** Its value is the stack's name. Policy A2 keeps others from setting it. */
    static final String LABEL = "holdpoint.dev/unapplied";

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int STACK_IN_NAME = 40;
    private static final int LISTED = 25;
    private static final int LONGEST_SUBJECT = 100;

    /** The most that the CRD accepts. */
    private static final int ANY_NUMBER = 100_000;

    private UnappliedChangeFactory() {}

    /** The name has a random suffix, so that no agent can take it first. */
    static InfrastructureChange create(String stack, UnappliedCommits unapplied, Optional<String> supersedes) {
        InfrastructureChange change = new InfrastructureChange();
        String prefix =
                stack.substring(0, Math.min(stack.length(), STACK_IN_NAME)).replaceFirst("[.-]+$", "");
        change.getMetadata().setNamespace(NAMESPACE);
        change.getMetadata().setName(prefix + "-unapplied-" + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        change.getMetadata().setLabels(Map.of(LABEL, stack));
        ChangeSpec spec = new ChangeSpec();
        spec.title = "Apply " + unapplied.count() + " of the base branch";
        spec.reasoning = reasoning(unapplied);
        spec.stacks = List.of(stack);
        spec.requester = Requester.OPERATOR;
        spec.supersedes = supersedes.orElse(null);
        spec.source = new ChangeSource();
        spec.source.unapplied = new UnappliedSource();
        spec.source.unapplied.commit = unapplied.commits().getFirst().id();
        spec.source.unapplied.applied = unapplied.applied().orElse(null);
        spec.intent = anyEffect();
        change.setSpec(spec);
        return change;
    }

    /** Commit subjects are the authors' text. Every page shows the reasoning in a code block. */
    private static String reasoning(UnappliedCommits unapplied) {
        StringBuilder text =
                new StringBuilder("These commits change the stack's inputs and were not applied to it:\n\n");
        unapplied.commits().stream()
                .limit(LISTED)
                .forEach(commit -> text.append(commit.shortId() + " " + commit.printableAuthor() + " "
                        + Excerpt.marked(commit.subject().replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " "), LONGEST_SUBJECT)
                        + "\n"));
        if (unapplied.commits().size() > LISTED) {
            text.append("and " + (unapplied.commits().size() - LISTED) + " more\n");
        }
        return text + "\n"
                + unapplied
                        .diffCommand()
                        .map(command -> "To read the edits: " + command)
                        .orElse("The base branch was rewritten and no longer contains the commit last applied, so"
                                + " there may be more.");
    }

    /**
     * A commit cannot declare its effects, so none is refused as undeclared. The kind is not Decommission: mass destruction stays
     * refused, as does the loss of guarded or stateful resources.
     */
    private static DeclaredIntent anyEffect() {
        DeclaredIntent intent = new DeclaredIntent();
        intent.effects = Arrays.stream(EffectName.values())
                .map(name -> {
                    DeclaredEffect effect = new DeclaredEffect();
                    effect.effect = name;
                    effect.atMost = ANY_NUMBER;
                    return effect;
                })
                .toList();
        return intent;
    }
}
