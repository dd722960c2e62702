package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.NamedRosters;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** A real chain of entries with people's decisions. No tag is signed, because the attestor verifies tags before it records them. */
abstract class OnDecisions {
    private static final List<String> PEOPLE = List.of("ada", "ben", "carl", "dora", "erin");

    final Book book = new Book();
    private final Map<String, Set<String>> stacks = new HashMap<>();
    Roster roster = NamedRosters.of(PEOPLE.toArray(String[]::new));
    Instant now = Book.NOON;
    private int reviews;
    EditSearch.Found onBase = EditSearch.Found.NOWHERE;
    Map<ForgeAccount, Instant> unrejected = Map.of();

    /** A round of pull request 12. Its plan acts on a resource named after its stack. */
    VoteContext round(String revision, String stack, int number, int required) {
        return round(12, revision, stack, number, required);
    }

    VoteContext round(long pull, String revision, String stack, int number, int required) {
        ApprovalStatement of = Book.template(number);
        String name = revision + "-" + stack;
        String uid = UUID.nameUUIDFromBytes(Book.bytes(name)).toString();
        stacks.computeIfAbsent(revision, any -> new HashSet<>()).add(stack);
        ApprovalStatement template = ApprovalStatement.parse(
                        Book.bytes(new String(of.render(), StandardCharsets.US_ASCII)
                                .replace(Book.UID, uid)
                                .replace("more-memory", name)))
                .orThrow();
        return new VoteContext(template, "a".repeat(40), stack, new Origin("agent", Set.of()))
                .with(new RoundScope(
                        Book.digest(revision),
                        Optional.of(pull),
                        required,
                        PlannedResources.of(Map.of("a." + stack + "[0]", revision)),
                        RejectedEdit.NONE));
    }

    Fact tag(VoteContext round, String person, Decision decision, int number, Instant time) {
        String name = round.template().tagPrefix() + person + "/" + number;
        String raw = "object " + round.previewCommit() + "\ntype commit\ntag " + name + "\ntagger x <x> "
                + time.getEpochSecond() + " +0000\n\n" + decision + "\n-----BEGIN \n";
        return new VoteRecorded(round, person, decision, "key", new SignedTag(name, Book.bytes(raw)));
    }

    void sign(VoteContext round, String person, Decision decision) {
        now = now.plusSeconds(1);
        book.add(tag(round, person, decision, book.entries.size() + 1, now), now);
    }

    ForgeReview review(String person, Decision decision) {
        now = now.plusSeconds(1);
        return new ForgeReview(
                new ForgeAccount("git.example", PEOPLE.indexOf(person) + 1),
                12,
                ++reviews,
                decision,
                "a".repeat(40),
                now,
                false);
    }

    ReviewWitnessed record(VoteContext round, String person, ForgeReview review) {
        ReviewWitnessed seen = new ReviewWitnessed(round, person, review, Instant.EPOCH);
        book.add(seen, now);
        return seen;
    }

    ReviewWitnessed click(VoteContext round, String person, Decision decision) {
        return record(round, person, review(person, decision));
    }

    Rejections rejections() {
        return new Rejections(book.history().proven());
    }

    /** Records the lifts that are due, as the attestor does, and describes what is left. */
    List<String> of(VoteContext round, ForgeReview... uncounted) {
        RoundScope scope = round.scope().orElseThrow();
        RevisionChain chain = new RevisionChain(
                round.template().subject().uid(),
                Set.of(),
                Set.of(scope.pullRequest().orElseThrow()),
                stacks.get(round.template().subject().name().split("-")[0]));
        Supplier<RejectionRules> rules = () ->
                new RejectionRules(rejections(), round, chain, scope::resources, (files, commits) -> onBase, roster);
        ReviewAnswers clicks = new ReviewAnswers(List.of(uncounted), unrejected);
        rules.get().due(clicks).forEach(lift -> book.add(lift, now));
        assertThat(rules.get().due(clicks)).isEmpty();
        return rules.get().concerning(now).stream()
                .map(it -> it.person() + " " + it.effect() + (it.overruledBy().isEmpty() ? "" : " " + it.overruledBy()))
                .toList();
    }
}
