package dev.holdpoint.cli.adopt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Groups a root module's variable files into deployments. Each file gets a place such as {@code [prod, north]}. The deepest places
 * are the deployments, and each takes the files of its own place and of the places above it.
 */
final class Environments {
    private static final String GUESSED =
            "varFiles is inferred from the names of files and folders. Compare it with the -var-file arguments of your CI.";

    private Environments() {}

    /** At least one deployment. */
    static List<Deployment> of(String root, List<VariableFile> files) {
        Map<VariableFile, List<String>> places = new LinkedHashMap<>();
        files.forEach(file -> places.put(file, place(file, files)));
        List<List<String>> deepest = places.values().stream()
                .distinct()
                .filter(place -> places.values().stream()
                        .noneMatch(other -> other.size() > place.size() && isBelow(other, place)))
                .toList();
        if (deepest.isEmpty()) {
            return List.of(new Deployment(root));
        }
        int shared = sharedFolders(deepest);
        List<Deployment> all = new ArrayList<>();
        for (List<String> place : deepest) {
            Deployment one = new Deployment(root);
            List<String> words = place.subList(shared, place.size());
            String name = String.join("-", words);
            one.label = deepest.size() == 1 && RepoPaths.segments(root).containsAll(words) ? "" : name;
            one.environment =
                    Optional.of(String.join("-", new LinkedHashSet<>(words))).filter(any -> !name.isEmpty());
            one.names.addAll(words);
            files.stream()
                    .filter(file -> isBelow(place, places.get(file)))
                    .sorted(Comparator.comparingInt(
                                    (VariableFile file) -> places.get(file).size())
                            .thenComparingInt(
                                    file -> file.name().isEmpty() ? 0 : Stages.isEnvironment(file.name()) ? 2 : 1))
                    .forEach(file -> one.varFiles.add(file.path()));
            one.notes.add(GUESSED);
            all.add(one);
        }
        return all;
    }

    private static List<String> place(VariableFile file, List<VariableFile> all) {
        if (file.name().isEmpty()) {
            return file.folders();
        }
        List<VariableFile> others = all.stream()
                .filter(other ->
                        !other.path().equals(file.path()) && !other.name().isEmpty())
                .toList();
        List<VariableFile> namesakes = others.stream()
                .filter(other -> other.name().equals(file.name()))
                .toList();
        if (Stages.isEnvironment(file.name())) {
            // network/prod.tfvars and sizes/prod.tfvars are one environment, and aws/prod.tfvars and gcp/prod.tfvars
            // are two.
            boolean byTopic = !namesakes.isEmpty()
                    && file.complements(namesakes)
                    && file.folders().stream().noneMatch(Stages::isEnvironment);
            return byTopic ? List.of(file.name()) : file.words();
        }
        // network.tfvars and sizes.tfvars are parts of their folder's environment, and eu.tfvars and us.tfvars are two.
        List<VariableFile> rivals = file.folders().isEmpty()
                ? others
                : others.stream()
                        .filter(other -> other.folders().equals(file.folders()))
                        .toList();
        boolean folderNamesIt = !file.folders().isEmpty()
                && (!namesakes.isEmpty() || file.folders().stream().anyMatch(Stages::isEnvironment));
        return file.complements(rivals) && (!rivals.isEmpty() || folderNamesIt) ? file.folders() : file.words();
    }

    /** The number of leading folders, such as {@code deploy}, that tell no deployment from another. */
    private static int sharedFolders(List<List<String>> places) {
        List<String> first = places.getFirst();
        int shared = 0;
        while (shared < first.size()
                && !Stages.isEnvironment(first.get(shared))
                && allGoBelow(places, first.subList(0, shared + 1))) {
            shared++;
        }
        return shared;
    }

    private static boolean allGoBelow(List<List<String>> places, List<String> above) {
        return places.stream().allMatch(place -> place.size() > above.size() && isBelow(place, above));
    }

    private static boolean isBelow(List<String> place, List<String> above) {
        return place.size() >= above.size() && place.subList(0, above.size()).equals(above);
    }
}
