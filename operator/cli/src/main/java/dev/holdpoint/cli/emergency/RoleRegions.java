package dev.holdpoint.cli.emergency;

import static dev.holdpoint.cli.emergency.SignedStack.each;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.AwsLogin;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The regions in which an emergency role may be taken. Its module has the region of the account's first stack, and the ledger does not
 * say which stack that was.
 */
final class RoleRegions {
    private final SignedStack stack;
    private final List<EmergencyProfile> needed;
    private final List<SignedStack> all;
    private final Clone clone;
    private final Map<String, List<String>> inCode = new HashMap<>();

    RoleRegions(SignedStack stack, List<EmergencyProfile> needed, List<SignedStack> all, Clone clone) {
        this.stack = stack;
        this.needed = needed;
        this.all = all;
        this.clone = clone;
    }

    /** The most likely comes first. Another stack's code is read only once the stream reaches it. */
    Stream<String> of(EmergencyProfile.Account account) {
        Stream<String> signed = Stream.concat(
                        needed.stream(), all.stream().flatMap(it -> EmergencyProfile.of(it).stream()))
                .filter(it -> it.account().equals(account))
                .flatMap(it -> it.region().stream());
        Stream<SignedStack> inAccount = Stream.concat(Stream.of(stack), all.stream())
                .filter(it -> planRoles(it)
                        .flatMap(role -> EmergencyProfile.Account.of(role).stream())
                        .anyMatch(account::equals));
        return Stream.concat(
                        signed,
                        inAccount.flatMap(it -> inCode.computeIfAbsent(it.name(), any -> ofProviders(it)).stream()))
                .filter(it -> it.matches(AwsProfile.REGION))
                .distinct();
    }

    private static Stream<String> planRoles(SignedStack stack) {
        return Stream.ofNullable(stack.spec().cloud)
                .flatMap(cloud -> Stream.concat(
                        each(cloud.plan).map(it -> it.value),
                        each(cloud.awsProfiles).map(it -> it.planRole)));
    }

    private List<String> ofProviders(SignedStack stack) {
        if (!(stack.files(clone) instanceof Tree.Reading.Sound(var tree))) {
            return List.of();
        }
        return ConfigurationParser.modules(tree, stack.spec())
                .constants()
                .apply(Objects.requireNonNullElse(stack.spec().workspace, "default"))
                .stream()
                .flatMap(module -> module.body().blocks("provider").stream()
                        .filter(provider -> AwsLogin.providerType(module.body(), provider.label(0))
                                .startsWith("aws"))
                        .flatMap(provider -> module.instances(provider).stream()
                                .flatMap(it -> it.argument(provider, "region").string().stream())))
                .toList();
    }
}
