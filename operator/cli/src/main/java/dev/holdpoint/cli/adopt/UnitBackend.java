package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.UnitVariable;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.core.scan.terragrunt.UnitOutline;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the backend that a Terragrunt unit sets with {@code remote_state}, or in a file that only a run can generate. */
record UnitBackend(RepositoryIndex index, StackDraft draft, TerragruntUnit unit) {
    private static final Pattern BLOCK = Pattern.compile("(?m)^\\h*backend\\h+\"(\\w+)\"\\h*\\{");

    /** @param settings as {@link StackDraft#backendSettings} has them */
    record Backend(String type, Map<String, String> settings) {
        boolean isKnown() {
            return RemoteStateAddress.of(type, settings, "default")
                    .filter(it -> !it.contains(RemoteStateAddress.UNKNOWN))
                    .isPresent();
        }
    }

    /** Empty if the scan sees all that there is. A stack cannot observe an address that waits for {@code --env}. */
    Optional<Backend> find(boolean observe) {
        Map<String, String> environment = new HashMap<>();
        Objects.requireNonNullElse(draft.spec.terragrunt.env, List.<UnitVariable>of())
                .forEach(it -> environment.put(it.name, it.value));
        Optional<Backend> found = with(environment, draft.notes::add);
        if (observe && found.filter(it -> !it.isKnown()).isPresent()) {
            awaitEnvironment(environment);
        }
        return found;
    }

    /** Reports the variables without which the address stays unknown, if others would do. */
    private void awaitEnvironment(Map<String, String> given) {
        Map<String, String> all = new HashMap<>(given);
        unit.environmentNames().stream()
                .filter(UnitEnvironment::canBeSet)
                .forEach(name -> all.putIfAbsent(name, "any"));
        if (!isKnownWith(all)) {
            return;
        }
        draft.complete = false;
        for (String name : unit.environmentNames()) {
            Map<String, String> others = new HashMap<>(all);
            if (!given.containsKey(name) && others.remove(name) != null && !isKnownWith(others)) {
                draft.need(
                        NeedKind.VARIABLE,
                        name,
                        "The state's address depends on it. Run this again with --env " + name + "=VALUE.");
            }
        }
    }

    /** The values are made up, so a text that they make invalid is no fault of the unit. */
    private boolean isKnownWith(Map<String, String> environment) {
        return with(environment, note -> {}).filter(Backend::isKnown).isPresent();
    }

    private static UnitValue decode(String function, String text, Consumer<String> notes) {
        return switch (DataFiles.decode(function, text)) {
            case Parsed.Ok<UnitValue>(var value) -> value;
            case Parsed.Bad<UnitValue>(var reason) -> {
                notes.accept("The unit's " + function + " gets an invalid text (" + reason
                        + "), so its values are unknown.");
                yield UnitValue.Special.UNKNOWN;
            }
        };
    }

    private Optional<Backend> with(Map<String, String> environment, Consumer<String> notes) {
        List<String> computed = unit.generated().stream()
                .filter(it -> it.contents().isEmpty())
                .map(TerragruntUnit.Generated::name)
                .toList();
        if (unit.backend().isEmpty() && computed.isEmpty()) {
            return Optional.empty();
        }
        UnitOutline outline = UnitOutline.read(
                index::list, draft.spec.path, environment, (function, text) -> decode(function, text, notes));
        if (unit.backend().isPresent()) {
            // The scan's values include those from the defaults that the unit cannot be read without.
            Map<String, String> settings = new HashMap<>(RemoteStateAddress.settings(outline.backendConfig()));
            RemoteStateAddress.settings(unit.backendConfig())
                    .forEach((name, value) -> settings.merge(
                            name, value, (ours, scans) -> ours.equals(RemoteStateAddress.UNKNOWN) ? scans : ours));
            return Optional.of(new Backend(unit.backend().get().split(" ", 2)[0], settings));
        }
        List<Optional<Body>> files = computed.stream()
                .map(name ->
                        ConfigurationParser.parse(name, outline.generated().getOrDefault(name, UnitOutline.GAP) + "\n"))
                .toList();
        return files.stream()
                .flatMap(file -> file.flatMap(Blocks::backend).stream())
                .findFirst()
                .map(UnitBackend::of)
                .or(() -> files.stream().allMatch(Optional::isPresent) ? Optional.empty() : inTemplates());
    }

    private static Backend of(Block block) {
        Map<String, String> settings = StateNeeds.settings(block, UnitEvaluator::literal);
        settings.replaceAll((name, value) -> value.contains(UnitOutline.GAP) ? RemoteStateAddress.UNKNOWN : value);
        return new Backend(StateNeeds.type(block), settings);
    }

    /** Only the type, for a file that cannot be put together. */
    private Optional<Backend> inTemplates() {
        return unit.files().stream()
                .flatMap(file -> index.text(file).flatMap(Parsed::ok).stream())
                .flatMap(text -> BLOCK.matcher(text).results())
                .findFirst()
                .map(block -> new Backend(block.group(1), Map.of()));
    }
}
