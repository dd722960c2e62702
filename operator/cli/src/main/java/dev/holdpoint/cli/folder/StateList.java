package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.ports.Stalled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * A module's folder with one file of data for each state, which its code turns into managed policies. A state stays in its
 * policy when others are added, so that it is never missing from all of them while the module is applied.
 *
 * @param size the characters of a policy that lists these states, or more
 * @param maxPolicies how many more policies the roles can take
 */
record StateList(Path folder, ToIntFunction<List<ObjectNode>> size, int maxPolicies) {
    static final int MAX_POLICY = 6_144;
    private static final String POLICY = "policy";

    /** @param files only those that are new or differ */
    record Update(Map<Path, String> files, int policies) {}

    /** The states by stack, without the numbers of their policies. */
    SortedMap<String, ObjectNode> states() {
        SortedMap<String, ObjectNode> all = read();
        all.values().forEach(it -> it.remove(POLICY));
        return all;
    }

    /** @throws Stalled if the states need more policies than a role can take */
    Update with(Map<String, ObjectNode> added) {
        SortedMap<String, ObjectNode> all = states();
        if (all.entrySet().containsAll(added.entrySet())) {
            return new Update(Map.of(), 0);
        }
        all.putAll(added);
        SortedMap<String, ObjectNode> before = read();
        List<List<ObjectNode>> policies = Stream.<List<ObjectNode>>generate(ArrayList::new)
                .limit(maxPolicies)
                .toList();
        Map<String, Integer> placed = new TreeMap<>();
        before.forEach((stack, old) -> {
            int policy = old.path(POLICY).asInt();
            if (policy >= 0 && policy < maxPolicies && add(policies.get(policy), all.get(stack))) {
                placed.put(stack, policy);
            }
        });
        all.forEach((stack, state) -> placed.computeIfAbsent(stack, any -> place(policies, state, all.size())));
        Map<Path, String> files = new LinkedHashMap<>();
        placed.forEach((stack, policy) -> {
            ObjectNode data =
                    policy == 0 ? all.get(stack) : all.get(stack).deepCopy().put(POLICY, policy.intValue());
            if (!data.equals(before.get(stack))) {
                files.put(folder.resolve(stack + ".json"), data + "\n");
            }
        });
        return new Update(files, Set.copyOf(placed.values()).size());
    }

    private int place(List<List<ObjectNode>> policies, ObjectNode state, int states) {
        for (int i = 0; i < policies.size(); i++) {
            if (add(policies.get(i), state)) {
                return i;
            }
        }
        throw new Stalled(
                folder + " would list " + states + " states, which exceeds AWS's limits: a role takes 10 managed"
                        + " policies of 6,144 characters each");
    }

    private boolean add(List<ObjectNode> policy, ObjectNode state) {
        policy.add(state);
        if (size.applyAsInt(policy) > MAX_POLICY) {
            policy.removeLast();
            return false;
        }
        return true;
    }

    private SortedMap<String, ObjectNode> read() {
        SortedMap<String, ObjectNode> all = new TreeMap<>();
        Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(".json"))
                .forEach(name -> all.put(name.replaceFirst("\\.json$", ""), parse(folder.resolve(name))));
        return all;
    }

    private static ObjectNode parse(Path file) {
        String problem = file + " is not the JSON object that Holdpoint wrote; restore it from Git";
        try {
            if (Mappers.JSON.readTree(SettingsReader.text(file)) instanceof ObjectNode data
                    && data.path("object").isTextual()) {
                return data;
            }
            throw UserError.badInputLine(problem);
        } catch (JsonProcessingException e) {
            throw UserError.badInputLine(problem);
        }
    }

    /** The characters of the distinct values of a field, as items of a JSON list. */
    static int listed(List<ObjectNode> states, String field, String suffix) {
        return states.stream()
                .map(it -> it.path(field).asText())
                .distinct()
                .mapToInt(it -> it.length() + suffix.length() + "\"\",".length())
                .sum();
    }
}
