package dev.holdpoint.ports.state;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The outputs of the stacks in a stack's {@code upstreams}, as a plan run gets them and as its plan pins them.
 *
 * @param outputs by stack name, as {@link StateOutputs#of} gives them; a stack without a state is absent
 */
public record UpstreamStates(Map<String, String> outputs) {
    public static final UpstreamStates NONE = new UpstreamStates(Map.of());

    /** Most bytes of the outputs of all upstreams together. */
    public static final int MAX_BYTES = 8 << 20;

    private static final String FOLDER = ".holdpoint/upstreams/";

    public UpstreamStates {
        outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    }

    /** The path of an upstream's state in a run, from the engine's home folder. */
    public static String file(String stack) {
        return FOLDER + stack + ".tfstate";
    }

    public boolean isEmpty() {
        return outputs.isEmpty();
    }

    /** The text of {@code output -json} for one upstream; empty if it has no state. */
    public Optional<String> outputs(String stack) {
        return Optional.ofNullable(outputs.get(stack));
    }

    /** For each upstream, a state of format 4 with its outputs and nothing else. */
    public Map<String, String> states() {
        Map<String, String> states = new TreeMap<>();
        outputs.forEach((stack, json) -> states.put(
                stack,
                "{\"version\":4,\"terraform_version\":\"1.0.0\",\"serial\":1,\"lineage\":\"outputs\",\"outputs\":"
                        + json + ",\"resources\":[]}"));
        return states;
    }

    /**
     * The texts that must be masked. Terraform's {@code terraform_remote_state} drops the sensitive mark, so they are masked
     * by value.
     *
     * @param readerState of the stack that reads the outputs; it has their earlier values, which a diff would show
     */
    public Set<String> secrets(Optional<byte[]> readerState) {
        Set<String> sensitive = new HashSet<>();
        Set<String> secrets = new HashSet<>();
        Map<String, Set<String>> namesByFile = new HashMap<>();
        outputs.forEach((stack, json) -> {
            Map<String, Optional<Set<String>>> all = StateOutputs.secrets(json);
            namesByFile.put(file(stack), all.keySet());
            all.forEach((name, values) -> values.ifPresent(texts -> {
                sensitive.add(name);
                secrets.addAll(texts);
            }));
        });
        readerState
                .filter(state -> !sensitive.isEmpty() || mentionsAnUpstream(state))
                .ifPresent(state -> secrets.addAll(StateOutputs.remembered(
                        state, (path, name) -> sensitive.contains(name) || isGone(namesByFile, path, name))));
        return secrets;
    }

    /** Nothing records whether an output that was renamed or removed was sensitive, so it counts as sensitive. */
    private static boolean isGone(Map<String, Set<String>> namesByFile, String path, String name) {
        int start = path.lastIndexOf(FOLDER);
        return start >= 0
                && !namesByFile.getOrDefault(path.substring(start), Set.of()).contains(name);
    }

    /** Spares stacks that never read an upstream a parse of their state. */
    private static boolean mentionsAnUpstream(byte[] state) {
        byte[] folder = FOLDER.getBytes(StandardCharsets.UTF_8);
        return IntStream.rangeClosed(0, state.length - folder.length)
                .anyMatch(at -> state[at] == folder[0]
                        && Arrays.equals(state, at, at + folder.length, folder, 0, folder.length));
    }

    /** Names only, so that logging an assignment reveals nothing. */
    @Override
    public String toString() {
        return "UpstreamStates" + outputs.keySet();
    }
}
