package dev.holdpoint.devtools.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses who provides the cluster: who provides it already, else whom the person named, else the native one where it
 * runs pods, which is what the tests run on; else k3s where privileged containers run. The process node
 * must be named.
 */
public final class Providers {
    private final Path projectRoot;
    private final Cache cache;
    private final Progress progress;

    public Providers(Path projectRoot, Cache cache, Progress progress) {
        this.projectRoot = projectRoot.toAbsolutePath().normalize();
        this.cache = cache;
        this.progress = progress;
    }

    /** What a person may ask for; the words are those of the command line. */
    public enum Choice {
        K3S("k3s"),
        NATIVE("native"),
        PROCESSES("processes");

        private final String word;

        Choice(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /**
     * The cluster of this name.
     *
     * @param wanted null when the person named none
     * @throws ClusterTrouble when the wanted provider cannot run here, with the condition that failed, or when another
     *     one provides the cluster already
     */
    public LocalCluster cluster(String name, Choice wanted) {
        Optional<Choice> now = recorded(name);
        if (now.isPresent() && wanted != null && wanted != now.get()) {
            throw new ClusterTrouble(
                    "the cluster " + name + " is provided by " + now.get() + ", not by " + wanted,
                    "Stop it first: ./holdpoint dev down --name=" + name);
        }
        Choice choice = now.orElseGet(() -> choose(wanted));
        TextFile.write(record(name), choice.toString());
        return made(name, choice);
    }

    /** The cluster of this name as it was started; the native one when it never was. */
    public LocalCluster running(String name) {
        return made(name, recorded(name).orElse(Choice.NATIVE));
    }

    /** Names of those of which anything runs. */
    public List<String> atWork() {
        String[] names = cache.folder("clusters").toFile().list();
        return Stream.of(names == null ? new String[0] : names)
                .sorted()
                .filter(name -> recorded(name).isPresent())
                .filter(name -> running(name).status().parts().stream().anyMatch(ClusterStatus.Part::alive))
                .toList();
    }

    /** After {@code dev down}: the next start chooses anew. */
    public void forget(String name) {
        FileTree.delete(record(name));
    }

    /** @throws ClusterTrouble if no provider can run containers here */
    public Choice withContainers() {
        Choice choice = choose(null);
        if (choice == Choice.NATIVE && NodeRequirements.probe() instanceof Pods.DoNotRun(String reason)) {
            throw new ClusterTrouble(
                    "no containers can run here: " + reason,
                    "Run it as root or as a user of Docker Engine, or leave out --containers.");
        }
        return choice;
    }

    private Choice choose(Choice wanted) {
        if (wanted == Choice.PROCESSES) {
            return wanted;
        }
        boolean nativePods = NodeRequirements.probe() instanceof Pods.Run;
        if (wanted == Choice.NATIVE || (wanted == null && nativePods)) {
            return Choice.NATIVE;
        }
        Optional<String> trouble = ContainerEngine.trouble(K3sCluster.IMAGE);
        if (trouble.isEmpty()) {
            return Choice.K3S;
        }
        if (wanted == Choice.K3S) {
            throw new ClusterTrouble(
                    "k3s cannot run here: " + trouble.get(), "Start a container engine, or take --cluster=native.");
        }
        progress.say("the native cluster is taken: k3s cannot run here, " + trouble.get());
        return Choice.NATIVE;
    }

    private LocalCluster made(String name, Choice choice) {
        return switch (choice) {
            case K3S -> new K3sCluster(cache, name, progress, "docker");
            case PROCESSES ->
                new NativeCluster(NativeCluster.Options.withProcessNode(projectRoot, cache, name, progress));
            case NATIVE -> new NativeCluster(NativeCluster.Options.of(projectRoot, cache, name, progress));
        };
    }

    /** The provider of a cluster that has not been stopped. Clusters that were started before this was recorded are native. */
    public Optional<Choice> recorded(String name) {
        Path pids = cache.folder("clusters", name).resolve("pids");
        return TextFile.readIfThere(record(name))
                .flatMap(word -> Stream.of(Choice.values())
                        .filter(choice -> choice.word.equals(word))
                        .findFirst())
                .or(() -> pids.toFile().isDirectory() && pids.toFile().list().length > 0
                        ? Optional.of(Choice.NATIVE)
                        : Optional.empty());
    }

    private Path record(String name) {
        return cache.folder("clusters", name).resolve("provider");
    }
}
