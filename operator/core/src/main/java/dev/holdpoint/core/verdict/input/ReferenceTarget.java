package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves an attribute to the resources in the same plan that it refers to. A value known only after apply may have
 * been computed from the reference by a function, which only the configuration files show. Without the files, the
 * reference is taken to mean the resource itself, as it nearly always does.
 */
public final class ReferenceTarget {
    /** Everything that a provider calls a thing by. */
    private static final List<String> OWN = List.of("id", "arn", "name");

    /** One name in the whole world; others have a namesake in each region and account. */
    public static final Set<String> GLOBAL =
            Set.of("aws_s3_bucket", "google_storage_bucket", "azurerm_storage_account");

    /** Google calls who has which role on a thing after the type of the thing. */
    private static final Pattern ROLE = Pattern.compile("(google_.+)_iam_(member|binding|policy)");

    /** What else such a resource has: nobody can call a thing by these. */
    private static final Set<String> NO_RESOURCE =
            Set.of("role", "member", "members", "policy_data", "project", "location", "region", "zone");

    private ReferenceTarget() {}

    /** Addresses in the configuration of all that it may be; none where nobody can tell. */
    public static Set<String> of(CheckInput seen, ClassifiedChange one, String attribute) {
        Optional<DeclaredResource> written = seen.written(one.action());
        if (written.isEmpty()) {
            return seen.plan().refersTo(one.action(), attribute).stream().collect(Collectors.toSet());
        }
        Set<DeclaredResource.Named> named = written.get().names().getOrDefault(attribute, Set.of());
        boolean proven = named.stream()
                .allMatch(name -> isOwn(attribute, name)
                        || (isKin(one, attribute, Address.type(name.resource()))
                                && names(seen.terms().catalog().facts(Address.type(name.resource()), name.resource()))
                                        .anyMatch(name.attribute()::equals)));
        return proven ? named.stream().map(DeclaredResource.Named::resource).collect(Collectors.toSet()) : Set.of();
    }

    /** What a cloud makes together with something, as a network's {@code default_route_table_id}. */
    private static boolean isOwn(String attribute, DeclaredResource.Named name) {
        return attribute.startsWith("default_") && attribute.equals(name.attribute());
    }

    /**
     * Whether it is made by the same plan, so that it holds nothing yet. The same name is not enough: a namesake that cannot be
     * made stops only what refers to it, not even that where an old instance beside it changes, and one in another region can be made.
     */
    public static boolean isNew(CheckInput seen, ClassifiedChange one, String attribute) {
        Value name = one.action().after().bare().at(attribute).getFirst();
        Set<String> resources = of(seen, one, attribute);
        if (name.plain().isPresent()) {
            return seen.made().named(name).entrySet().stream()
                    .filter(called -> isKin(one, attribute, called.getKey()))
                    .anyMatch(called -> resources.stream()
                            .anyMatch(place -> called.getValue().contains(place)
                                    && seen.made().isOnlyAddedTo(place)
                                    && isNear(seen, one, place)));
        }
        return name instanceof Value.Unknown
                && !resources.isEmpty()
                && resources.stream().allMatch(place -> seen.made().isNew(place) && isNear(seen, one, place));
    }

    /** Whether a name of what is made at a place means that thing to this one, too. */
    private static boolean isNear(CheckInput seen, ClassifiedChange one, String place) {
        if (GLOBAL.contains(Address.type(place))) {
            return true;
        }
        Optional<String> ours =
                seen.plan().provider(Address.configured(one.action().address()));
        Optional<String> theirs = seen.plan().provider(place);
        return (ours.isEmpty() || theirs.isEmpty() || ours.equals(theirs))
                && seen.made().liesWith(place, one.action().after().bare());
    }

    /**
     * Whether what an attribute names, and is not known yet, is no old instance beside a new one. One that is picked before the
     * apply would be known if it were old.
     */
    public static boolean isMade(CheckInput seen, ClassifiedChange one, String attribute) {
        return UnknownNames.only(
                seen,
                one,
                attribute,
                name -> name.picked()
                        ? seen.made().isOnlyAddedTo(name.resource())
                        : seen.made().isNew(name.resource()));
    }

    /** Whether it belongs to something that the same plan makes, by the first of what identifies it. */
    public static boolean isOfNew(CheckInput seen, ClassifiedChange one) {
        return one.facts().identity().stream()
                        .findFirst()
                        .filter(name -> isNew(seen, one, name))
                        .isPresent()
                || isRoleOfNew(seen, one)
                || one.facts().traits().grants().stream().anyMatch(name -> isNew(seen, one, name));
    }

    private static boolean isRoleOfNew(CheckInput seen, ClassifiedChange one) {
        return ROLE.matcher(one.action().type()).matches()
                && one.action().after() instanceof Value.Fields(var fields)
                && fields.keySet().stream().anyMatch(name -> !NO_RESOURCE.contains(name) && isNew(seen, one, name));
    }

    /** Attributes by which others may call a thing. */
    public static Stream<String> names(TypeFacts facts) {
        return Stream.concat(OWN.stream(), facts.identity().stream());
    }

    /**
     * Attributes are called after what they name: {@code policy_arn} an {@code aws_iam_policy}, {@code bucket} an {@code
     * aws_s3_bucket}. Things of another service may have any name.
     */
    public static boolean isKin(ClassifiedChange one, String attribute, String type) {
        String kind = attribute.replaceAll("_(arn|id|name)s?$", "");
        return (type.endsWith(kind.substring(kind.lastIndexOf('_') + 1))
                        && (service(type).equals(service(one.action().type()))
                                || isDefaultOfNetwork(one, type)
                                || one.facts().traits().grants().contains(attribute)))
                || isRoleOn(one, attribute, type);
    }

    /** AWS creates a default security group with each network. */
    private static boolean isDefaultOfNetwork(ClassifiedChange one, String type) {
        return type.equals("aws_vpc") && one.action().type().startsWith("aws_default_");
    }

    private static boolean isRoleOn(ClassifiedChange one, String attribute, String type) {
        Matcher role = ROLE.matcher(one.action().type());
        return !NO_RESOURCE.contains(attribute)
                && role.matches()
                && role.group(1).equals(type);
    }

    /** The first two words: provider and service. */
    private static String service(String type) {
        int end = type.indexOf('_', type.indexOf('_') + 1);
        return end < 0 ? type : type.substring(0, end);
    }
}
