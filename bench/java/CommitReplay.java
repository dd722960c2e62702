import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.AdoptOptions;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.LocalValues;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModuleAddress;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.core.scan.PackageFiles;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Adopts the parent of each commit, and scans the commit for every stack whose inputs it edits, in one process. Arguments:
 * a folder of clones, an empty folder, the number of commits per clone, and a folder with clones of outside modules.
 */
public final class CommitReplay {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new YAMLMapper();
    private static final String TERRAFORM = "-- *.tf *.tf.json *.tofu *.tfvars *terragrunt.hcl";

    private record Ran(int exit, String output, String errors) {}

    private record Stack(String name, Path file, StackSpec spec) {}

    /** @param causes the first example of each reason for an extra step */
    private record Outcome(int stacks, Map<String, String> causes) {
        boolean counts() {
            return stacks > 0 || !causes.isEmpty();
        }
    }

    private final Path work;
    private final Path base;
    private final Path head;
    private final ModuleClones modules;

    private CommitReplay(Path clone, Path work, ModuleClones modules) throws IOException, InterruptedException {
        this.modules = modules;
        this.work = work;
        this.base = work.resolve("base").resolve(clone.getFileName());
        this.head = work.resolve("head").resolve(clone.getFileName());
        for (Path checkout : List.of(base, head)) {
            git(work, "clone --quiet --shared --no-checkout", clone, checkout);
        }
    }

    public static void main(String[] words) throws IOException, InterruptedException {
        Path work = Path.of(words[1]).toAbsolutePath();
        ModuleClones modules = new ModuleClones(Path.of(words[3]).toAbsolutePath(), work, new HashMap<>());
        List<Outcome> all = new ArrayList<>();
        System.out.println("| Repository | Head | Commits | Affect a stack | No extra step |\n|---|---|---|---|---|");
        try (Stream<Path> clones = Files.list(Path.of(words[0]).toAbsolutePath())) {
            for (Path clone : clones.filter(Files::isDirectory).sorted().toList()) {
                CommitReplay replay = new CommitReplay(clone, work, modules);
                List<Outcome> outcomes = new ArrayList<>();
                String last = "rev-list --first-parent --min-parents=1 -n " + words[2] + " HEAD " + TERRAFORM;
                for (String commit : git(clone, last)) {
                    outcomes.add(replay.replay(commit));
                }
                row(clone.getFileName() + " | " + git(clone, "rev-parse --short=8 HEAD").getFirst(), outcomes);
                all.addAll(outcomes);
            }
        }
        row("All |", all);
        Map<String, Integer> counts = new TreeMap<>();
        all.stream()
                .filter(one -> !one.causes().isEmpty())
                .forEach(one -> counts.merge(String.join(", ", one.causes().keySet()), 1, Integer::sum));
        System.out.println("\n| Causes | Commits |\n|---|---|");
        counts.forEach((causes, count) -> System.out.println("| " + causes + " | " + count + " |"));
    }

    private static void row(String name, List<Outcome> outcomes) {
        List<Outcome> counted = outcomes.stream().filter(Outcome::counts).toList();
        long plain = counted.stream().filter(one -> one.causes().isEmpty()).count();
        System.out.printf(
                "| %s | %d | %d | %d (%.0f%%) |%n",
                name, outcomes.size(), counted.size(), plain, 100.0 * plain / Math.max(counted.size(), 1));
    }

    private Outcome replay(String commit) throws IOException, InterruptedException {
        git(base, "checkout --quiet --force --detach", commit + "^");
        git(head, "checkout --quiet --force --detach", commit);
        List<String> edited = git(head, "diff --name-only --no-renames HEAD^ HEAD");
        RepositoryIndex files = RepositoryIndex.of(base, Set.of());
        Predicate<StackSpec> isAffected = spec ->
                edited.stream().anyMatch(StaticScan.inputs(files::list, spec).used()::contains);
        List<Stack> stacks = adopt(base, isAffected);
        List<Stack> affected =
                stacks.stream().filter(stack -> isAffected.test(stack.spec())).toList();
        Map<String, String> causes = new TreeMap<>();
        List<String> before = stacks.stream().map(Stack::name).toList();
        boolean sameFiles = git(head, "diff --name-only --no-renames --diff-filter=AD HEAD^ HEAD " + TERRAFORM)
                .isEmpty();
        List<String> after =
                sameFiles ? before : adopt(head, spec -> false).stream().map(Stack::name).toList();
        after.stream().filter(name -> !before.contains(name)).forEach(name -> causes.putIfAbsent("new stack", name));
        for (Stack stack : affected) {
            if (after.contains(stack.name())) {
                scan(stack, causes);
            } else {
                causes.putIfAbsent("removed stack", stack.name());
            }
        }
        causes.forEach((cause, saw) ->
                System.err.println(head.getFileName() + " " + commit.substring(0, 8) + " " + cause + ": " + saw));
        return new Outcome(affected.size(), causes);
    }

    /** As the command does with its defaults. To save time, only the chosen stacks get their outside modules. */
    private List<Stack> adopt(Path checkout, Predicate<StackSpec> chosen) throws IOException {
        Path out = Files.createTempDirectory(work, "stacks");
        CheckoutStatus status = CheckoutStatus.of(checkout);
        ModulePackage.Supply skip = request -> {
            throw new ModuleRefused("the commit does not affect this stack.", "");
        };
        AdoptOptions options = new AdoptOptions(
                "infra",
                List.of("production"),
                List.of("system:serviceaccount:holdpoint-agents:*"),
                false,
                Optional.empty(),
                status.head(),
                Optional.of((own, spec) ->
                        StaticScan.whole(own, spec, listed -> List.of(), chosen.test(spec) ? modules : skip)),
                LocalValues.NONE, false, Map.of());
        RepositoryIndex index = RepositoryIndex.of(checkout, status.ignored());
        List<Stack> stacks = new ArrayList<>();
        for (var stack : Adoption.run(index, options, out, List.of()).stacks()) {
            Path file = out.resolve(stack.file());
            StackSpec spec = YAML.treeToValue(YAML.readTree(file.toFile()).path("spec"), StackSpec.class);
            // The name that adopt chooses depends on the other stacks.
            String name = stack.path() + " " + Objects.toString(spec.varFiles, "");
            stacks.add(new Stack(name.strip(), file, spec));
        }
        return stacks;
    }

    private void scan(Stack stack, Map<String, String> causes) throws IOException {
        Path folder = head.resolve(Objects.toString(stack.spec().path, ""));
        Ran scan = run(ScanCommand.withModules(modules), folder, "--stack", stack.file(), "--repo", head, "--base", base);
        if (scan.exit() == 0) {
            return;
        }
        JsonNode findings = JSON.readTree(scan.output()).path(scan.exit() == 3 ? "needsPermission" : "refused");
        if (findings.isEmpty()) {
            throw new IOException("scan failed on " + folder + ": " + scan.errors());
        }
        findings.forEach(one -> causes.putIfAbsent(
                one.path("rule").asText(), stack.name() + ": " + one.path("file").asText() + ": " + one.path("saw").asText()));
    }

    /** Reads outside modules from clones named OWNER+REPOSITORY. A clone's tags stand in for the registry's versions. */
    private record ModuleClones(Path folder, Path work, Map<ModuleRequest, ModulePackage> cache)
            implements ModulePackage.Supply {
        @Override
        public Optional<ModulePackage> get(ModuleRequest request) {
            try {
                if (!cache.containsKey(request)) {
                    cache.put(request, read(request));
                }
                return Optional.of(cache.get(request));
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("cannot read the clone of " + request.source(), e);
            }
        }

        private ModulePackage read(ModuleRequest request) throws IOException, InterruptedException {
            ModuleAddress address = request.address();
            String name = address instanceof ModuleAddress.InRegistry listed
                    ? listed.name().replaceFirst("(.*)/(.*)/(.*)", "$1+terraform-$3-$2")
                    : address.origin().replaceFirst("https://[^/]*/", "").replace('/', '+');
            Path clone = folder.resolve(name);
            if (!Files.isDirectory(clone)) {
                System.err.println("missing clone: " + name);
                throw new ModuleRefused("there is no clone " + name + ".", "Add it.");
            }
            List<String> tags = git(clone, "tag");
            String ref = address instanceof ModuleAddress.InGit git ? git.ref() : newest(tags, request.constraint());
            List<String> commit = git(clone, "rev-list -1 --ignore-missing", ref.isEmpty() ? "HEAD" : ref, "--");
            if (commit.isEmpty()) {
                throw new ModuleRefused("the clone " + name + " lacks " + ref + ".", "Fetch it.");
            }
            Path checkout = Files.createTempDirectory(work, "module");
            git(work, "clone --quiet --shared --no-checkout", clone, checkout);
            git(checkout, "checkout --quiet --force --detach", commit.getFirst());
            List<TreeEntry> files = RepositoryIndex.of(checkout, Set.of()).list("").stream()
                    .filter(file -> !PackageFiles.isAncillary(file.rawPath(), address.subfolder()))
                    .toList();
            ModulePin.Kind untagged = ref.matches("[0-9a-f]{7,40}") ? ModulePin.Kind.COMMIT : ModulePin.Kind.BRANCH;
            return ModulePackage.of(
                    request,
                    tags.contains(ref) ? ModulePin.Kind.RELEASE : untagged,
                    address instanceof ModuleAddress.InRegistry ? VersionRange.bare(ref) : "",
                    PackageFiles.ofModule(PackageFiles.listing(files), address.subfolder(), StaticScan.json()));
        }

        private static String newest(List<String> tags, String constraint) {
            return tags.stream()
                    .filter(tag -> VersionRange.isExact(VersionRange.bare(tag)))
                    .filter(tag -> VersionRange.holds(constraint.isEmpty() ? ">=0" : constraint, tag))
                    .max(VersionRange::compare)
                    .orElseThrow(() -> new ModuleRefused("no tag of its clone fits " + constraint + ".", "Fetch it."));
        }
    }

    private static List<String> git(Path folder, String words, Object... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.quotePath=false", "-C", folder.toString()));
        command.addAll(List.of(words.split(" ")));
        Stream.of(more).map(Object::toString).forEach(command::add);
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("GIT_LFS_SKIP_SMUDGE", "1");
        Process git = builder.start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed");
        }
        return output.lines().toList();
    }

    private static Ran run(Object command, Object... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        int exit = new CommandLine(command)
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(errors, true))
                .execute(Stream.concat(Stream.of(arguments).map(Object::toString), Stream.of("-o", "json"))
                        .toArray(String[]::new));
        return new Ran(exit, output.toString(), errors.toString());
    }
}
