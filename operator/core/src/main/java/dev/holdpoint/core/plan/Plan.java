package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Frozen;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A plan, parsed from the output of {@code show -json} and nothing else.
 *
 * @param engine the engine that wrote it
 * @param health whether it is complete
 * @param actions one per resource that the engine lists, in its order; unchanged resources have no values
 * @param drift what the refresh found changed outside
 * @param outputs root outputs that change
 * @param prior addresses of the managed resources in the prior state, after moves
 * @param programs what the configuration would run
 * @param failed conditions of the configuration that do not hold
 * @param configured address in the configuration → the attributes and blocks that are set there → what each refers to;
 *     an address that is missing says nothing
 * @param variables of the root module, in clear; to compare, never to show
 * @param words what may and what may not be shown
 */
public record Plan(
        Engine engine,
        Health health,
        List<PlannedAction> actions,
        List<PlannedAction> drift,
        List<OutputChange> outputs,
        Set<String> prior,
        List<Program> programs,
        List<FailedCheck> failed,
        Map<String, Map<String, Set<String>>> configured,
        Map<String, Value> variables,
        Words words,
        Surroundings surroundings) {
    /** In {@code configured}: the argument by which each thing has a provider, written or not. */
    public static final String PROVIDER = "provider";

    /** First words of references to something else than a managed thing. */
    private static final Pattern NO_RESOURCE =
            Pattern.compile("|(var|local|data|module|each|count|path|self|terraform|tofu)\\..*");

    public Plan {
        actions = List.copyOf(actions);
        drift = List.copyOf(drift);
        outputs = List.copyOf(outputs);
        prior = Frozen.set(prior);
        programs = List.copyOf(programs);
        failed = List.copyOf(failed);
        configured = Frozen.map(configured);
        variables = Frozen.map(variables);
    }

    /** A plan that says nothing about its surroundings. */
    public Plan(
            Engine engine,
            Health health,
            List<PlannedAction> actions,
            List<PlannedAction> drift,
            List<OutputChange> outputs,
            Set<String> prior,
            List<Program> programs,
            List<FailedCheck> failed,
            Map<String, Map<String, Set<String>>> configured,
            Map<String, Value> variables,
            Words words) {
        this(
                engine,
                health,
                actions,
                drift,
                outputs,
                prior,
                programs,
                failed,
                configured,
                variables,
                words,
                new Surroundings(Map.of(), Map.of(), Map.of(), Map.of(), Map.of()));
    }

    /**
     * The facts that relate an action to resources which the plan does not change.
     *
     * @param priorValues of resources and data sources, by their address after moves. Each access parses a value again
     * @param providers the expressions of each provider configuration, by its key
     * @param expressions those of each resource, by its address in the configuration, without the arguments that refer only to null variables
     * @param providerKeys the provider configuration of each resource, by its address in the configuration
     * @param accounts the AWS account of each provider configuration, by its key; an empty text if only a run can compute it. The
     *     stack's settings supply these, if it has AWS profiles
     */
    public record Surroundings(
            Map<String, Value> priorValues,
            Map<String, Value> providers,
            Map<String, Value> expressions,
            Map<String, String> providerKeys,
            Map<String, String> accounts) {}

    /** The same plan with {@link Surroundings#accounts}. */
    public Plan in(Map<String, String> accounts) {
        return new Plan(
                engine,
                health,
                actions,
                drift,
                outputs,
                prior,
                programs,
                failed,
                configured,
                variables,
                words,
                new Surroundings(
                        surroundings.priorValues(),
                        surroundings.providers(),
                        surroundings.expressions(),
                        surroundings.providerKeys(),
                        accounts));
    }

    /** The same plan with other changes. */
    public Plan with(List<PlannedAction> planned, List<PlannedAction> drifted, List<OutputChange> changed) {
        return new Plan(
                engine,
                health,
                planned,
                drifted,
                changed,
                prior,
                programs,
                failed,
                configured,
                variables,
                words,
                surroundings);
    }

    /**
     * Who wrote the plan.
     *
     * @param format version of the JSON format, as 1.2
     * @param version of the engine, as 1.11.4
     * @param made when, in its own words; empty when it does not say
     */
    public record Engine(String format, String version, String made) {
        /** Of a local comparison of templates, which no engine planned. An engine's plan always has a version. */
        public static final Engine TEMPLATES = new Engine("templates", "", "");
    }

    /** An answer that may be missing: a missing one is neither yes nor no. */
    public enum Said {
        YES,
        NO,
        NOTHING
    }

    /**
     * Whether the plan is whole.
     *
     * @param errored planning failed on the way
     * @param applyable the engine would apply it; OpenTofu does not say
     * @param complete it covers the whole configuration; OpenTofu does not say
     * @param deferred some changes were put off to a later plan
     */
    public record Health(Said errored, Said applyable, Said complete, boolean deferred) {}

    /**
     * What may be shown.
     *
     * @param secrets strings that the engine marks as sensitive anywhere; never shown
     * @param literals strings that stand literally in the configuration or in its variables, outside what is sensitive
     */
    public record Words(Set<String> secrets, Set<String> literals) {
        public Words {
            secrets = Frozen.set(secrets);
            literals = Frozen.set(literals);
        }
    }

    /** Stands in where no plan could be read. */
    public static Plan nothing() {
        return new Plan(
                new Engine("", "", ""),
                new Health(Said.NOTHING, Said.NOTHING, Said.NOTHING, false),
                List.of(),
                List.of(),
                List.of(),
                Set.of(),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                new Words(Set.of(), Set.of()));
    }

    /** What is done to managed things, or run. */
    public List<PlannedAction> effective() {
        return actions.stream().filter(action -> !action.effect().isIdle()).toList();
    }

    /** What the state would learn of, by address; a thing that cannot be told from others is left out. */
    public Map<String, ResourceIdentity> imported() {
        Map<String, ResourceIdentity> found = new TreeMap<>();
        actions.stream()
                .filter(PlannedAction::importing)
                .forEach(action -> ResourceIdentity.of(action.type(), action.before())
                        .ifPresent(resource -> found.put(action.address(), resource)));
        return found;
    }

    /**
     * What an action leaves behind, without what only its provider fills in: that is unknown before each apply, and no choice
     * of anybody's. Marks of what is sensitive are gone, so nothing of this is for people's eyes.
     *
     * @param written blocks that somebody wrote, or that no provider fills in: an unknown one comes from a {@code dynamic} block,
     *     which the engines leave out of the configuration that they print
     * @param unset arguments and blocks that are written, but have no value
     */
    public Value chosen(PlannedAction action, Set<String> written, Set<String> unset) {
        Map<String, Set<String>> set = configured.get(Address.configured(action.address()));
        if (set == null || !(action.after().bare() instanceof Value.Fields(var fields))) {
            return action.after().bare();
        }
        Map<String, Value> chosen = new HashMap<>(fields);
        chosen.entrySet()
                .removeIf(one -> one.getValue() instanceof Value.Unknown
                        && (unset.contains(one.getKey())
                                || (!set.containsKey(one.getKey()) && !written.contains(one.getKey()))));
        return Value.Fields.of(chosen);
    }

    /**
     * The one managed thing that an attribute's expression refers to, as it stands in the configuration; empty where it refers to
     * none, to several or to something else.
     */
    public Optional<String> refersTo(PlannedAction action, String attribute) {
        String address = Address.configured(action.address());
        Set<String> words = configured.getOrDefault(address, Map.of()).getOrDefault(attribute, Set.of());
        String module = Address.module(address);
        Set<String> resources = words.stream()
                .map(word -> Address.configured(word).split("\\.", 3))
                .map(parts -> parts.length < 2 ? "" : parts[0] + "." + parts[1])
                .collect(Collectors.toSet());
        return resources.size() == 1
                        && !NO_RESOURCE.matcher(resources.iterator().next()).matches()
                ? Optional.of((module.isEmpty() ? "" : module + ".")
                        + resources.iterator().next())
                : Optional.empty();
    }

    /** The attributes of that thing which the expression names; what it makes of them no plan says. */
    public Set<String> attributesOf(String resource, PlannedAction action, String attribute) {
        String address = Address.configured(action.address());
        String module = Address.module(address);
        String start = (module.isEmpty() ? resource : resource.substring(module.length() + 1)) + ".";
        return configured.getOrDefault(address, Map.of()).getOrDefault(attribute, Set.of()).stream()
                .map(Address::configured)
                .filter(word -> word.startsWith(start))
                .map(word -> word.substring(start.length()))
                .collect(Collectors.toSet());
    }

    /** The configuration of a provider that what stands at an address in the configuration uses, as {@code aws.north}. */
    public Optional<String> provider(String address) {
        return configured.getOrDefault(address, Map.of()).getOrDefault(PROVIDER, Set.of()).stream()
                .findAny();
    }

    /** How many managed things there are: before, or by what the plan lists, whichever is more. */
    public int managedCount() {
        long listed = actions.stream()
                .filter(PlannedAction::managed)
                .filter(action -> action.effect() != Effect.CREATE)
                .count();
        return Math.max(prior.size(), Math.toIntExact(listed));
    }
}
