package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.dataloss.ProviderPlaces;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the AWS account of a resource, on a stack that has several. Otherwise one word in the code would decide it unseen. */
final class AccountRemark {
    /** As a state names a provider configuration. */
    private static final Pattern STORED =
            Pattern.compile("(?:(.*)\\.)?provider\\[\"(?:[^\"]*/)?([^/\"]+)\"](\\.[^\\[]+)?.*");

    private AccountRemark() {}

    /** Empty if the stack has one account, or the resource is not in AWS. */
    static String of(PlannedAction action, ReviewModel model) {
        Plan plan = model.plan();
        Map<String, String> accounts = plan.surroundings().accounts();
        if (!action.type().matches("aws(cc)?_.*") || accounts.isEmpty() || !hasSeveral(model.seen())) {
            return "";
        }
        return Optional.ofNullable(plan.surroundings().providerKeys().get(Address.configured(action.address())))
                .or(() -> stored(action, model.seen()))
                .map(key -> {
                    String provider = "provider " + ResourceHeader.address(key, model.redactor());
                    String account = accounts.getOrDefault(key, "");
                    return account.isEmpty()
                            ? "through " + provider + ", whose AWS account is computed"
                                    + ProviderPlaces.account(model.seen(), key)
                                            .filter(it -> it.matches("[0-9]{12}")
                                                    && model.redactor()
                                                            .string(it)
                                                            .equals(it))
                                            .map(it -> "; its existing resources are in " + it)
                                            .orElse("")
                            : "in AWS account " + account + ", through " + provider;
                })
                .orElse("");
    }

    private static boolean hasSeveral(CheckInput seen) {
        return seen.terms().planIdentity().awsRoles().stream()
                        .map(AwsRoles::account)
                        .distinct()
                        .count()
                > 1;
    }

    /** A resource that has left the configuration has its provider only in the state. */
    private static Optional<String> stored(PlannedAction action, CheckInput seen) {
        return seen.contents()
                .map(contents -> contents.providers().get(action.address()))
                .map(STORED::matcher)
                .filter(Matcher::matches)
                .map(it -> (it.group(1) == null ? "" : it.group(1) + ":")
                        + it.group(2)
                        + Objects.toString(it.group(3), ""));
    }
}
