package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.scan.AwsLogin;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the AWS roles that a stack's providers, remote states and Terragrunt unit assume, and reports those that it does not list. */
final class RoleNeeds {
    private final Set<String> ofProviders = new TreeSet<>();
    private final Set<String> narrowed = new TreeSet<>();

    /** The logins of the remote states, each with its state's address. */
    private final List<Map.Entry<Optional<String>, AwsLogin>> ofStates = new ArrayList<>();

    private Optional<String> ofUnit = Optional.empty();
    private boolean computed;

    void addProvider(AwsLogin login) {
        arn(login).ifPresent(ofProviders::add);
    }

    void addRemoteState(Optional<String> address, UnitValue config) {
        // A configuration that is computed as a whole gives no sign of a role.
        if (config instanceof UnitValue.Obj object) {
            ofStates.add(Map.entry(address, AwsLogin.ofBackend(new UnitValue.Obj(object.members(), false))));
        }
    }

    void addUnit(TerragruntUnit unit) {
        ofUnit = unit.role();
        computed |= unit.generated().stream().anyMatch(it -> it.contents().isEmpty() && it.namesRole());
    }

    private Optional<String> arn(AwsLogin login) {
        Optional<String> arn = login.role().string().filter(AwsRoles::isArn).filter(it -> it.matches(AwsProfile.NAME));
        computed |= arn.isEmpty() && !login.role().isAbsent();
        arn.filter(any -> login.sessionPolicy()).ifPresent(narrowed::add);
        return arn;
    }

    /** Completes the stack's use of its cloud, once its upstreams are known. Holdpoint serves those, so they need no role. */
    void settle(StackDraft draft, boolean observes) {
        CloudUse use = draft.cloudUse;
        Set<String> reading = new TreeSet<>();
        Set<String> profiles = new TreeSet<>(use.awsProfiles());
        for (Map.Entry<Optional<String>, AwsLogin> state : ofStates) {
            AwsLogin login = state.getValue();
            if (observes
                    || state.getKey()
                            .filter(address -> draft.upstreams().stream().anyMatch(it -> address.equals(it.address)))
                            .isEmpty()) {
                arn(login).ifPresent(reading::add);
                login.profile()
                        .string()
                        .filter(name -> login.role().isAbsent() && name.matches(AwsProfile.NAME))
                        .ifPresent(profiles::add);
            }
        }
        RoleUse roles = new RoleUse(ofProviders, reading, ofUnit, computed);
        Set<CloudUse.Cloud> clouds = EnumSet.noneOf(CloudUse.Cloud.class);
        clouds.addAll(use.clouds());
        if (!roles.all().isEmpty() || !profiles.isEmpty()) {
            clouds.add(CloudUse.Cloud.AWS);
        }
        draft.cloudUse =
                new CloudUse(clouds, profiles, use.awsWithoutProfile(), use.lacksAwsRegion(), use.awsRegion(), roles);
        narrowed.forEach(
                role -> draft.notes.add(
                        "The session policy for " + role
                                + " is dropped, so applies get all permissions of the apply role. Narrow that role if the policy matters."));
    }

    /** Reports the roles that the stack's {@code cloud} does not list. */
    static void report(StackDraft draft) {
        RoleUse use = draft.cloudUse.awsRoles();
        List<String> listed = AwsRoles.profiles(draft.spec).stream()
                .map(it -> it.name)
                .filter(AwsRoles::isArn)
                .toList();
        use.all().stream()
                .filter(role -> !listed.contains(role))
                .forEach(
                        role -> draft.need(
                                NeedKind.CREDENTIAL,
                                "role " + role,
                                use.ofUnit().equals(Optional.of(role))
                                        ? "The code needs no edit. Set cloud to a plan role and an apply role in that account, as init does."
                                        : "The code needs no edit. List the ARN in cloud.awsProfiles with a plan role and an apply role, as init does."));
        if (use.computed() && use.all().containsAll(listed)) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    "computed role",
                    "Only a run can compute the ARN in an assume_role. Give init each such role with --aws-profile STACK=ARN, or list it in cloud.awsProfiles.");
        }
    }
}
