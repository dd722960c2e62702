package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the command with which a person approves several imports at once. */
final class ImportApproval {
    private ImportApproval() {}

    /** @param checkout a folder in a clone of the imports' repository */
    static String command(List<InfrastructureChange> imports, Path checkout) {
        List<ChangeId> names = imports.stream().map(ChangeIds::of).toList();
        String changes = names.stream().map(ChangeId::toString).collect(Collectors.joining(" "));
        if (imports.size() == 1) {
            return CommandText.approve(changes, imports.getFirst().getStatus().plan.digest);
        }
        ChangeRemote remote = new ChangeRemote(new Clone(checkout, Map.of("GIT_TERMINAL_PROMPT", "0")), "origin");
        try {
            List<CombinedStatement.Section> rounds = new ArrayList<>();
            for (ChangeId name : names) {
                String head = remote.fetch(name);
                rounds.add(new CombinedStatement.Section(remote.round(name, head), head));
            }
            return CommandText.approve(
                    changes, new CombinedStatement(rounds).digest().hex());
        } catch (UserError | Unavailable | Stalled e) {
            // An importer needs no access to Git. Without --plan, `approve` shows the digest and asks for it.
            return "holdpoint approve " + changes;
        }
    }
}
