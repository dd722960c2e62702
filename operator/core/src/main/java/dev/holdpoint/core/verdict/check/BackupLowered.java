package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.dataloss.BackupTags;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.dataloss.MajorVersion;
import dev.holdpoint.core.verdict.dataloss.WeakenedAttributes;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Flags changes that weaken backups, such as a shorter retention period. */
final class BackupLowered implements Check {
    static final Rule RULE = new Rule(
            "backup-lowered",
            Rule.Group.WEAKER_PROTECTION,
            "backup retention is shortened, point-in-time recovery or final snapshots are turned off, backup"
                    + " copies are removed, or such a setting is known only after apply; or a tag whose name suggests that"
                    + " backups select by it is removed or changed; or a database changes its major version",
            "ask, critical; high for a machine's tag and for a major version change",
            "Data lost after this may be unrecoverable, and nobody notices until a restore is needed.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        Map<String, List<ClassifiedChange>> untagged = new TreeMap<>();
        for (ClassifiedChange one : seen.classified()) {
            LoweredProtection.in(seen, one).stream()
                    .filter(LoweredProtection::ofBackups)
                    .forEach(lowered -> found.add(ask(one, Tier.CRITICAL, lowered.sentence())));
            WeakenedAttributes.in(seen, one).stream()
                    .filter(WeakenedAttributes::backup)
                    .forEach(hint -> found.add(ask(one, Tier.CRITICAL, hint.words() + ".")));
            upgraded(seen, one).ifPresent(found::add);
            BackupTags.lost(one)
                    .ifPresent(tag -> untagged.computeIfAbsent(tag, any -> new ArrayList<>())
                            .add(one));
        }
        untagged.forEach((tag, resources) -> found.add(untagged(tag, resources)));
        return found;
    }

    /** No engine goes back by itself: it writes anew what it holds. */
    private static Optional<Finding> upgraded(CheckInput seen, ClassifiedChange one) {
        return one.action().effect() == Effect.UPDATE && one.facts().holds() == Holds.DATA
                ? MajorVersion.changed(
                                one.action().type(), one.action().before().bare(), seen.chosen(one))
                        .map(
                                change -> RULE.ask(Tier.HIGH)
                                        .at(one.action())
                                        .saw(change + ", a different major version.")
                                        .because(
                                                "A major upgrade can only be undone from a backup, which loses later writes.")
                                        .approvers(
                                                "Ask whether the upgrade was tested on a copy, with the applications that use it.",
                                                "Take a backup just before the apply, and agree on who decides to roll back, and by when."))
                : Optional.empty();
    }

    /** A tag of the whole configuration goes from hundreds of things at once, and is read once. */
    private static Finding untagged(String tag, List<ClassifiedChange> resources) {
        Optional<ClassifiedChange> data = resources.stream()
                .filter(one -> one.facts().holds() == Holds.DATA)
                .findFirst();
        String which = resources.size() == 1
                ? "it"
                : "these: "
                        + FindingPhrases.list(resources.stream()
                                .map(one -> one.action().address())
                                .toList());
        return ask(
                data.orElse(resources.getFirst()),
                data.isPresent() ? Tier.CRITICAL : Tier.HIGH,
                "`" + FindingPhrases.place(tag)
                        + "` is removed or changed. Backups that select by this tag may then miss " + which + ".");
    }

    private static Finding ask(ClassifiedChange one, Tier tier, String saw) {
        return RULE.ask(tier)
                .at(one.action())
                .saw(saw)
                .approvers(
                        "Ask how else this data can be restored, and when that was last tested.",
                        "The apply may delete older backups at once, so take a copy first.");
    }
}
