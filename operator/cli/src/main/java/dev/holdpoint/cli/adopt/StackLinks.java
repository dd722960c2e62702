package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Connects the stacks of a repository that read each other's outputs or are applied in order. */
final class StackLinks {
    private final Map<String, List<StackDraft>> byAddress = new HashMap<>();

    private final Map<String, List<StackDraft>> byProject = new HashMap<>();

    private StackLinks(List<StackDraft> drafts) {
        for (StackDraft draft : drafts) {
            draft.stateAddress.ifPresent(address -> {
                add(byAddress, address, draft);
                if (address.startsWith("remote ")) {
                    add(byAddress, address.replaceFirst("remote [^/]*/", StateNeeds.TFE_OUTPUTS + " "), draft);
                }
            });
            add(byProject, draft.deployment.project, draft);
        }
    }

    private static void add(Map<String, List<StackDraft>> index, String key, StackDraft draft) {
        index.computeIfAbsent(key, any -> new ArrayList<>()).add(draft);
    }

    /** Sets {@code upstreams} and {@code outputConsumers}. */
    static void connect(List<StackDraft> drafts) {
        StackLinks links = new StackLinks(drafts);
        drafts.forEach(draft -> AccountUpstreams.resolve(draft, links.byAddress.keySet()));
        drafts.forEach(links::connect);
        drafts.forEach(links::reportSharedState);
        Map<String, Set<String>> readers = new HashMap<>();
        for (StackDraft reader : drafts) {
            reader.upstreams()
                    .forEach(upstream -> readers.computeIfAbsent(upstream.stack, any -> new TreeSet<>())
                            .add(reader.name));
        }
        drafts.stream()
                .filter(draft -> readers.containsKey(draft.name))
                .forEach(draft -> draft.spec.outputConsumers = List.copyOf(readers.get(draft.name)));
    }

    private void connect(StackDraft reader) {
        // A run takes all of its tfe_outputs from Holdpoint, or none.
        boolean servesTfe = reader.remoteStates.stream()
                .filter(address -> address.startsWith(StateNeeds.TFE_OUTPUTS))
                .allMatch(address -> owner(address, reader).isPresent());
        for (String address : reader.remoteStates) {
            owner(address, reader)
                    .filter(any -> servesTfe || !address.startsWith(StateNeeds.TFE_OUTPUTS))
                    .ifPresentOrElse(
                            owner -> reader.addUpstream(owner.name, address),
                            () -> reader.need(
                                    NeedKind.STATE,
                                    address,
                                    "The configuration reads this state. Let plans read it where it is, or name its stack in upstreams."));
        }
        for (String project : reader.deployment.dependsOn) {
            byProject.getOrDefault(project, List.of()).stream()
                    .filter(first -> !first.equals(reader)
                            && reader.upstreams().stream().noneMatch(one -> one.stack.equals(first.name)))
                    .forEach(first -> reader.addUpstream(first.name, null));
        }
    }

    /** Each such stack would plan to destroy the resources of the others. {@code init} itself reports a local file. */
    private void reportSharedState(StackDraft draft) {
        List<String> others = draft.stateAddress.filter(address -> !address.startsWith("local ")).stream()
                .flatMap(address -> byAddress.get(address).stream())
                .filter(other -> !other.equals(draft))
                .map(other -> other.name)
                .toList();
        draft.sharesState = !others.isEmpty();
        if (draft.sharesState) {
            String advice =
                    "Each would plan to destroy the other's resources. Give each stack its own workspace or address, as your pipeline does, or remove all but one. Until then, none is written back.";
            draft.need(
                    NeedKind.STATE,
                    "of its own",
                    "Its state " + draft.stateAddress.orElseThrow() + " is also that of " + String.join(", ", others)
                            + ". " + advice,
                    "These stacks have the same state as another. " + advice);
        }
    }

    /** The one other stack whose state has this address. */
    private Optional<StackDraft> owner(String address, StackDraft reader) {
        List<StackDraft> owners = byAddress.getOrDefault(address, List.of());
        return owners.size() == 1 && !owners.contains(reader) ? Optional.of(owners.getFirst()) : Optional.empty();
    }
}
