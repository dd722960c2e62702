package dev.holdpoint.ports.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.git.CommitDraft.Ident;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommitStyleTest {
    private static final CommitStyle STYLE =
            new CommitStyle(Optional.of("bot@example.com"), Optional.of("audit@example.com"), Optional.of("INFRA-1"));
    private static final Ident OPERATOR = new Ident("Holdpoint", CommitStyle.OPERATOR);

    private static CommitDraft by(Ident author, Ident committer) {
        return new CommitDraft(
                List.of(),
                Optional.empty(),
                new TreeMap<>(),
                author,
                committer,
                Instant.EPOCH,
                "Resize\n\nHoldpoint-Change: a/b\n",
                Optional.empty());
    }

    @Test
    void a_requester_becomes_a_co_author_once() {
        CommitDraft styled = STYLE.applyTo(by(new Ident("claude", "claude" + Requester.DOMAIN), OPERATOR));

        assertThat(styled.author()).isEqualTo(new Ident("claude", "bot@example.com"));
        assertThat(styled.committer().email()).isEqualTo("bot@example.com");
        assertThat(styled.message())
                .isEqualTo("INFRA-1 Resize\n\nHoldpoint-Change: a/b\nCo-authored-by: claude <claude" + Requester.DOMAIN
                        + ">\n");
        assertThat(STYLE.applyTo(styled)).isEqualTo(styled);
    }

    @Test
    void each_role_has_its_own_address_and_people_keep_theirs() {
        Ident ada = new Ident("Ada", "ada@example.com");
        CommitDraft styled = STYLE.applyTo(by(ada, new Ident("Holdpoint", CommitStyle.ATTESTOR)));

        assertThat(styled.author()).isEqualTo(ada);
        assertThat(styled.committer().email()).isEqualTo("audit@example.com");
        assertThat(STYLE.isOperator("audit@example.com")).isFalse();
    }

    @Test
    void the_default_changes_nothing() {
        CommitDraft draft = by(new Ident("claude", "claude" + Requester.DOMAIN), OPERATOR);

        assertThat(CommitStyle.DEFAULT.applyTo(draft)).isEqualTo(draft);
    }
}
