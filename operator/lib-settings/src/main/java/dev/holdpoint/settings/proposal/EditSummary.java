package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.settings.CanonicalSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Says in sentences what an edit means. {@link FieldDifference} has the values.
 *
 * @param looser the effects that can allow more than before, apart from a {@link ProtectionLoss}
 */
public record EditSummary(List<String> changes, List<String> looser) {
    /** By their meaning, the fields of stacks and policies that can allow more. */
    private static final Map<String, List<String>> MEANINGS = new TreeMap<>(Map.of(
            "the approvals that a plan needs",
                    List.of(
                            "tiers",
                            "floor",
                            "policies",
                            "edition",
                            "keepApprovals",
                            "standing",
                            "forgeReviews",
                            "gate",
                            "roundHours"),
            "the plans that are refused", List.of("maintenance", "massDestroy", "rules", "existingState"),
            "when plans may be applied", List.of("windows", "freezes", "staging"),
            "who may request a plan", List.of("requesters", "triggers", "drafts"),
            "the code that runs before any approval",
                    List.of(
                            "capabilities",
                            "reviewedCommit",
                            "permits",
                            "providers",
                            "providerDownloads",
                            "modules",
                            "moduleDownloads",
                            "tools",
                            "engine",
                            "terragrunt",
                            "releases"),
            "the credentials and data that runs get",
                    List.of("cloud", "secrets", "remoteStates", "upstreams", "observe"),
            "who can read values",
                    List.of(
                            "outputReaders",
                            "outputConsumers",
                            "publishPlanJson",
                            "publishInventory",
                            "encodedValues",
                            "backend"),
            "the files that changes may edit", List.of("path", "movedFrom", "sharedPaths"),
            "what counts as a backup, or how long old states are kept", List.of("recoveryPoints", "stateRetention")));

    /** For all edits, with their losses of protection first. */
    public static EditSummary of(SettingsProposal proposal) {
        EditSummary summary = new EditSummary(new ArrayList<>(), new ArrayList<>());
        proposal.losses().forEach(loss -> summary.looser.add(loss.text()));
        for (SettingsEdit edit : proposal.edits()) {
            switch (edit.after()) {
                case ApproverRoster next ->
                    summary.roster(
                            edit,
                            proposal.inForce().roster(),
                            new CanonicalSettings().roster(next).orThrow());
                case InfrastructureStack stack -> summary.stack(edit, stack.getSpec());
                case DeletionGuard guard -> summary.document(edit, "guard");
                default -> summary.document(edit, "policy");
            }
        }
        List<String> added = proposal.edits().stream()
                .filter(it -> it.before().isEmpty() && it.after() instanceof InfrastructureStack)
                .map(SettingsEdit::name)
                .toList();
        if (!added.isEmpty()) {
            summary.looser.add((added.size() == 1 ? "The stack " + added.getFirst() : "Each new stack")
                    + " uses its providers, hosts and credentials before anyone approves a plan.");
        }
        return summary;
    }

    private void document(SettingsEdit edit, String kind) {
        String subject = "The " + kind + " " + edit.name();
        if (edit.before().isEmpty()) {
            changes.add(subject + " is new.");
            return;
        }
        changes.add(subject + " gets version " + edit.is("version")
                + (edit.is("retired").asBoolean() ? "." : ", so open changes under it are planned again."));
        MEANINGS.forEach((meaning, fields) -> {
            List<String> edited = fields.stream().filter(edit::changes).toList();
            if (!edited.isEmpty()) {
                looser.add(subject + " changes " + meaning + ": check " + String.join(", ", edited) + ".");
            }
        });
    }

    private void stack(SettingsEdit edit, StackSpec spec) {
        String subject = "The stack " + edit.name();
        if (edit.before().isEmpty()) {
            changes.add(subject + " is new, at stage " + spec.stage + ", in " + folder(edit.is("path")) + ".");

            return;
        }
        if (edit.changes("path")) {
            changes.add(subject + " moves from " + folder(edit.was("path")) + " to " + folder(edit.is("path"))
                    + ", and keeps its state and guards.");
        }
        if (edit.changes("retired")) {
            changes.add(
                    subject
                            + (spec.active()
                                    ? " is in use again."
                                    : " is retired. It plans nothing more, and keeps its last state. Resources in that state are not destroyed."));
        }
        document(edit, "stack");
    }

    private static String folder(JsonNode path) {
        return path.asText().isEmpty() ? "the repository's root" : path.asText();
    }

    private void roster(SettingsEdit edit, Roster old, Roster next) {
        old.content().people().stream()
                .filter(it -> next.person(it.name()).isEmpty())
                .forEach(it -> changes.add(it.name() + " leaves the roster."));
        next.content().people().forEach(it -> person(old.person(it.name()), it));
        next.content().settingsSigners().stream()
                .filter(it -> !old.content().settingsSigners().contains(it))
                .sorted()
                .forEach(it -> looser.add(it + " may sign settings."));
        if (edit.changes("agents")) {
            looser.add("The agents or their owners change. Only an owner is barred from approving an agent's changes.");
        }
        if (Stream.of("profile", "settingsQuorum", "solo").anyMatch(edit::changes)) {
            looser.add("The number of people who must sign or approve changes.");
        }
        changes.add("The roster gets version " + next.version() + ".");
    }

    private void person(Optional<Person> old, Person now) {
        String name = now.name();
        if (old.isEmpty()) {
            changes.add(name + " joins the roster.");
        }
        if (old.filter(it -> it.stacks().equals(now.stacks()) && it.maxTier() == now.maxTier())
                .isEmpty()) {
            looser.add(name
                    + (now.stacks().filter(Set::isEmpty).isPresent()
                            ? " may have pull requests planned, and approves nothing."
                            : " may approve "
                                    + now.stacks()
                                            .map(it -> String.join(", ", new TreeSet<>(it)))
                                            .orElse("every stack") + " up to tier "
                                    + now.maxTier().name().toLowerCase(Locale.ROOT) + "."));
        }
        if (old.filter(it -> !it.forgeAccounts().equals(now.forgeAccounts())
                        || !it.accounts().equals(now.accounts())
                        || !it.emails().equals(now.emails()))
                .isPresent()) {
            looser.add("Other accounts or addresses count as " + name + ".");
        }
        List<Person.Key> before = old.map(Person::keys).orElse(List.of());
        now.keys().stream()
                .filter(it -> !before.contains(it))
                .forEach(it -> looser.add("The key " + it.key().fingerprint() + " signs as " + name
                        + ", at tier critical from " + it.added().plus(Person.CRITICAL_KEY_AGE) + "."));
        before.stream()
                .filter(it -> !now.keys().contains(it))
                .forEach(it -> changes.add("The key " + it.key().fingerprint() + " of " + name + " is removed."));
    }
}
