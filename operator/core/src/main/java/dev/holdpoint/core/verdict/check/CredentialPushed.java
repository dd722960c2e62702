package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Flags the credentials that a change's edits have brought to the forge. */
final class CredentialPushed implements Check {
    static final Rule RULE = new Rule(
            ScanFinding.CREDENTIAL,
            Rule.Group.ATTENTION,
            "an added line has a credential",
            "with `maintenance`, ask: high, or normal if only its name is suspicious; otherwise note",
            "Git keeps deleted lines.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.scan().stream()
                .filter(found -> found.rule().equals(RULE.name()))
                .map(found -> (seen.terms().maintenance()
                                ? RULE.ask(found.weight() == ScanFinding.Weight.ASK ? Tier.HIGH : Tier.NORMAL)
                                : RULE.note(Tier.NONE))
                        .at(found.place())
                        .saw(found.saw())
                        .requester(
                                "Have the credential revoked (docs/operate/disaster-recovery.md#a-leaked-secret).",
                                found.remedy()))
                .toList();
    }
}
