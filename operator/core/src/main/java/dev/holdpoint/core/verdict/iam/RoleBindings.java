package dev.holdpoint.core.verdict.iam;

import static dev.holdpoint.core.verdict.iam.AwsRoleGrants.words;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the write access that a planned change gives to the plan identity on Google Cloud or Azure. */
public final class RoleBindings {
    private static final Pattern GOOGLE_READS =
            Pattern.compile("(?i)roles/.*(viewer|reader|browser|reviewer|secretAccessor|\\.cryptoKeyDecrypter)|READER");
    private static final Pattern AZURE_READS =
            Pattern.compile("(?i)(.* )?Reader|Key Vault Secrets User|AcrPull|Get\\w*|List\\w*|Decrypt|Verify");
    private static final Pattern CALLER = Pattern.compile("data\\.azure(rm|ad)_client_config\\..*\\.object_id");

    private RoleBindings() {}

    /** The new roles of a member, as phrases. */
    public static Set<String> google(CheckInput seen, ClassifiedChange one, String member) {
        return added(one, resource -> {
            Stream<Value> lists = Stream.concat(
                    resource.at("access").stream(),
                    words(resource, "policy_data")
                            .flatMap(text -> seen.terms().catalog().document(text).stream())
                            .flatMap(policy -> policy.at("bindings").stream()));
            return Stream.concat(
                            Stream.of(resource),
                            lists.flatMap(
                                    list -> list instanceof Value.Many(var items) ? items.stream() : Stream.empty()))
                    .filter(binding -> Stream.concat(
                                    words(binding, "member", "members", "iam_member"),
                                    words(binding, "user_by_email").map(it -> "serviceAccount:" + it))
                            .anyMatch(member::equalsIgnoreCase))
                    .flatMap(binding -> words(binding, "role"))
                    .filter(GOOGLE_READS.asMatchPredicate().negate());
        });
    }

    /** The new roles and Key Vault permissions of the caller, whose object ID is read while planning. */
    public static Set<String> azure(CheckInput seen, ClassifiedChange one) {
        Map<String, Set<String>> references = seen.plan()
                .configured()
                .getOrDefault(Address.configured(one.action().address()), Map.of());
        Value after = one.action().after().bare();
        // An ID that is unknown in the plan is read during the apply, by the apply identity.
        return Stream.of("principal_id", "object_id")
                .filter(id -> references.getOrDefault(id, Set.of()).stream().anyMatch(CALLER.asMatchPredicate())
                        && after.at(id).getFirst().plain().isPresent())
                .findFirst()
                .map(id -> added(
                        one, resource -> resource.at(id).equals(after.at(id)) ? azureWrites(resource) : Stream.empty()))
                .orElse(Set.of());
    }

    private static Stream<String> azureWrites(Value resource) {
        String role = resource.at("role_definition_name").getFirst().plain().isPresent()
                ? "role_definition_name"
                : "role_definition_id";
        return words(resource, role, "key_permissions", "secret_permissions", "certificate_permissions")
                .filter(AZURE_READS.asMatchPredicate().negate());
    }

    private static Set<String> added(ClassifiedChange one, Function<Value, Stream<String>> grants) {
        Set<String> old = grants.apply(one.stood()).collect(Collectors.toSet());
        return grants.apply(one.action().after().bare())
                .filter(it -> !old.contains(it))
                .map(FindingPhrases::quoted)
                .collect(Collectors.toSet());
    }
}
