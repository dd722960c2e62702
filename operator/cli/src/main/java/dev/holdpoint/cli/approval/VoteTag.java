package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.text.NameList;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The tag of an approval, rejection or withdrawal. Many rounds take several tags.
 *
 * @param rounds one for a vote of version 1, several for one of version 2
 * @param decision approve, reject or withdraw
 * @param typed the addresses that the person typed to confirm the loss of data
 */
record VoteTag(List<CombinedStatement.Section> rounds, String decision, List<String> typed) {
    /** Signs and pushes a tag under each round's prefix, and says what was pushed. */
    String cast(TagSigner signer, Instant now, Consumer<String> notes) {
        List<CombinedStatement> parts = new CombinedStatement(rounds).perTag();
        if (parts.size() > 1) {
            notes.accept("These plans take " + parts.size() + " signatures. Your key may ask for each.");
        }
        String names = signer.publish(
                parts.stream().map(part -> tag(part, signer, now)).toList());
        return rounds.size() > NameList.FEW ? "tags of " + rounds.size() + " changes" : "tag " + names;
    }

    private TagSigner.Unsigned tag(CombinedStatement part, TagSigner signer, Instant now) {
        CombinedStatement.Section first = part.sections().getFirst();
        byte[] text = rounds.size() == 1 ? first.statement().render() : part.render();
        // A signature of several plans may count for some of them only.
        Optional<Roster> roster = decision.equals("reject")
                ? signer.remote().roster()
                : signer.roster().filter(any -> rounds.size() == 1);
        VoteVerifier.Known known = new VoteVerifier.Known(
                first.statement(),
                roster,
                Optional.of(first.previewCommit()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new TagSigner.Unsigned(
                part.sections().stream()
                        .map(round ->
                                free(signer.remote().git(), round.statement().tagPrefix() + signer.person()))
                        .toList(),
                first.previewCommit(),
                DataConfirmation.fill(
                        new String(text, StandardCharsets.US_ASCII),
                        decision,
                        typed.stream().filter(part.destroys()::contains).toList()),
                tag -> VoteVerifier.inspect(known, tag, now).finding().map(VoteFinding::message));
    }

    /**
     * Votes of one person in one round are numbered from the first, because Git cannot keep a ref and refs below it
     * side by side: after {@code r1/ada} there could be no {@code r1/ada/2}.
     */
    private static String free(GitWork git, String ref) {
        int n = 1;
        while (git.succeeds("rev-parse", "-q", "--verify", ref + "/" + n)) {
            n++;
        }
        return ref + "/" + n;
    }
}
