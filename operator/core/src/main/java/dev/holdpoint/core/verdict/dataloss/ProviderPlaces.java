package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Works out the AWS account and region of a resource that has no ARN yet. */
public final class ProviderPlaces {
    /** The resources of one provider configuration are in one account, so a few of them are enough. */
    private static final int SAMPLE = 50;

    private static final int LONGEST_NAME = 512;

    private final Map<String, Map<String, String>> byProvider = Collections.synchronizedMap(new HashMap<>());

    private ProviderPlaces() {}

    /** The resource's short strings, with its account and region if they are known. */
    static Map<String, String> scope(CheckInput seen, PlannedAction action, Value values) {
        Map<String, String> scope = CloudResource.texts(values);
        scope.values().removeIf(text -> text.length() > LONGEST_NAME);
        seen.plan()
                .provider(Address.configured(action.address()))
                .filter(any -> action.type().startsWith("aws"))
                .map(key -> remembered(seen, key))
                .ifPresent(place -> place.forEach(scope::putIfAbsent));
        if (values.bare().at(CloudResource.REGION).getFirst() instanceof Value.Unknown) {
            scope.remove(CloudResource.REGION);
        }
        return scope;
    }

    /** The account that the ARNs of a provider configuration's resources agree on. */
    public static Optional<String> account(CheckInput seen, String key) {
        return Optional.ofNullable(remembered(seen, key).get(CloudResource.ACCOUNT));
    }

    private static Map<String, String> remembered(CheckInput seen, String key) {
        return seen.made()
                .once(ProviderPlaces.class, ProviderPlaces::new)
                .byProvider
                .computeIfAbsent(key, any -> place(seen, key));
    }

    private static Map<String, String> place(CheckInput seen, String key) {
        Plan plan = seen.plan();
        Value provider = plan.surroundings().providers().getOrDefault(key, Value.nothing());
        Map<String, String> place = common(plan.prior().stream()
                .filter(address -> plan.provider(Address.configured(address)).equals(Optional.of(key)))
                .sorted()
                .limit(SAMPLE)
                .flatMap(address ->
                        text(plan.surroundings().priorValues().getOrDefault(address, Value.nothing()), "arn")
                                .stream()));
        text(provider, "region.constant_value").ifPresent(region -> place.put(CloudResource.REGION, region));
        Optional.ofNullable(plan.surroundings().accounts().get(key))
                .filter(account -> !account.isEmpty())
                .ifPresent(account -> place.putIfAbsent(CloudResource.ACCOUNT, account));
        boolean ownRole = Stream.of("assume_role", "assume_role_with_web_identity", "access_key")
                .allMatch(name -> provider.at(name).getFirst().isEmpty());
        common(
                        ownRole
                                ? seen.terms().planIdentity().awsRoles().stream()
                                : text(provider, "assume_role.role_arn.constant_value").stream())
                .forEach(place::putIfAbsent);
        return place;
    }

    private static Optional<String> text(Value value, String path) {
        return value.bare().at(path).getLast().plain();
    }

    /** The account and the region on which these ARNs agree. */
    private static Map<String, String> common(Stream<String> arns) {
        Map<String, String> place = new HashMap<>();
        arns.map(CloudResource::place)
                .forEach(it -> it.forEach(
                        (name, value) -> place.merge(name, value, (one, other) -> one.equals(other) ? one : "")));
        place.values().removeIf(String::isEmpty);
        return place;
    }
}
