package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.RecoveryTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recovery points that a plan needs before it is applied. They follow from the plan and the settings alone.
 *
 * @param destroyed ARNs of everything that the plan destroys; a recovery point that depends on one does not count
 */
public record RecoveryNeeds(List<DataResource> resources, Set<String> destroyed) {
    public static final RecoveryNeeds NONE = new RecoveryNeeds(List.of(), Set.of());

    private static final List<String> ARN_ATTRIBUTES = List.of("arn", "db_snapshot_arn", "db_cluster_snapshot_arn");

    public RecoveryNeeds {
        resources = List.copyOf(resources);
        destroyed = Frozen.set(destroyed);
    }

    /** How a destroyed resource is checked. */
    public sealed interface Lookup {
        record Possible(DataResource resource) implements Lookup {}

        /** @param why completes "Holdpoint cannot check its recovery points, because" */
        record Impossible(String why, String remedy) implements Lookup {}
    }

    /** Leaves out resources that cannot be looked up, because the verdict refuses their plan. */
    public static RecoveryNeeds of(CheckInput seen) {
        if (seen.terms().recovery().isEmpty()) {
            return NONE;
        }
        Set<String> destroyed = destroyed(seen);
        List<DataResource> resources = new ArrayList<>();
        for (ClassifiedChange one : seen.lost()) {
            if (seen.disposable(one).isEmpty()
                    && lookup(seen, one, destroyed).orElse(null) instanceof Lookup.Possible(var resource)) {
                resources.add(resource);
            }
        }
        return resources.isEmpty() ? NONE : new RecoveryNeeds(resources, destroyed);
    }

    /** Empty where signed backup records decide: without the opt-in, for other types, inside templates, and if the resource keeps running. */
    public static Optional<Lookup> lookup(CheckInput seen, ClassifiedChange one, Set<String> destroyed) {
        return seen.terms()
                .recovery()
                .filter(terms ->
                        one.action().effect() != Effect.FORGET && one.member().isEmpty())
                .flatMap(terms ->
                        DataKind.ofType(one.action().type()).map(kind -> identify(kind, one, terms, destroyed)));
    }

    /** The ARNs of all resources that the plan destroys or replaces. */
    public static Set<String> destroyed(CheckInput seen) {
        return seen.lost().stream()
                .filter(one -> one.action().effect() != Effect.FORGET)
                .flatMap(one -> ARN_ATTRIBUTES.stream().map(name -> before(one, name)))
                .filter(arn -> !arn.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Lookup identify(DataKind kind, ClassifiedChange one, RecoveryTerms terms, Set<String> destroyed) {
        String arn = before(one, "arn");
        Optional<Matcher> parts =
                kind.parts(arn).filter(it -> it.group("name").equals(before(one, kind.nameAttribute())));
        boolean bucket = kind == DataKind.S3_BUCKET;
        String region = bucket
                ? before(one, "region")
                : parts.map(it -> it.group("region")).orElse("");
        Optional<String> id = kind.idAttribute().map(name -> before(one, name));
        if (parts.isEmpty()
                || !region.matches("[a-z]+(-[a-z0-9]+){1,4}")
                || id.filter(it -> !it.matches("[A-Za-z0-9-]{1,128}")).isPresent()) {
            return new Lookup.Impossible(
                    "the state lacks its ARN, region or resource ID, or its ARN has another name",
                    "Upgrade the AWS provider in an earlier change, so that the state has these attributes.");
        }
        if (!bucket && !parts.get().group("account").equals(terms.account())) {
            return new Lookup.Impossible(
                    "it is not in the account of the stack's `spec.recoveryPoints.readRole`",
                    "Ask the platform team to name a role in the resource's account.");
        }
        if (kind.keyAttribute()
                .map(name -> before(one, name))
                .filter(destroyed::contains)
                .isPresent()) {
            return new Lookup.Impossible(
                    "this plan also destroys the KMS key that encrypts them",
                    "Keep the key: a snapshot cannot be restored without it.");
        }
        return new Lookup.Possible(new DataResource(kind, one.action().address(), arn, region, id.orElse(""), false));
    }

    private static String before(ClassifiedChange one, String attribute) {
        return one.action().before().bare().at(attribute).stream()
                .findFirst()
                .flatMap(value -> value.plain())
                .orElse("");
    }

    /**
     * The same with addresses that may be published, and with resources marked whose identifiers may not.
     *
     * @param text removes sensitive values from a string
     */
    public RecoveryNeeds redacted(UnaryOperator<String> address, UnaryOperator<String> text) {
        return new RecoveryNeeds(
                resources.stream()
                        .map(it -> new DataResource(
                                it.kind(),
                                address.apply(it.address()),
                                it.arn(),
                                it.region(),
                                it.id(),
                                Stream.of(it.arn(), it.region(), it.id())
                                        .anyMatch(value -> !text.apply(value).equals(value))))
                        .toList(),
                destroyed);
    }
}
