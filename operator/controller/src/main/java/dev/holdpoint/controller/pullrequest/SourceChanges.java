package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.IntentKind;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates and finds the changes of ordinary pull requests. */
final class SourceChanges {
    static final String NAMESPACE = ChangeGroup.NAMESPACE;

    private static final String LABEL = ChangeGroup.LABEL;
    private static final int STACK_IN_NAME = 30;

    private static final int MAX_TITLE = 200;
    private static final int MAX_REASONING = 8192;
    private static final int ANY_NUMBER = 100_000;
    private static final Set<EffectName> DESTRUCTIVE =
            EnumSet.of(EffectName.Delete, EffectName.Replace, EffectName.Forget);

    private final KubernetesClient client;
    private final Changes changes;
    private final SecureRandom random = new SecureRandom();

    SourceChanges(KubernetesClient client, Changes changes) {
        this.client = client;
        this.changes = changes;
    }

    /** The newest change of a pull request. */
    Optional<InfrastructureChange> last(ChangeContext context, long number) {
        return all(context, number).reversed().stream().findFirst();
    }

    /** All changes of a pull request, oldest first. */
    List<InfrastructureChange> all(ChangeContext context, long number) {
        return context.lookups().changes(changes).labelled(NAMESPACE, LABEL, label(context, number)).stream()
                .filter(change -> ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest)
                .sorted(Comparator.comparingInt(
                        change -> ChangeOrigin.pullRequest(change).orElseThrow().sequence()))
                .toList();
    }

    private static String label(ChangeContext context, long number) {
        String repository = context.settings().repository().getSpec().url;
        return Sha256.of(repository.getBytes(StandardCharsets.UTF_8)).shortName(16) + "-" + number;
    }

    /** The spec of a change for the pull request, without its source, intent and predecessor. */
    static ChangeSpec spec(CommentCommands.Discussion discussion, String stack) {
        Forge.PullRequest pull = discussion.pull();
        ChangeSpec spec = new ChangeSpec();
        // The title outlives the draft, in the change's commit.
        String title = pull.draft()
                ? pull.title().replaceFirst("(?i)^(wip:|\\[wip]|draft:|\\[draft]|\\(draft\\))\\s*", "")
                : pull.title();
        spec.title = Excerpt.marked(title.isBlank() ? "Pull request " + pull.number() : title, MAX_TITLE);
        spec.reasoning = Excerpt.marked((pull.url() + "\n\n" + pull.body()).strip(), MAX_REASONING);
        spec.stacks = List.of(stack);
        spec.requester = discussion.account(pull.author()).userName();
        spec.source = new ChangeSource();
        return spec;
    }

    /**
     * A person's edits are their declaration, so any effect is expected. An agent must name the destructive ones, as in a change
     * of its own.
     */
    static DeclaredIntent intent(boolean byPerson, Optional<CommentCommand.Plan> command) {
        Map<EffectName, Integer> expected =
                command.map(CommentCommand.Plan::expected).orElse(Map.of());
        DeclaredIntent intent = new DeclaredIntent();
        intent.kind = command.filter(CommentCommand.Plan::decommission).isPresent()
                ? IntentKind.Decommission
                : IntentKind.Change;
        if (byPerson || !expected.isEmpty()) {
            intent.effects = Stream.of(EffectName.values())
                    .map(name -> {
                        DeclaredEffect effect = new DeclaredEffect();
                        effect.effect = name;
                        effect.atMost =
                                expected.getOrDefault(name, byPerson || !DESTRUCTIVE.contains(name) ? ANY_NUMBER : 0);
                        return effect;
                    })
                    .toList();
        }
        return intent;
    }

    /** People tell the changes of a group apart by their names. */
    private static String stackInName(ChangeSpec spec) {
        String stack = spec.stacks.getFirst().replace('.', '-');
        return spec.source.pullRequest.stacks == null
                ? ""
                : stack.substring(0, Math.min(stack.length(), STACK_IN_NAME)) + "-";
    }

    /** The name ends in a random part, so that no agent can take it first. */
    void create(ChangeContext context, ChangeSpec spec) {
        PullRequestSource source = spec.source.pullRequest;
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(NAMESPACE);
        change.getMetadata()
                .setName("pr-" + source.number + "-" + source.sequence + "-" + stackInName(spec)
                        + HexFormat.of().toHexDigits(random.nextInt()));
        change.getMetadata().setLabels(Map.of(LABEL, label(context, source.number)));
        change.setSpec(spec);
        client.resource(change).create();
    }

    void markReady(InfrastructureChange change) {
        if (change.getSpec().stillDraft()) {
            client.resource(change).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"draft\": false}}");
        }
    }
}
