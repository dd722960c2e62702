package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Phrase;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.ResourceName;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says which resources an action harms, and how. Guards and lifts, of this stack and of others, know no other harms. */
public final class Harms {
    private static final Pattern LOG_RETENTION = Pattern.compile("(?i)\\w*_log(ging)?_\\w* .*retention.*");
    private static final Pattern RESTORE_TARGET = Pattern.compile("(target|destination)_.+");
    private static final String STATEMENTS = "ddl";

    /** The harms that an action does to a resource that may have another address, or be in another stack. */
    public record Aimed(CloudTarget target, List<Harm> harms) {}

    private final CheckInput seen;
    private final ClassifiedChange one;
    private final PlannedAction action;

    /** By attribute, which may have thousands of rules or columns. */
    private final Map<String, Boolean> sensitive = new HashMap<>();

    public Harms(CheckInput seen, ClassifiedChange one) {
        this.seen = seen;
        this.one = one;
        this.action = one.action();
    }

    /** The harm of a resource that the refresh did not find. */
    static List<Harm> ofMissing() {
        return List.of(Harm.of(LiftScope.Kind.FORGET, "drop it from the state, because the refresh did not find it"));
    }

    /** The harms to the action's own resource, the worst first. */
    public List<Harm> own() {
        List<Harm> harms = new ArrayList<>();
        if (action.effect() == Effect.FORGET) {
            harms.add(Harm.of(
                    LiftScope.Kind.FORGET,
                    "remove it from " + (one.member().isPresent() ? "its CloudFormation stack" : "the state")));
        } else if (action.effect().isLoss() && (!one.renewed() || one.renamed())) {
            harms.add(new Harm(
                    LiftScope.Kind.DESTROY,
                    "",
                    "",
                    action.effect() == Effect.DEPOSED_DELETE
                            ? "delete a deposed copy of it"
                            : action.effect().word() + " it",
                    one.lost() && one.facts().mayStoreData() ? Harm.Backup.REQUESTED : Harm.Backup.NOT_NEEDED));
        } else if (action.effect() != Effect.CREATE) {
            one.stack()
                    .flatMap(TemplateRole.Stack::unpredictable)
                    .ifPresent(why -> harms.add(Harm.of(LiftScope.Kind.DELETE_DATA, why)));
            if (one.facts().mayStoreData()) {
                harms.addAll(toData());
            }
            LoweredProtection.in(one).stream()
                    .filter(it -> !(isLogRetention(it) && seen.terms().edition().includes(Edition.SECOND)))
                    .sorted(Comparator.comparing(it -> !it.ofContents()))
                    .flatMap(this::lowered)
                    .forEach(harms::add);
        }
        if (action.importing()) {
            harms.add(Harm.of(LiftScope.Kind.IMPORT, "import it"));
        }
        if (action.moves()) {
            harms.add(Harm.of(LiftScope.Kind.MOVE, "move it to another address"));
        }
        return harms;
    }

    /** The harms to its own resource that matter wherever else that resource is managed. */
    Optional<Aimed> toDuplicates() {
        List<Harm> harms = own().stream().filter(Harm::reachesCloud).toList();
        if (harms.isEmpty()) {
            return Optional.empty();
        }
        Catalog catalog = seen.terms().catalog();
        Optional<CloudResource> resource = one.member().isPresent()
                ? TemplateMembers.existing(catalog, one)
                : Optional.of(CloudResource.of(catalog, one));
        return resource.map(it -> new Aimed(new CloudTarget.Same(it), harms));
    }

    /** The harms to the resources that it configures or wipes. */
    List<Aimed> toConfigured() {
        if (action.effect() == Effect.FORGET || one.member().isPresent()) {
            return List.of();
        }
        List<Aimed> found = new ArrayList<>(Wipes.of(seen, one));
        for (String link : links()) {
            List<LoweredProtection> lowered = LoweredProtection.in(seen, one).stream()
                    .filter(it -> it.keeps() && !isLogRetention(it))
                    .toList();
            aim(link, action.after(), toData().stream()).ifPresent(found::add);
            aim(
                            link,
                            action.before().isEmpty() ? action.after() : action.before(),
                            lowered.stream().flatMap(this::lowered))
                    .ifPresent(found::add);
            if (action.effect().isReplace()
                    && !action.before()
                            .bare()
                            .at(link)
                            .equals(action.after().bare().at(link))) {
                aim(
                                link,
                                action.after(),
                                LoweredProtection.reset(seen, one).stream().flatMap(this::lowered))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    /** The harm of forgetting a setting that the guard needs to compare later edits. Only this stack's guards have relied on it. */
    Optional<Aimed> byForgetting() {
        return one.facts()
                .link()
                .filter(any -> action.effect() == Effect.FORGET)
                .flatMap(link -> aim(
                        link,
                        action.before(),
                        ExpiryDiff.filteredUnseen(one).stream()
                                .map(it -> new Harm(
                                        LiftScope.Kind.UNPROTECT,
                                        it.path(),
                                        "",
                                        "stop managing the size or version filter of its expiry rule, which a later edit could then drop unseen",
                                        Harm.Backup.NOT_NEEDED))));
    }

    private List<String> links() {
        if (one.facts().link().isPresent() || !(action.after().bare() instanceof Value.Fields(var fields))) {
            return one.facts().link().stream().toList();
        }
        return fields.keySet().stream()
                .filter(name ->
                        RESTORE_TARGET.matcher(name).matches() && action.type().contains("restore"))
                .toList();
    }

    private Optional<Aimed> aim(String link, Value values, Stream<Harm> all) {
        List<Harm> harms = all.map(it -> it.through(action.type())).toList();
        Value name = values.bare().at(link).getFirst();
        return harms.isEmpty() || name.isEmpty() || (name instanceof Value.Unknown && NewTargets.isNew(seen, one, link))
                ? Optional.empty()
                : Optional.of(new Aimed(CloudTarget.linked(seen, one, link, values), harms));
    }

    /** Creating a resource under a name that exists may adopt or overwrite that resource. */
    Optional<Aimed> byAdoption() {
        boolean arrives = action.effect() == Effect.CREATE || (action.effect().isReplace() && one.renamed());
        if (!arrives || !one.facts().holds().stateful()) {
            return Optional.empty();
        }
        Optional<CloudTarget> target = one.member().isPresent()
                ? TemplateMembers.namesake(seen, one)
                : ResourceName.of(one, action.after().bare()).map(any -> CloudTarget.created(seen, one));
        return target.map(it -> new Aimed(
                it, List.of(Harm.of(LiftScope.Kind.IMPORT, "take it over by creating a resource of the same name"))));
    }

    /** The expiry that the action adds. */
    public List<Harm> expiry() {
        return ExpiryDiff.added(seen, one).stream()
                .map(it ->
                        deletion(it.path(), it.words(), "let more of its data expire, or sooner", Harm.Backup.REQUIRED))
                .toList();
    }

    private List<Harm> toData() {
        List<Harm> harms = new ArrayList<>(expiry());
        Exposed.all(
                        one.facts().traits().acts().getOrDefault(STATEMENTS, Set.of()),
                        STATEMENTS,
                        action.before().bare(),
                        action.after().bare())
                .filter(statement -> !Phrase.of(statement)
                        .spoken()
                        .matches("alter table \\w+ drop (constraint \\w+|row deletion policy|ttl) ?"))
                .forEach(statement -> harms.add(deletion(
                        STATEMENTS, statement, "run a statement that deletes some of its data", Harm.Backup.REQUIRED)));
        for (Overwrite it : Overwrite.in(seen, one)) {
            String attribute = it.path().split("\\.", 2)[0];
            if (harms.stream().noneMatch(harm -> harm.attribute().equals(attribute))) {
                Harm harm = deletion(
                        attribute,
                        "",
                        it.restores()
                                ? "restore a backup over its data"
                                : "run a command that deletes some of its data",
                        Harm.Backup.REQUIRED);
                harms.add(it.known() ? harm : harm.possibly());
            }
        }
        return harms;
    }

    private Stream<Harm> lowered(LoweredProtection lowered) {
        if (!lowered.ofContents()) {
            Harm harm = new Harm(
                    LiftScope.Kind.UNPROTECT,
                    lowered.path(),
                    "",
                    "weaken one of its protections",
                    Harm.Backup.NOT_NEEDED);
            return Stream.of(lowered.isUnknown() ? harm.possibly() : harm);
        }
        List<String> gone = lowered.removedNames();
        String words = lowered.empties() ? "delete its data" : "delete some of its data";
        return (gone.isEmpty() ? Stream.of("") : gone.stream())
                .map(name -> deletion(lowered.path(), name, words, Harm.Backup.REQUESTED))
                .map(harm -> lowered.isUnknown() ? harm.possibly() : harm);
    }

    private Harm deletion(String path, String detail, String words, Harm.Backup backup) {
        boolean hidden = sensitive.computeIfAbsent(
                path.split("\\.", 2)[0],
                name -> seen.traced()
                        .shown(action)
                        .flatMap(it -> Stream.of(it.before(), it.after()))
                        .flatMap(side -> side.at(name).stream())
                        .anyMatch(Marks::hides));
        return new Harm(LiftScope.Kind.DELETE_DATA, path, hidden ? "" : detail, words, backup);
    }

    private boolean isLogRetention(LoweredProtection lowered) {
        return LOG_RETENTION.matcher(action.type() + " " + lowered.path()).matches();
    }
}
