package dev.holdpoint.core.approval;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.CombinedStatement.Section;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One signed tag for the plans of several stacks. */
class CombinedStatementTest {

    private final VoteFixture fixture = new VoteFixture();
    private final Section own = new Section(fixture.template, VoteFixture.PREVIEW);
    private final Section other = new Section(edited("chg-7f3a", "chg-0001"), "2".repeat(40));

    private ApprovalStatement edited(String from, String to) {
        return ApprovalStatement.parse(new String(fixture.template.render(), US_ASCII)
                        .replace(from, to)
                        .getBytes(US_ASCII))
                .orThrow();
    }

    /** The tag object has the name and the commit of the other change, and is stored under this one's prefix. */
    private SignedTag vote(String voter, UnaryOperator<String> edit, Section... sections) {
        String text = VoteFixture.header("holdpoint/payments/chg-0001/r2/" + voter)
                        .replace(VoteFixture.PREVIEW, other.previewCommit())
                + edit.apply(new String(new CombinedStatement(List.of(sections)).render(), US_ASCII)
                        .replace("Decision:", "Decision: approve"));
        return VoteFixture.tag(voter, text, fixture.keys.get(voter).sign(text.getBytes(ISO_8859_1), "git"));
    }

    private String rule(SignedTag tag) {
        return switch (fixture.check(tag)) {
            case VoteCheck.Sound sound -> sound.vote().decision().word();
            case VoteCheck.Unsound unsound -> unsound.finding().rule();
        };
    }

    @Test
    void the_text_of_version_2_never_changes() {
        assertThat(new String(new CombinedStatement(List.of(own)).render(), US_ASCII))
                .isEqualTo("""
                holdpoint vote v2

                Change: payments/chg-7f3a
                Round: 2
                Tier: high
                Actions: create 0 update 1 replace 0 delete 1 forget 0
                Plan-SHA256: %s
                Statement-SHA256: %s
                Preview-Commit: 1111111111111111111111111111111111111111

                Decision:
                """.formatted(VoteFixture.digest("plan"), Sha256.of(fixture.template.render())));
        assertThat(new CombinedStatement(List.of(own, other)).digest())
                .isEqualTo(new CombinedStatement(List.of(other, own)).digest());
    }

    @Test
    void it_counts_for_a_round_that_it_names() {
        assertThat(rule(vote("alice", text -> text, own, other))).isEqualTo("approve");
        assertThat(rule(vote("alice", text -> text.replace("approve", "reject"), own, other)))
                .isEqualTo("reject");
        assertThat(rule(vote("alice", text -> text.replace(" approve", ""), own, other)))
                .isEqualTo("vote-undecided");
    }

    @Test
    void it_does_not_count_for_a_round_that_differs_in_anything() {
        assertThat(rule(vote("alice", text -> text, other))).isEqualTo("vote-altered");
        for (ApprovalStatement earlier : List.of(
                edited("Round: 2", "Round: 1"),
                edited("serial 118", "serial 117"),
                edited("6f0c1c1e", "00000000"),
                edited("89e6849b", "00000000"),
                edited(
                        VoteFixture.digest("settings").hex(),
                        VoteFixture.digest("older").hex()),
                edited(
                        VoteFixture.digest("review").hex(),
                        VoteFixture.digest("older").hex()))) {
            assertThat(rule(vote("alice", text -> text, new Section(earlier, VoteFixture.PREVIEW), other)))
                    .isEqualTo("vote-altered");
        }
        assertThat(rule(vote("alice", text -> text, new Section(fixture.template, "3".repeat(40)), other)))
                .isEqualTo("vote-elsewhere");
    }

    @Test
    void it_has_no_room_for_other_words() {
        for (UnaryOperator<String> edit : List.<UnaryOperator<String>>of(
                text -> text.replace("Tier: high", "Tier: low"),
                text -> text.replace("delete 1", "delete 0"),
                text -> text.replace("\n\nChange: payments/chg-7f3a", "\n\nNot this one:\nChange: payments/chg-7f3a"),
                text -> text + "Decision: reject\n")) {
            assertThat(rule(vote("alice", edit, own, other))).isEqualTo("vote-altered");
        }
        assertThat(rule(vote("alice", text -> text, own, own))).isEqualTo("vote-altered");
    }

    @Test
    void the_signer_is_judged_as_for_one_plan() {
        assertThat(rule(vote("owner", text -> text, own, other))).isEqualTo("voter-in-chain");
        SignedTag ofAlice = vote("alice", text -> text, own, other);
        assertThat(rule(new SignedTag(ofAlice.ref().replace("alice", "bob"), ofAlice.raw())))
                .isEqualTo("vote-under-other-name");
        byte[] edited = new String(ofAlice.raw(), ISO_8859_1)
                .replace("chg-0001\n", "chg-0002\n")
                .getBytes(ISO_8859_1);
        assertThat(rule(new SignedTag(ofAlice.ref(), edited))).isEqualTo("vote-signature");
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "39, 64"})
    void many_plans_are_divided_among_tags_with_room_for_their_addresses(int destroyed, int tags) {
        CombinedStatement all = new CombinedStatement(Stream.concat(
                        Stream.of(own), IntStream.range(1, 128).mapToObj(n -> destroying(n, destroyed)))
                .toList());
        assertThat(all.perTag())
                .hasSize(tags)
                .flatMap(CombinedStatement::sections)
                .isEqualTo(all.sections());
        for (CombinedStatement part : all.perTag()) {
            SignedTag tag = vote(
                    "alice",
                    text -> DataConfirmation.fill(text, "approve", part.destroys()),
                    part.sections().toArray(Section[]::new));
            assertThat(tag.raw().length)
                    .as("with room for a large RSA signature")
                    .isLessThan(TagObject.MAX_BYTES - 3000);
            assertThat(rule(tag).equals("approve")).isEqualTo(part.sections().contains(own));
        }
    }

    private Section destroying(int number, int resources) {
        ApprovalStatement it = edited("payments/chg-7f3a", "holdpoint-agents/" + "x".repeat(55) + number);
        List<String> addresses = IntStream.range(0, resources)
                .mapToObj(i -> "aws_s3_bucket." + "b".repeat(80) + number + "_" + i)
                .sorted()
                .toList();
        return new Section(
                new ApprovalStatement(
                        it.subject(),
                        it.round(),
                        it.tier(),
                        it.pins(),
                        it.state(),
                        new ApprovalStatement.Actions(0, 0, 0, resources, 0, addresses),
                        it.expires(),
                        0),
                "2".repeat(40));
    }
}
