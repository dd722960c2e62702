package dev.holdpoint.cli.route;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.proposal.ProtectionLoss;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsProposal;
import java.util.List;

/** Makes a signer confirm the edits that were shown. */
record SigningPrompt(UserTerminal terminal) {
    /** Returns only if the signer agrees. */
    void confirm(SettingsProposal proposal) {
        for (SettingsEdit edit : proposal.edits()) {
            if (edit.signers().isEmpty()
                    && edit.newLifts().stream().anyMatch(lift -> lift.backup != null || lift.dataNotNeeded != null)) {
                throw UserError.refused(
                        "nothing was signed: this draft states facts about a backup that no signer has entered. Close it, and lift the guard yourself with the command in the change's refusal");
            }
        }
        type(proposal.losses().stream().map(ProtectionLoss::subject).distinct().toList());
        proposal.edits().stream()
                .flatMap(edit -> edit.newLifts().stream())
                .filter(lift -> lift.backup != null)
                .forEach(lift -> demand(
                        "Look up the backup of " + lift.address + " yourself, and type its name: ", lift.backup.copy));
        if (proposal.losses().isEmpty() && !terminal.confirms("Sign this?")) {
            throw new UserError(Exit.HUMANS, "nothing was signed");
        }
    }

    /** Makes the signer type each address or name that loses protection. */
    void type(List<String> subjects) {
        subjects.forEach(subject -> demand("To sign that it loses protection, type " + subject + ": ", subject));
    }

    private void demand(String question, String expected) {
        String typed = terminal.ask(Sentences.visible(question));
        if (typed.isEmpty() || !typed.equals(expected.strip())) {
            throw new UserError(Exit.HUMANS, Sentences.visible("nothing was signed: you did not type " + expected));
        }
    }
}
