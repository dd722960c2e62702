package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.EndingRule;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsReferences;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.proposal.RosterKeys;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reports whether each settings object is in force. One that no stack uses breaks nothing. */
public final class SettingsFindings {
    private SettingsFindings() {}

    public static List<Finding> of(KubernetesClient client) {
        Map<String, CustomResource<?, ? extends SettingsStatus>> all = new LinkedHashMap<>();
        Stream.of(
                        ApproverRoster.class,
                        ChangeRepository.class,
                        ChangePolicy.class,
                        InfrastructureStack.class,
                        DeletionGuard.class)
                .flatMap(kind -> client.resources(kind).list().getItems().stream())
                .forEach(it -> all.put(it.getKind() + " " + it.getMetadata().getName(), it));
        SettingsReferences references = new SettingsReferences(all.values().stream()
                .filter(InfrastructureStack.class::isInstance)
                .map(InfrastructureStack.class::cast)
                .toList());
        List<Finding> findings = new ArrayList<>();
        all.forEach((id, object) ->
                findings.add(references.isUnused(object) ? unused(id, object) : used(id, object, all.keySet())));
        all.forEach((id, object) -> {
            if (object instanceof ChangePolicy policy && !references.isUnused(policy)) {
                EditionFindings.of(id, policy.getSpec()).ifPresent(findings::add);
                findings.addAll(endingRules(id, policy));
            }
        });
        all.values().forEach(object -> findings.addAll(spareKeys(object)));
        all.forEach((id, object) -> Stream.ofNullable(object.getStatus())
                .filter(it -> Takeovers.refusal(it).isEmpty())
                .flatMap(it -> Stream.ofNullable(it.undelivered))
                .flatMap(List::stream)
                .forEach(it -> findings.add(Finding.warning(
                        id + " has merged settings that are not in force: "
                                + Sentences.visible(String.valueOf(it.message)),
                        "read them with `holdpoint settings approve` in a clone; sign, correct or revert them"))));
        return findings;
    }

    private static List<Finding> endingRules(String id, ChangePolicy policy) {
        return EndingRule.of(policy).stream()
                .map(rule -> Finding.warning(
                        id + ": " + Sentences.visible(rule.message),
                        EndingRule.REMEDY + " (docs/policy/auto-approval.md#renew-a-rule)"))
                .toList();
    }

    /** A warning, so that `--strict` passes where it did. */
    private static List<Finding> spareKeys(HasMetadata object) {
        return object instanceof ApproverRoster roster
                ? new CanonicalSettings()
                        .roster(roster).ok().map(RosterKeys::withoutSpare).orElse(List.of()).stream()
                                .map(name -> Finding.warning(
                                        "if " + name + " loses their only key, the settings can never change again",
                                        "create a spare key with `ssh-keygen -f spare`, keep it offline, and add it with `holdpoint roster add "
                                                + name + " --public-key spare.pub`; or add another signer"))
                                .toList()
                : List.of();
    }

    private static Finding used(String id, CustomResource<?, ? extends SettingsStatus> object, Set<String> existing) {
        return SettingsReferences.missing(object, existing)
                .map(missing -> Finding.ill(
                        id + " names " + missing + ", which does not exist",
                        "apply " + missing + ", or correct the name in the stack"))
                .or(() -> SettingsProblem.of(object)
                        .map(it -> ofStack(
                                object,
                                Finding.ill(id + ": " + it.message(), it.cause().remedy()),
                                it.message())))
                .orElseGet(() -> ofStack(object, Finding.well(id + " is in force"), "these stacks are in force"));
    }

    private static Finding ofStack(HasMetadata object, Finding finding, String forSeveral) {
        return object instanceof InfrastructureStack
                ? finding.of(object.getMetadata().getName(), forSeveral)
                : finding;
    }

    private static Finding unused(String id, CustomResource<?, ? extends SettingsStatus> object) {
        if (object instanceof DeletionGuard guard) {
            return Finding.todo(
                    id + " protects nothing: there is no stack " + guard.getSpec().stack,
                    "add that stack, correct spec.stack, or delete the guard (docs/operate/two-person-operations.md)");
        }
        String what = id + " is not used by any stack";
        return SettingsProblem.of(object)
                .filter(it -> it.cause() != SettingsProblem.Cause.UNREPORTED)
                .map(it ->
                        Finding.warning(what + "; " + it.message(), it.cause().remedy()))
                .orElseGet(() -> Finding.well(what));
    }
}
