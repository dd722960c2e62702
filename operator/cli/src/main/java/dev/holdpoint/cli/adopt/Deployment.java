package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One state that the repository shows: a root module with the arguments that today's CI gives it. */
final class Deployment {
    final String path;
    /** Tells it from the other deployments of its folder; empty if it is the only one. */
    String label = "";
    /** The folders and the file name from which its label is joined. */
    final List<String> names = new ArrayList<>();

    /** The name of its Atlantis project; empty if it has none. */
    String project = "";
    /** Empty if the repository does not state it. */
    Optional<String> workspace = Optional.empty();
    /** The environment that its variable file is named after; empty if there is none. */
    Optional<String> environment = Optional.empty();

    Optional<EngineName> engine = Optional.empty();
    Optional<String> engineVersion = Optional.empty();
    /** From the root of the repository, in the order of the flags. */
    final List<String> varFiles = new ArrayList<>();

    final Map<String, String> variables = new TreeMap<>();
    /** Variables that CI computes or takes from its own environment. */
    final Set<String> computedVariables = new TreeSet<>();
    /** Names of the other environment variables that CI sets. Their values are never kept. */
    final Set<String> environmentNames = new TreeSet<>();
    /** The {@code -backend-config} arguments: KEY=VALUE, or a file. */
    final List<String> backendConfig = new ArrayList<>();
    /** The values by which its backend files tell its state from the others of its folder. */
    final List<String> addressParts = new ArrayList<>();

    /** Names of Atlantis projects that are applied first. */
    final List<String> dependsOn = new ArrayList<>();

    final Set<String> notes = new LinkedHashSet<>();

    Deployment(String path) {
        this.path = path;
    }
}
