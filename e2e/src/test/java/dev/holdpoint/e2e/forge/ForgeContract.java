package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.forge.HostedRepository.Creation;
import dev.holdpoint.e2e.forge.HostedRepository.Feature;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.ports.forge.Forge.PullRequest;
import dev.holdpoint.ports.forge.Forge.Renewal;
import dev.holdpoint.ports.forge.Forge.UserComment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour of the {@link Forge} port that every adapter must have. Each test starts with Ada's branch {@code edit}. */
abstract class ForgeContract extends OnForge {
    private static final String MARKER = "<!-- holdpoint:test -->";
    private static final Forge.Label LOW = new Forge.Label("holdpoint/tier-low", "00aa00", "Low");

    private Forge forge;
    private WorkingCopy ada;
    private String head;

    ForgeContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void pushBranch() throws IOException {
        forge = hosted.forge("operator");
        ada = cloneAs("ada");
        ada.commit("main.tf", "locals {}\n").push("main");
        head = ada.commit("more.tf", "locals { more = 1 }\n").push("edit");
    }

    private PullRequest open() {
        return forge.open("edit", "main", "More", "Why.");
    }

    private PullRequest get(long number) {
        return forge.get(number).orElseThrow();
    }

    /** Opens one of Ada's pull requests for each name, on a branch of that name. */
    private List<Long> openEach(String... branches) {
        ada.git(Stream.concat(
                        Stream.of("push", "-q", "origin"), Stream.of(branches).map(it -> "HEAD:refs/heads/" + it))
                .toArray(String[]::new));
        return Stream.of(branches).map(it -> hosted.open("ada", it, it, "")).toList();
    }

    private void await(String what, BooleanSupplier condition) {
        Wait.until(what, Duration.ofSeconds(60), () -> {
            hosted.advance(Duration.ofSeconds(10));
            return condition.getAsBoolean();
        });
    }

    @Test
    void a_pull_request_is_opened_once_even_when_the_answer_is_lost_and_closing_can_be_repeated() {
        hosted.loseAnswerOf(Creation.PULL_REQUEST);
        assertThatThrownBy(this::open).isInstanceOf(Unavailable.class);
        long number = open().number();

        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(get(number))
                .isEqualTo(new PullRequest(
                        number,
                        hosted.page(number).url(),
                        PullRequestState.Open,
                        "edit",
                        "main",
                        true,
                        "Why.",
                        Set.of(),
                        Optional.empty(),
                        "More",
                        head,
                        hosted.id("operator"),
                        false,
                        hosted.type() == ForgeType.GitLab));
        assertThat(forge.listOpen()).containsExactly(get(number));
        assertThat(hosted.forge("attestor").get(number).orElseThrow().own()).isFalse();
        assertThat(forge.get(number + 100)).isEmpty();
        assertThat(forge.address()).isEqualTo(hosted.host());
        assertThat(forge.fileUrl(head, "a/b.tf"))
                .startsWith("https://" + hosted.host())
                .endsWith(head + "/a/b.tf");

        forge.close(number);
        forge.close(number);

        assertThat(get(number).state()).isEqualTo(PullRequestState.Closed);
        assertThat(forge.listOpen()).isEmpty();
        assertThat(open().number()).isNotEqualTo(number).isEqualTo(open().number());
    }

    @Test
    void a_persons_pull_request_names_its_author_and_everyone_but_us_who_pushed() throws IOException {
        WorkingCopy ben = cloneAs("ben");
        ben.checkout("edit").commit("ben.tf", "").push("edit");
        cloneAs("dora").commit("dora.tf", "").push("unrelated");
        long number = hosted.openDraft("ada", "edit", "More");
        await("the earlier pushes are known", () -> forge.pushers(get(number)).contains(hosted.id("ben")));

        cloneAs("operator").checkout("edit").commit("preview", "").push("edit");
        // Carl pushes a commit that names Ben as its author.
        ben.checkout("edit")
                .commit("carl.tf", "")
                .git("push", "-q", hosted.withLogin(hosted.gitUrl(), "carl"), "HEAD:refs/heads/edit");
        await("Carl's push is known", () -> forge.pushers(get(number)).contains(hosted.id("carl")));

        assertThat(get(number))
                .extracting(PullRequest::author, PullRequest::own, PullRequest::draft, PullRequest::headCommit)
                .containsExactly(hosted.id("ada"), false, true, ben.head());
        assertThat(hosted.forge("operator").pushers(get(number)))
                .containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("ben"), hosted.id("carl"));
    }

    @Test
    void a_forks_branch_is_never_taken_for_ours_of_the_same_name() throws IOException {
        String fork = hosted.fork("mallory");
        String commit =
                cloneAs("mallory").checkout("edit").commit("fork.tf", "").pushToFork(fork, "edit");
        long number = hosted.openFromFork("mallory", "edit", "More");

        assertThat(get(number))
                .extracting(PullRequest::head, PullRequest::author, PullRequest::headCommit)
                .containsExactly("", hosted.id("mallory"), commit);
        assertThat(ada.checkout(forge.headRef(number)).head()).isEqualTo(commit);
        assertThat(forge.pushers(get(number))).contains(hosted.id("mallory"));
        assertThat(open().number()).isNotEqualTo(number).isEqualTo(open().number());
    }

    @Test
    void our_comment_is_told_from_copies_of_it_and_keeps_its_text() {
        long number = open().number();
        long copy = hosted.comment("mallory", number, MARKER + "\nApproved.");
        assertThat(forge.comment(number, Optional.empty(), MARKER)).isEmpty();

        String text = MARKER + "\n\"quoted\" \\ \\n %s ${x} &amp; <b> ü 名 🙂\n\n```\n\ttab\n```";
        hosted.loseAnswerOf(Creation.COMMENT);
        assertThatThrownBy(() -> forge.writeComment(number, Optional.empty(), text))
                .isInstanceOf(Unavailable.class);
        Forge.Comment ours = forge.comment(number, Optional.empty(), MARKER).orElseThrow();
        assertThat(ours.text()).isEqualTo(text);

        String longest = MARKER + "x".repeat(forge.commentLimit() - MARKER.length());
        assertThat(forge.writeComment(number, Optional.of(ours.id()), longest)).isEqualTo(ours.id());
        assertThat(forge.comment(number, Optional.of(ours.id()), MARKER))
                .contains(new Forge.Comment(ours.id(), longest));
        assertThat(forge.comment(number, Optional.of(ours.id() + 1000), MARKER)).isEmpty();
        assertThat(hosted.comments(number)).containsExactly(MARKER + "\nApproved.", longest);

        long command = hosted.comment("carl", number, "/holdpoint why");
        long edited = hosted.comment("dora", number, "Thanks.");
        hosted.editComment("ben", number, edited, "/holdpoint plan");
        assertThat(forge.comments(number))
                .extracting(UserComment::id, UserComment::author, UserComment::text, UserComment::edited)
                .containsExactly(
                        tuple(copy, hosted.id("mallory"), MARKER + "\nApproved.", false),
                        tuple(command, hosted.id("carl"), "/holdpoint why", false),
                        tuple(edited, hosted.id("dora"), "/holdpoint plan", true));
    }

    @Test
    void labels_statuses_and_review_requests_can_be_repeated_and_replaced() {
        long number = open().number();
        for (Forge.Label label : List.of(LOW, LOW, new Forge.Label("holdpoint/refused", "aa0000", "Refused"), LOW)) {
            forge.setLabel(get(number), Optional.of(label));
            assertThat(hosted.page(number).labels()).containsExactly(label.name());
        }
        forge.setLabel(get(number), Optional.empty());
        assertThat(hosted.page(number).labels()).isEmpty();

        for (String name : List.of("PENDING", "PENDING", "FAILURE", "PENDING", "SUCCESS", "SUCCESS")) {
            CommitStatus.State state = CommitStatus.State.valueOf(name);
            forge.setStatus(
                    head,
                    new CommitStatus(
                            state,
                            "A status",
                            get(number).url(),
                            List.of(new Forge.Annotation("more.tf", 1, false, "a-rule", "A finding."))));
            assertThat(hosted.status(head)).contains(state);
        }

        List<Long> accounts = List.of(hosted.id("carl"), 987_654L, hosted.id("dora"));
        forge.requestReviews(number, accounts, Renewal.NONE);
        forge.requestReviews(number, accounts, Renewal.NONE);
        assertThat(hosted.page(number).reviewers()).containsExactlyInAnyOrder(hosted.id("carl"), hosted.id("dora"));
    }

    @Test
    void an_approval_has_the_addresses_that_its_reviewer_typed() {
        long number = open().number();
        hosted.comment("dora", number, "aws_db_instance.of_dora");
        hosted.approve("carl", number, "> aws_db_instance.quoted\r\n\r\nDrop `aws_s3_bucket.b[\"raw logs\"]`");

        assertThat(forge.reviews(number))
                .singleElement()
                .satisfies(review -> assertThat(review.typed()).containsExactly("aws_s3_bucket.b[\"raw logs\"]"));
    }

    @Test
    void a_review_stays_with_the_commit_that_the_reviewer_saw() {
        long number = open().number();
        forge.requestReviews(number, List.of(hosted.id("attestor")), Renewal.NONE);
        hosted.review("carl", number, ReviewAction.APPROVE);
        hosted.review("carl", number, ReviewAction.COMMENT);
        hosted.review("dora", number, ReviewAction.APPROVE);
        hosted.dismiss("dora", number);
        hosted.review("ben", number, ReviewAction.APPROVE);
        hosted.review("ben", number, ReviewAction.REQUEST_CHANGES);
        if (hosted.features().contains(Feature.MARKS_BOTS)) {
            hosted.review(HostedRepository.BOT, number, ReviewAction.APPROVE);
        }

        List<ForgeReview> reviews = forge.reviews(number);
        assertThat(ForgeReview.latest(reviews))
                .extracting(ForgeReview::account, ForgeReview::decision, ForgeReview::dismissed)
                .containsExactly(
                        tuple(account("carl"), Decision.APPROVE, false),
                        tuple(account("dora"), Decision.APPROVE, true),
                        tuple(account("ben"), Decision.REJECT, false));
        assertThat(reviews)
                .filteredOn(review -> !review.dismissed())
                .extracting(ForgeReview::commit)
                .containsOnly(head);
        assertThat(hosted.forge("attestor").reviews(number))
                .as("as another process reads them")
                .isEqualTo(reviews);

        String moved = ada.reword().forcePush("edit");
        await("the head has moved", () -> get(number).headCommit().equals(moved));

        for (Forge reader : List.of(forge, hosted.forge("attestor"))) {
            assertThat(reader.reviews(number))
                    .filteredOn(review -> review.decision() == Decision.APPROVE)
                    .isNotEmpty()
                    .noneMatch(review -> review.commit().equals(moved));
        }
    }

    private ForgeAccount account(String name) {
        return new ForgeAccount(hosted.host(), hosted.id(name));
    }

    @Test
    void activity_and_lists_are_complete_beyond_the_first_page() {
        List<Long> numbers = openEach("idle", "pushed", "commented", "approved", "closed");
        long commented = numbers.get(2);
        hosted.limitPageSize(2);
        assertThat(forge.listOpen()).extracting(PullRequest::number).containsExactlyInAnyOrderElementsOf(numbers);

        AtomicReference<Instant> cursor =
                new AtomicReference<>(forge.activity(Optional.empty()).cursor());
        await("nothing is reported", () -> poll(cursor).isEmpty());

        ada.commit("again.tf", "").push("pushed");
        List<String> people = List.of("ben", "carl", "dora", "mallory");
        people.forEach(person -> hosted.comment(person, commented, person));
        people.forEach(person -> hosted.review(person, numbers.get(3), ReviewAction.APPROVE));
        hosted.closePullRequest("ada", numbers.get(4));
        Set<Long> expected = new HashSet<>(numbers.subList(1, 5));
        expected.add(hosted.open("ada", "edit", "New", ""));

        Set<Long> changed = new HashSet<>();
        await("all of " + expected + " are reported", () -> {
            changed.addAll(poll(cursor));
            return changed.containsAll(expected);
        });
        assertThat(changed).isEqualTo(expected);

        long ours = forge.writeComment(commented, Optional.empty(), MARKER);
        assertThat(forge.comment(commented, Optional.empty(), MARKER).map(Forge.Comment::id))
                .contains(ours);
        assertThat(forge.comments(commented)).extracting(UserComment::text).isEqualTo(people);
        assertThat(forge.reviews(numbers.get(3)))
                .extracting(ForgeReview::account)
                .containsExactlyInAnyOrderElementsOf(
                        people.stream().map(this::account).toList());
    }

    private Set<Long> poll(AtomicReference<Instant> cursor) {
        Forge.Activity activity = forge.activity(Optional.of(cursor.get()));
        cursor.set(activity.cursor());
        return activity.changed();
    }

    @Test
    void an_outage_a_refused_token_or_a_rate_limit_is_never_taken_for_an_answer() {
        PullRequest pull = open();
        long number = pull.number();
        List<ThrowingCallable> calls = List.of(
                this::open,
                () -> forge.get(number),
                () -> forge.listOpen(),
                () -> forge.pushers(pull),
                () -> forge.unmetRules(pull),
                () -> forge.merge(pull, head, "More", "", true),
                () -> forge.remarks(number),
                () -> forge.edit(number, "More", ""),
                () -> forge.close(number),
                () -> forge.markMerged(number, head),
                () -> forge.comment(number, Optional.empty(), MARKER),
                () -> forge.comment(number, Optional.of(1L), MARKER),
                () -> forge.comments(number),
                () -> forge.writeComment(number, Optional.empty(), MARKER),
                () -> forge.setLabel(pull, Optional.of(LOW)),
                () -> forge.setStatus(head, new CommitStatus(CommitStatus.State.SUCCESS, "A status", pull.url())),
                () -> forge.requestReviews(number, List.of(hosted.id("carl")), Renewal.NONE),
                () -> forge.reviews(number),
                () -> forge.activity(Optional.empty()));

        // First, because a concurrent request can outlive a call that has failed.
        hosted.failWith(429);
        int requests = hosted.requests().size();
        calls.forEach(
                call -> assertThatThrownBy(call).isInstanceOf(Unavailable.class).hasMessageContaining("rate"));
        hosted.failWith(0);
        hosted.advance(HostedRepository.RETRY_AFTER.minusSeconds(10));
        assertThatThrownBy(() -> forge.get(number)).isInstanceOf(Unavailable.class);
        assertThat(hosted.requests())
                .as("no request before Retry-After has passed")
                .hasSize(requests + 1);

        hosted.advance(Duration.ofSeconds(11));
        hosted.failWith(502);
        calls.forEach(
                call -> assertThatThrownBy(call).isInstanceOf(Unavailable.class).hasMessageContaining("502"));
        hosted.failWith(401);
        calls.forEach(
                call -> assertThatThrownBy(call).isInstanceOf(Stalled.class).hasMessageContaining("401"));

        hosted.failWith(0);
        assertThat(get(number).state()).isEqualTo(PullRequestState.Open);
    }

    @Test
    void a_rotated_token_is_used_at_once_and_a_wrong_one_is_not_shown() {
        long number = open().number();
        AtomicReference<String> token = new AtomicReference<>();
        Forge rotating = hosted.forge(token::get);

        for (String wrong : List.of("revoked-secret", "broken-secret\r\nmore")) {
            token.set(wrong);
            assertThatThrownBy(() -> rotating.get(number))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("token")
                    .hasMessageNotContaining("-secret");
        }

        token.set(hosted.token("operator"));
        assertThat(rotating.get(number).orElseThrow().own()).isTrue();
    }
}
