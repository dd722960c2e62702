package dev.holdpoint.controller.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EffectName;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommentCommandTest {
    private static final CommentCommand.Plan PLAN =
            new CommentCommand.Plan(Optional.empty(), List.of(), Map.of(), false, PlanScope.WHOLE);

    private static Optional<CommentCommand.Request> read(String text) {
        return CommentCommand.of(new Forge.UserComment(1, 2, text, Instant.EPOCH, false))
                .map(CommentCommand::request);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/holdpoint plan",
                "\uFEFF/holdpoint plan\r\n",
                "\n  /Holdpoint\u00a0PLAN  \r\nbecause it failed",
                "/holdpoint\tplan --"
            })
    void a_command_is_read_as_people_type_it(String text) {
        assertThat(read(text)).contains(PLAN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "> /holdpoint plan", "Try\n/holdpoint plan", "`/holdpoint plan`", "/holdpointer plan"})
    void a_quoted_or_later_command_is_none(String text) {
        assertThat(read(text)).isEmpty();
    }

    @Test
    void addresses_keep_their_keys_and_lose_a_shells_quotes() {
        assertThat(
                        read(
                                "/holdpoint plan -- -replace='a.b[\"x y\"]' --replace=\"c.d\" -replace=c.d -expect=Delete:3 -decommission"))
                .contains(new CommentCommand.Plan(
                        Optional.empty(),
                        List.of("a.b[\"x y\"]", "c.d"),
                        Map.of(EffectName.Delete, 3),
                        true,
                        PlanScope.WHOLE));
    }

    @Test
    void an_unknown_word_is_named() {
        assertThat(read("/holdpoint plan -exclude=a.b"))
                .contains(new CommentCommand.Invalid(CommandProblem.UNKNOWN, "-exclude=a.b"));
    }

    @Test
    void help_needs_no_verb_and_cancel_withdraws() {
        assertThat(read("/holdpoint")).contains(new CommentCommand.Help()).isEqualTo(read("/holdpoint help"));
        assertThat(read("/holdpoint cancel not needed")).contains(new CommentCommand.Withdraw());
    }

    @Test
    void too_many_addresses_are_refused() {
        assertThat(read("/holdpoint plan" + " -replace=a.b".repeat(100_000)))
                .contains(new CommentCommand.Invalid(CommandProblem.TOO_MANY, ""));
    }

    @Test
    void allow_takes_the_full_commits_up_to_the_first_other_word() {
        List<String> commits = List.of("a".repeat(40), "b".repeat(40));
        assertThat(read("/holdpoint allow " + String.join(" ", commits) + " not " + "c".repeat(40)))
                .contains(new CommentCommand.Allow(commits));
    }
}
