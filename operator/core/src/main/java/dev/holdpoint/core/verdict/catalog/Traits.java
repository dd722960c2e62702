package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.text.Frozen;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The catalog's facts about a type besides its content: who can reach it, what it permits, and what it does
 * automatically.
 *
 * @param exposures attribute path → the values that expose the resource to the Internet
 * @param ingresses the attributes with its ingress rules
 * @param privileges attribute path → patterns of roles and policies that permit nearly everything; {@code *} stands for
 *     any characters
 * @param policies attributes that hold a policy document
 * @param credential whether making one hands out a new credential
 * @param backups those of the protections by which lost data comes back
 * @param standards those of the protections whose end loses nothing by itself, as that of a second zone or of
 *     encryption on the way
 * @param contents those of the protections whose end deletes data by itself, with the very update: columns, volumes
 * @param settings attributes whose settings stand over defaults that no plan shows, as the values of a chart
 * @param acts attribute path → patterns of values with which it later deletes, changes or starts something by itself
 * @param holders attributes that name who gets a role or policy
 * @param serves attributes that name data from elsewhere which can be reached through it, as the source of a replica
 * @param filled blocks that the provider fills in when nobody writes them
 * @param beyond whether it acts on more than itself and what it was made with, as a template does
 * @param overwrites whether making one writes over what has its name already
 * @param expires its rules that delete data after some time
 * @param configures the attribute that names the resource whose data it acts on
 * @param grants attributes that name the object whose whole list of permissions it sets
 * @param effects the known effects of its updates
 */
public record Traits(
        Map<String, Set<String>> exposures,
        List<Ingress> ingresses,
        Map<String, Set<String>> privileges,
        List<String> policies,
        boolean credential,
        Set<String> backups,
        Set<String> standards,
        Set<String> contents,
        List<String> settings,
        Map<String, Set<String>> acts,
        List<String> holders,
        List<String> serves,
        Set<String> filled,
        boolean beyond,
        boolean overwrites,
        List<ExpiryRule> expires,
        Optional<String> configures,
        List<String> grants,
        UpdateEffects effects) {
    /** Nobody and nothing. */
    public static final Traits NONE = ofProperties(false, Set.of(), Set.of(), Set.of(), List.of(), UpdateEffects.NONE);

    /** In lists of values: where the attribute is not set. */
    public static final String ABSENT = "absent";

    /** Likewise, for an object with nothing in it: some say all by being there, as {@code everyone = {}}; elsewhere it is nothing. */
    public static final String BARE = "an empty object";

    public Traits {
        exposures = new LinkedHashMap<>(exposures);
        ingresses = List.copyOf(ingresses);
        privileges = new LinkedHashMap<>(privileges);
        policies = List.copyOf(policies);
        backups = Frozen.set(backups);
        standards = Frozen.set(standards);
        contents = Frozen.set(contents);
        settings = List.copyOf(settings);
        acts = new LinkedHashMap<>(acts);
        holders = List.copyOf(holders);
        serves = List.copyOf(serves);
        filled = Frozen.set(filled);
        grants = List.copyOf(grants);
    }

    /** The traits that carry over to a resource with CloudFormation's properties. */
    public static Traits ofProperties(
            boolean credential,
            Set<String> backups,
            Set<String> standards,
            Set<String> contents,
            List<ExpiryRule> expires,
            UpdateEffects effects) {
        return new Traits(
                Map.of(),
                List.of(),
                Map.of(),
                List.of(),
                credential,
                backups,
                standards,
                contents,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                Set.of(),
                false,
                false,
                expires,
                Optional.empty(),
                List.of(),
                effects);
    }

    Traits withRoutine(List<String> more) {
        return more.isEmpty() ? this : withEffects(effects.withRoutine(more));
    }

    Traits withEffects(UpdateEffects known) {
        return new Traits(
                exposures,
                ingresses,
                privileges,
                policies,
                credential,
                backups,
                standards,
                contents,
                settings,
                acts,
                holders,
                serves,
                filled,
                beyond,
                overwrites,
                expires,
                configures,
                grants,
                known);
    }

    /** Blocks that matter and that only somebody's configuration can bring to a new thing. */
    public Set<String> written() {
        return blocks().stream().filter(block -> !filled.contains(block)).collect(Collectors.toSet());
    }

    /** Blocks that matter. Once a thing is there, providers leave those alone that nobody writes. */
    public Set<String> blocks() {
        Stream<String> paths = Stream.of(exposures.keySet(), privileges.keySet(), acts.keySet(), policies)
                .flatMap(names -> names.stream())
                .filter(path -> path.indexOf('.') >= 0);
        return Stream.concat(paths, ingresses.stream().map(Ingress::in))
                .map(path -> path.split("\\.", 2)[0])
                .filter(block -> !block.isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * Blocks that let somebody in. A name {@code a-b} joins two attributes to a range; one with {@code ^} stands beside the
     * blocks, in the thing itself.
     *
     * @param in path of the blocks; empty when the thing itself is one
     * @param sources attributes with prefixes, addresses or the cloud's words for them
     * @param ports likewise with ports; none for all
     * @param protocol attribute; empty for all
     * @param when attribute → the values with which a block lets in at all; {@code *} for any that is there
     * @param unless where no source is set, everybody may come in, unless one of these is; none where no source lets nobody in
     * @param of attribute that names what the thing is a part of, so that several are one door together; empty for none
     * @param to attributes of the thing that say for which others it is a door; none set for all
     * @param endpoint what the sources reach, for people, if that is one endpoint and no range of ports; otherwise empty
     */
    public record Ingress(
            String in,
            List<String> sources,
            List<String> ports,
            String protocol,
            Map<String, Set<String>> when,
            List<String> unless,
            String of,
            List<String> to,
            String endpoint) {
        public Ingress {
            sources = List.copyOf(sources);
            ports = List.copyOf(ports);
            when = Frozen.map(when);
            unless = List.copyOf(unless);
            to = List.copyOf(to);
        }

        /** The attributes that say who may come in, from the top of the resource. */
        public Stream<String> paths() {
            return Stream.of(sources, ports, unless, List.of(protocol), List.copyOf(when.keySet()))
                    .flatMap(List::stream)
                    .filter(name -> !name.isEmpty())
                    .flatMap(name -> Stream.of(name.split("-", -1)))
                    .map(name -> name.startsWith("^") ? name.substring(1) : in.isEmpty() ? name : in + "." + name);
        }
    }
}
