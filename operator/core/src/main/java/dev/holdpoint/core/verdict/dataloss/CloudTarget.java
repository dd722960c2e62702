package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.ResourceName;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The real resource that an action aims at, described so that it can be looked for in any state. */
public sealed interface CloudTarget {

    enum Match {
        NO,
        /** The names are equal, and the account, region or parent is not known. */
        MAYBE,
        YES
    }

    Match match(CloudResource other);

    /** A match has one of these among its names. Empty if the name is known only after apply. */
    Optional<Set<String>> names();

    /** The resource that the action manages. */
    record Same(CloudResource resource) implements CloudTarget {
        @Override
        public Match match(CloudResource other) {
            if (resource.isInTemplate() || other.isInTemplate()) {
                return other.isInTemplate() ? byName(resource, other) : byName(other, resource);
            }
            if (resource.type().equals(other.type())) {
                return resource.identity()
                        .flatMap(own -> other.identity()
                                .filter(own::is)
                                .map(it -> own.isSure(it) || sharesGlobalName(other) ? Match.YES : Match.MAYBE))
                        .orElse(Match.NO);
            }
            return sharesGlobalName(other) && !isPart(resource, other) && !isPart(other, resource)
                    ? Match.YES
                    : Match.NO;
        }

        private static Match byName(CloudResource any, CloudResource inTemplate) {
            return any.type().replace("awscc_", "aws_").equals(inTemplate.type())
                            && any.names().containsAll(inTemplate.names())
                    ? compare(any.scope(), inTemplate)
                    : Match.NO;
        }

        private boolean sharesGlobalName(CloudResource other) {
            return !Collections.disjoint(resource.globalNames(), other.globalNames());
        }

        /** A policy or a secret's version repeats the global name of its parent. */
        private static boolean isPart(CloudResource part, CloudResource whole) {
            return part.type().startsWith(whole.type() + "_")
                    || part.facts().link().isPresent()
                    || (part.facts().newVersion()
                            && whole.facts().holds().stateful()
                            && !whole.facts().newVersion())
                    || (provider(part.type()).equals(provider(whole.type()))
                            && !part.facts().holds().stateful());
        }

        @Override
        public Optional<Set<String>> names() {
            return Optional.of(resource.names());
        }
    }

    /**
     * The resource that another of this type names in its attribute {@code link}.
     *
     * @param wipes whether that one replaces or deletes its data, instead of being one of its settings
     */
    record Linked(String type, String link, Optional<String> name, Map<String, String> scope, boolean wipes)
            implements CloudTarget {
        @Override
        public Match match(CloudResource other) {
            if (other.facts().link().isPresent() || other.type().equals(type)) {
                return Match.NO;
            }
            boolean kin = mayName(type, link, other.type())
                    || mayName(type, link, other.type().replace("awscc_", "aws_"));
            if (name.filter(other.globalNames()::contains).isPresent()) {
                return kin || other.facts().holds().stateful() ? Match.YES : Match.NO;
            }
            Match place = kin && name.map(other.names()::contains).orElse(true) ? compare(scope, other) : Match.NO;
            return name.isEmpty() && place == Match.YES ? Match.MAYBE : place;
        }

        @Override
        public Optional<Set<String>> names() {
            return name.map(Set::of);
        }
    }

    /** The resource that already has the name of a new one. */
    record Namesake(String name, Value identifying, Map<String, String> scope) implements CloudTarget {
        @Override
        public Match match(CloudResource other) {
            return other.identifying().equals(Optional.of(identifying)) ? compare(scope, other) : Match.NO;
        }

        @Override
        public Optional<Set<String>> names() {
            return Optional.of(Set.of(name));
        }
    }

    /** The resources of an Azure resource group that meet this fate in a deployment. */
    record InGroup(CompleteDeployment deployment, CompleteDeployment.Fate fate) implements CloudTarget {
        @Override
        public Match match(CloudResource other) {
            if (deployment.fateOf(other) != fate) {
                return Match.NO;
            }
            return deployment.subscription().isPresent() && deployment.group().isPresent() ? Match.YES : Match.MAYBE;
        }

        @Override
        public Optional<Set<String>> names() {
            return Optional.empty();
        }
    }

    static CloudTarget linked(CheckInput seen, ClassifiedChange setting, String link, Value values) {
        return new Linked(
                setting.action().type(),
                link,
                values.bare().at(link).getFirst().plain().map(CloudResource::normalized),
                ProviderPlaces.scope(seen, setting.action(), values),
                false);
    }

    /** The attributes beside the link, such as {@code target_project_id}, say where the target is. */
    static CloudTarget wiped(CheckInput seen, ClassifiedChange one, String link, Value name) {
        Value after = one.action().after().bare();
        Map<String, String> scope = ProviderPlaces.scope(seen, one.action(), after);
        int dot = link.lastIndexOf('.');
        Value block =
                dot < 0 ? Value.nothing() : after.at(link.substring(0, dot)).getFirst();
        if ((block instanceof Value.Many(var items) && !items.isEmpty() ? items.getFirst() : block)
                instanceof Value.Fields(var beside)) {
            beside.forEach((key, value) -> scope.compute(
                    key.replaceFirst("^target_", ""),
                    (any, own) -> value.isEmpty() ? own : value.plain().orElse(null)));
        }
        return new Linked(one.action().type(), link, name.plain().map(CloudResource::normalized), scope, true);
    }

    static CloudTarget created(CheckInput seen, ClassifiedChange one) {
        Value after = one.action().after().bare();
        return new Namesake(
                after.at(one.facts().identity().getLast()).getFirst().plain().orElseThrow(),
                ResourceName.of(one, after).orElseThrow(),
                ProviderPlaces.scope(seen, one.action(), after));
    }

    private static Match compare(Map<String, String> scope, CloudResource other) {
        if (ReferenceTarget.GLOBAL.contains(other.type())
                || other.globalNames().stream().anyMatch(it -> it.contains(":s3:::"))) {
            return Match.YES;
        }
        if (other.scope().entrySet().stream()
                .anyMatch(it -> !scope.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()))) {
            return Match.NO;
        }
        return scope.keySet().containsAll(other.scope().keySet())
                        && Stream.of(CloudResource.ACCOUNT, "project", "project_id")
                                .anyMatch(other.scope()::containsKey)
                ? Match.YES
                : Match.MAYBE;
    }

    /** Whether a setting's attribute can name this type: {@code repository_id} means a {@code github_repository}. */
    static boolean mayName(String setting, String link, String type) {
        String kind = link.substring(link.lastIndexOf('.') + 1).replaceAll("_(arn|id|identifier|name)$", "");
        return (Set.of("of", "scope", "parent", "target", "resource", "source").contains(kind)
                        || type.endsWith(kind.substring(kind.lastIndexOf('_') + 1)))
                && provider(type).equals(provider(setting));
    }

    private static String provider(String type) {
        return type.substring(0, Math.max(0, type.indexOf('_')));
    }
}
