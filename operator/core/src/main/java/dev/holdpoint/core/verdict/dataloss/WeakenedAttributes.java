package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Unmatched;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.CleanupPolicy;
import dev.holdpoint.core.verdict.attributes.EffectiveSettings;
import dev.holdpoint.core.verdict.attributes.EffectiveSettings.Setting;
import dev.holdpoint.core.verdict.attributes.GroupedValues;
import dev.holdpoint.core.verdict.attributes.NameHeuristic;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A protection that an update weakens, recognized by the attribute's name at any depth. Providers add attributes faster
 * than a catalog can list them, and many types are in no catalog.
 *
 * @param path names joined by dots, without indices
 * @param before the old value, for display; empty if it is secret
 * @param after the new value, for display
 * @param backup whether the attribute serves to recover lost data
 * @param loss the data that is then deleted, as a clause; empty if the name does not tell
 */
public record WeakenedAttributes(String path, String before, String after, boolean backup, String loss) {
    private static final Pattern BACKUP = Pattern.compile(
            "backup|snapshot|recover|retention|retain|persist|versioning|soft_?delete|(^|[._])keep",
            Pattern.CASE_INSENSITIVE);

    /** Switches, numbers and times: what else stands there may be anything. */
    private static final Pattern SHORT = Pattern.compile(
            "[A-Za-z0-9._-]{1,24}|(compact|delete), ?(compact|delete)|ELBSecurityPolicy-[A-Za-z0-9-]{1,40}");

    private static final Pattern OF_BACKUPS = Pattern.compile("backup|snapshot");

    /** Each thing is one setting of a server, which has that setting anyway. */
    private static final Pattern SETTING =
            Pattern.compile(".+_(configuration|setting|global_variable|account_parameter)");

    /** What a provider encrypts by itself, until somebody names a key for it. */
    private static final Pattern MANAGED = Pattern.compile("(^|[._])managed_(sse|encryption)");

    /** Types of records by which others answer for a name. */
    private static final Set<String> DELEGATING = Set.of("NS", "MX");

    private static final Pattern DELEGATING_TYPE = Pattern.compile(".+_(ns|mx)_record(_set)?");

    /** Where a record says what it leads to. */
    private static final Pattern TARGETS = Pattern.compile("records|rrdatas|content|value|record\\.exchange");

    private static final String UNSEEN = "its earlier value";
    private static final Value ON = new Value.Text("on");
    private static final Value OFF = new Value.Text("off");

    private WeakenedAttributes(String path, String before, String after, boolean backup) {
        this(path, before, after, backup, "");
    }

    /** @param shown the old value, for display */
    private static WeakenedAttributes of(
            ClassifiedChange one, String path, String shown, List<Value> before, List<Value> after) {
        String loss = NameHeuristic.of(path) == NameHeuristic.CLEANS
                ? CleanupPolicy.loss(before, after).orElse("")
                : "";
        return new WeakenedAttributes(
                path, shown, word(after, before), !loss.isEmpty() || isOfBackups(one, path), loss);
    }

    /** All of one action; where a thing is made, only what it sets elsewhere. */
    public static List<WeakenedAttributes> in(CheckInput seen, ClassifiedChange one) {
        if (one.action().effect() == Effect.CREATE) {
            return newSetting(seen, one);
        }
        return seen.made()
                .once(Computed.class, Computed::new)
                .byChange
                .computeIfAbsent(one, any -> changed(seen.terms().catalog(), one));
    }

    private static List<WeakenedAttributes> changed(Catalog catalog, ClassifiedChange one) {
        if (!(one.action().before().bare() instanceof Value.Fields(var old))
                || !(one.action().after().bare() instanceof Value.Fields(var now))) {
            return List.of();
        }
        List<WeakenedAttributes> found = new ArrayList<>();
        for (String attribute : old.keySet()) {
            // That a whole thing is switched off is told by what it then does no more.
            if (!old.get(attribute).equals(now.get(attribute)) && !AutomationDiff.isSwitch(attribute)) {
                Map<String, List<Value>> after = GroupedValues.of(catalog, attribute, now);
                GroupedValues.of(catalog, attribute, old).forEach((path, values) -> {
                    List<Value> then = after.getOrDefault(path, List.of());
                    if (!values.equals(then)
                            && telling(one, path).lowers(values, then)
                            && !one.facts().names(path)
                            && !hasOwnKey(path, now)) {
                        found.add(of(one, path, word(values, then), values, then));
                    }
                });
            }
        }
        // The same setting is seen once in its file, and once as it comes out in the end.
        Set<String> told = found.stream().map(WeakenedAttributes::path).collect(Collectors.toSet());
        overDefaults(catalog, one).filter(hint -> !told.contains(hint.path())).forEach(found::add);
        return shown(one, found);
    }

    /** What is written for the first time had a value all the same: the chart's, or the broker's. */
    private static Stream<WeakenedAttributes> overDefaults(Catalog catalog, ClassifiedChange one) {
        List<String> attributes = one.facts().traits().settings();
        if (attributes.isEmpty()) {
            return Stream.empty();
        }
        Map<String, Setting> before =
                EffectiveSettings.of(catalog, attributes, one.action().before().bare());
        return EffectiveSettings.of(catalog, attributes, one.action().after().bare()).entrySet().stream()
                .flatMap(now ->
                        lowered(
                                one,
                                now.getValue(),
                                Optional.ofNullable(before.get(now.getKey())).map(Setting::values))
                                .stream());
    }

    private static Optional<WeakenedAttributes> lowered(
            ClassifiedChange one, Setting now, Optional<List<Value>> before) {
        if (before.equals(Optional.of(now.values()))) {
            return Optional.empty();
        }
        if (now.path().equals(now.attribute()) && now.values().contains(Value.unknown())) {
            String what = now.values().stream().allMatch(Value.unknown()::equals)
                    ? "a value known only after apply"
                    : "an unreadable document";
            return Optional.of(new WeakenedAttributes(now.path(), UNSEEN, what, false));
        }
        NameHeuristic telling = NameHeuristic.of(now.path());
        List<Value> was = before.orElse(List.of());
        return (before.isEmpty() ? telling.mayLower(now.values()) : telling.lowers(was, now.values()))
                ? Optional.of(
                        of(one, now.path(), before.isEmpty() ? UNSEEN : word(was, now.values()), was, now.values()))
                : Optional.empty();
    }

    /** Of a document that is secret as a whole, neither names nor values are told: no redaction knows them one by one. */
    private static List<WeakenedAttributes> shown(ClassifiedChange one, List<WeakenedAttributes> found) {
        Map<String, Boolean> secret = new HashMap<>();
        return found.stream()
                .map(hint -> {
                    String attribute = hint.path().split("\\.", 2)[0];
                    return secret.computeIfAbsent(
                                    attribute,
                                    name -> isSecret(one.action().before(), name)
                                            || isSecret(one.action().after(), name))
                            ? new WeakenedAttributes(attribute, "", "", hint.backup())
                            : hint;
                })
                .distinct()
                .toList();
    }

    private static boolean isSecret(Value resource, String attribute) {
        Value value = resource.at(attribute).getFirst();
        return value instanceof Value.Secret
                || (value instanceof Value.Many(var items) && items.stream().anyMatch(Value.Secret.class::isInstance));
    }

    /** Whoever answers for a part of a domain, or takes its mail in, is no target among others. */
    private static NameHeuristic telling(ClassifiedChange one, String path) {
        boolean leads = one.facts().holds() == Holds.ROUTING
                && TARGETS.matcher(path).matches()
                && (DELEGATING_TYPE.matcher(one.action().type()).matches()
                        || one.action()
                                .after()
                                .bare()
                                .at("type")
                                .getFirst()
                                .plain()
                                .filter(DELEGATING::contains)
                                .isPresent());
        return leads ? NameHeuristic.LEADS : NameHeuristic.of(path);
    }

    /** Made switched off, over whatever it was: there is no value before. */
    private static List<WeakenedAttributes> newSetting(CheckInput seen, ClassifiedChange one) {
        if (!SETTING.matcher(one.action().type()).matches()
                || !(one.action().after().bare() instanceof Value.Fields(var now))) {
            return List.of();
        }
        List<Value> set = List.of(now.getOrDefault(GroupedValues.SETTING, Value.nothing()));
        return GroupedValues.setting(now).stream()
                .filter(name -> NameHeuristic.of(name).lowers(List.of(ON), set)
                        || NameHeuristic.of(name).lowers(List.of(OFF), set))
                .filter(name ->
                        now.keySet().stream().noneMatch(attribute -> ReferenceTarget.isNew(seen, one, attribute)))
                .map(name -> new WeakenedAttributes(name, UNSEEN, word(set, List.of()), isOfBackups(one, name)))
                .toList();
    }

    private static boolean isOfBackups(ClassifiedChange one, String path) {
        return BACKUP.matcher(path).find()
                && (one.facts().holds().stateful()
                        || OF_BACKUPS.matcher(one.action().type()).find());
    }

    private static boolean hasOwnKey(String path, Map<String, Value> resource) {
        return MANAGED.matcher(path).find()
                && resource.entrySet().stream()
                        .anyMatch(one -> one.getKey().startsWith("kms_")
                                && !one.getValue().isEmpty());
    }

    /** What one side has and the other has not. */
    private static String word(List<Value> values, List<Value> others) {
        List<Integer> own = Unmatched.places(values, others);
        return switch (own.size()) {
            case 0 -> "nothing";
            case 1 ->
                values.get(own.getFirst())
                        .plain()
                        .filter(text -> SHORT.matcher(text).matches())
                        .map(text -> text.matches("true|false|[0-9.-]+") ? text : FindingPhrases.quoted(text))
                        .orElse("something");
            default -> "several values";
        };
    }

    /** For people, in the middle of a sentence. */
    public String words() {
        return before.isEmpty()
                ? "a setting inside `" + FindingPhrases.place(path) + "`, which is marked as sensitive, is lowered"
                : "`" + FindingPhrases.place(path) + "` changes"
                        + (before.equals(after) ? "" : " from " + before + " to " + after)
                        + (loss.isEmpty() ? "" : ", so " + loss);
    }

    /** Shared by the checks of one plan: each changed value is matched against a dozen patterns. */
    private static final class Computed {
        private final Map<ClassifiedChange, List<WeakenedAttributes>> byChange =
                Collections.synchronizedMap(new IdentityHashMap<>());
    }
}
