package dev.holdpoint.attestor.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnappliedInputChangesTest {
    private GitShop git;
    private Path clone;
    private History history;

    @Test
    void a_checkpoint_keeps_every_member_of_a_squashed_group_that_edited_a_stacks_inputs(@TempDir Path folder) {
        git = new GitShop(folder);
        clone = git.clone("ada");
        history = git.append(git.shop.founding().toArray(Fact[]::new));
        String first = commit("shop/main.tf");
        applied("first", Shop.STACK, first, first);
        String unrelated = commit("dns/main.tf");
        applied("unrelated", "dns", unrelated, unrelated);
        String shared = commit("shop/shared.tf");
        String member = commit("mail/main.tf");
        shell("git push -q origin HEAD:" + RefNames.APPLIED + " && git reset -q --soft " + unrelated);
        String squash = commit("shop/shared.tf");
        shell("git push -q origin HEAD:refs/heads/main");
        applied("edits-the-inputs", "web", shared, squash);
        applied("same-group", "mail", member, squash);

        try (JGitRepository repository = git.repository(RefScope.ofRole("main"))) {
            assertThat(new UnappliedInputChanges(history, repository, repository.fetch(), squash)
                            .of(List.of(git.shop.stack(1))))
                    .containsExactlyInAnyOrder("edits-the-inputs", "same-group");
        }
    }

    private String commit(String file) {
        return shell(
                "mkdir -p $(dirname " + file + ") && echo 'locals {}' >" + file
                        + " && git add . && git -c user.name=ada -c user.email=ada@shop.example commit -qm Edit && git rev-parse HEAD");
    }

    private String shell(String command) {
        return Processes.must(clone, "sh", "-ec", command).strip();
    }

    private void applied(String name, String stack, String commit, String merge) {
        git.shop.changeCommit = commit;
        ApprovalStatement template = git.shop.template(name, name, 1);
        VoteRecorded usual = git.shop.vote("ada", "approve", template);
        VoteContext poll =
                new VoteContext(template, Shop.PREVIEW, stack, usual.poll().origin());
        PlanApproved.Place place = new PlanApproved.Place(stack, 1);
        history = Chain.expecting(
                history,
                Shop.NOW,
                List.of(
                        new VoteRecorded(poll, "ada", Decision.APPROVE, usual.key(), usual.tag()),
                        new PlanApproved(
                                template,
                                Shop.PREVIEW,
                                place,
                                new PlanApproved.Tally(new Quorum(1, 1, false), List.of("ada")),
                                Enclosed.of(Shop.REVIEW)),
                        new PodIntended(place, name),
                        new ChangeEnded(
                                ChangeEnded.End.APPLIED,
                                new ChangeEnded.Subject("agents/" + name, name, 1),
                                Optional.of(new ChangeEnded.Order(
                                        place, template.pins().plan())),
                                Optional.of(new ChangeEnded.StateMove(stack, 0, 1)),
                                Optional.of(merge),
                                "")));
    }
}
