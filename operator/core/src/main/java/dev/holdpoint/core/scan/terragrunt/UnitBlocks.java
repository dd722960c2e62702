package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the blocks of a unit and its includes that decide what a run does, and refuses those that a run cannot honour. */
final class UnitBlocks {

    private static final Set<String> BLOCKS = Set.of(
            "locals",
            "include",
            "terraform",
            "remote_state",
            "generate",
            "dependency",
            "dependencies",
            "catalog",
            "feature",
            "errors");
    /** A run tells Terragrunt to use the stack's engine. Other values of {@code terraform_binary} do not rely on that. */
    private static final Set<String> ENGINES = Set.of("tofu", "terraform");

    private static final Set<String> ARGUMENTS = Set.of(
            "inputs",
            "remote_state",
            "terraform_version_constraint",
            "terragrunt_version_constraint",
            "prevent_destroy",
            "terraform_binary",
            "iam_role",
            "iam_assume_role_duration",
            "iam_assume_role_session_name",
            "iam_web_identity_token");
    private static final Pattern HARMLESS = Pattern.compile(
            "--?(lock-timeout|lock|parallelism|input|no-color|compact-warnings|upgrade|reconfigure|auto-approve)(=.*)?");
    private static final Pattern ROLE = Pattern.compile("arn:aws[a-z-]*:iam::[0-9]{12}:role/[\\w+=,.@/-]{1,400}");
    private static final Pattern REFERENCE = Pattern.compile("\\b(var|local|data|module)\\.");
    private static final String LITERALS =
            "Write it with literals, locals and Terragrunt's path functions. For get_env, set the variable in the stack's `terragrunt.env`.";

    private final UnitReader reader;

    /** The files that are merged; a later one overrides an earlier one. */
    private final List<UnitFile> merged;

    UnitBlocks(UnitReader reader, List<UnitFile> merged) {
        this.reader = reader;
        this.merged = merged;
    }

    /** Terragrunt acts on some settings as soon as it parses a file, so these are checked in every file. */
    void check(UnitFile file) {
        for (Block block : file.body().blocks()) {
            if (!BLOCKS.contains(block.type())) {
                file.unsupported(
                        block.line(),
                        "the block " + UnitReader.quoted(block.type()) + " is not supported.",
                        "Remove it for this unit.");
            }
        }
        for (Attribute one : file.body().attributes()) {
            if (one.name().equals("terraform_binary")
                    && one.value().literal().filter(ENGINES::contains).isEmpty()) {
                file.effect(
                        UnitCalls.PROGRAM,
                        "the terraform_binary",
                        one.line(),
                        UnitSyntax.of(one.value()),
                        UnitEffect.Reach.FILES);
            } else if (!ARGUMENTS.contains(one.name())) {
                file.unsupported(
                        one.line(),
                        "the argument " + UnitReader.quoted(one.name()) + " is not supported.",
                        "Remove it for this unit.");
            }
        }
    }

    private Stream<UnitFile.Evaluated> all(String type) {
        return merged.stream().flatMap(file -> file.blocks(type).stream());
    }

    /** Of blocks with one name, the last replaces the others. */
    private static Collection<UnitFile.Evaluated> byName(Stream<UnitFile.Evaluated> blocks) {
        Map<String, UnitFile.Evaluated> named = new LinkedHashMap<>();
        blocks.forEach(one -> named.put(one.block().label(0), one));
        return named.values();
    }

    private Collection<UnitFile.Evaluated> inTerraform(String type) {
        return byName(all("terraform")
                .flatMap(it -> it.blocks().stream())
                .filter(it -> it.block().type().equals(type)));
    }

    private static void unsupported(UnitFile.Evaluated at, String saw, String remedy) {
        at.file().unsupported(at.block().line(), "the " + at.block().type() + " block " + saw, remedy);
    }

    private static void effect(String rule, UnitFile.Evaluated at, String code, UnitEffect.Reach reach) {
        at.file()
                .effect(
                        rule,
                        "the " + at.block().type() + " block "
                                + UnitReader.quoted(at.block().label(0)),
                        at.block().line(),
                        code,
                        reach);
    }

    private static boolean flag(UnitFile.Evaluated at, String name, boolean usual) {
        UnitValue value = at.arguments().get(name);
        if (!value.isAbsent() && !(value instanceof UnitValue.Bool)) {
            unsupported(at, "has a computed `" + name + "`.", LITERALS);
        }
        return value instanceof UnitValue.Bool(boolean truth) ? truth : usual;
    }

    private static List<String> words(UnitFile.Evaluated at, String name) {
        UnitValue value = at.arguments().get(name);
        if (!value.isAbsent() && value.strings().isEmpty()) {
            unsupported(at, "has a computed `" + name + "`.", LITERALS);
        }
        return value.strings().orElse(List.of());
    }

    Optional<String> source() {
        Optional<UnitFile.Evaluated> last = all("terraform")
                .filter(it -> !it.arguments().get("source").isAbsent())
                .reduce((a, b) -> b);
        Optional<String> source =
                last.flatMap(it -> it.arguments().get("source").string());
        last.filter(it -> source.isEmpty()).ifPresent(it -> unsupported(it, "has a computed `source`.", LITERALS));
        return source;
    }

    /** The {@code iam_role}. A run checks its account before any code runs, so the scan must know it. */
    Optional<String> role() {
        Optional<UnitFile> last = merged.reversed().stream()
                .filter(file -> !file.argument("iam_role").isAbsent()
                        && !file.argument("iam_role").equals(UnitValue.of("")))
                .findFirst();
        Optional<String> role =
                last.flatMap(file -> file.argument("iam_role").string()).filter(ROLE.asMatchPredicate());
        last.filter(any -> role.isEmpty())
                .ifPresent(file -> file.unsupported(
                        file.body().attribute("iam_role").orElseThrow().line(),
                        "the iam_role is computed, or is not the ARN of a role.",
                        LITERALS));
        return role;
    }

    Optional<String> backend() {
        return remoteState().map(state -> {
            UnitValue config = state.get("config");
            Optional<String> key = config.get("key").string().or(config.get("prefix")::string);
            return state.get("backend").string().orElseThrow()
                    + config.get("bucket")
                            .string()
                            .flatMap(bucket -> key.map(it -> " " + bucket + "/" + it))
                            .orElse("");
        });
    }

    Optional<UnitValue> remoteState() {
        return merged.stream()
                .flatMap(file -> Stream.concat(
                        Stream.of(file.argument("remote_state")),
                        file.blocks("remote_state").stream().map(UnitFile.Evaluated::arguments)))
                .filter(it -> it.get("backend").string().isPresent())
                .reduce((a, b) -> b);
    }

    List<UnitManifest.Hook> hooks() {
        List<UnitManifest.Hook> hooks = new ArrayList<>();
        inTerraform("error_hook")
                .forEach(hook -> unsupported(
                        hook, "is not supported.", "Remove it; a failed run is reported in the pull request."));
        for (String when : List.of("before", "after")) {
            for (UnitFile.Evaluated hook : inTerraform(when + "_hook")) {
                effect(UnitCalls.PROGRAM, hook, UnitSyntax.of(hook.block().body()), UnitEffect.Reach.FILES);
                List<String> execute = words(hook, "execute");
                hook.file().calls().command(execute);
                UnitValue folder = hook.arguments().get("working_dir");
                Optional<String> in = folder.isAbsent()
                        ? Optional.of(reader.folder)
                        : hook.file().path(folder, reader.folder, hook.block().line(), "the working_dir");
                for (String command : words(hook, "commands")) {
                    boolean early = command.equals("terragrunt-read-config") || command.equals("init-from-module");
                    if (flag(hook, "if", true)
                            && in.isPresent()
                            && !execute.isEmpty()
                            && (early || Set.of("init", "plan", "apply").contains(command))) {
                        hooks.add(new UnitManifest.Hook(
                                hook.block().label(0),
                                early ? "before init" : when + " " + command,
                                in.get(),
                                execute));
                    }
                }
            }
        }
        return hooks;
    }

    /** The variable files that {@code extra_arguments} gives to a plan, in order. */
    List<String> varFiles() {
        List<String> files = new ArrayList<>();
        for (UnitFile.Evaluated extra : inTerraform("extra_arguments")) {
            if (Collections.disjoint(words(extra, "commands"), Set.of("init", "plan", "apply"))) {
                continue;
            }
            if (!extra.arguments().get("env_vars").isAbsent()) {
                unsupported(extra, "sets env_vars.", "Set them in the stack's `cloud` or `secrets`.");
            }
            List<String> required = new ArrayList<>();
            for (String word : words(extra, "arguments")) {
                if (word.startsWith("-var-file=")) {
                    required.add(word.substring("-var-file=".length()));
                } else if (!HARMLESS.matcher(word).matches()) {
                    unsupported(
                            extra,
                            "passes " + UnitReader.quoted(word.split("=", 2)[0]) + " to the engine.",
                            "Remove it; set variables in `inputs`.");
                }
            }
            required.addAll(words(extra, "required_var_files"));
            for (String name : Stream.concat(required.stream(), words(extra, "optional_var_files").stream())
                    .toList()) {
                Optional<String> path = extra.file()
                        .path(UnitValue.of(name), reader.folder, extra.block().line(), "a variable file");
                if (path.flatMap(reader::read).isPresent()) {
                    files.add(path.get());
                } else if (path.isPresent() && required.contains(name)) {
                    unsupported(
                            extra,
                            "needs " + UnitReader.quoted(path.get()) + ", which does not exist.",
                            "Add the file.");
                }
            }
        }
        return files;
    }

    List<TerragruntUnit.Generated> generated() {
        List<TerragruntUnit.Generated> all = new ArrayList<>();
        for (UnitFile.Evaluated block : byName(all("generate"))) {
            if (flag(block, "disable", false)) {
                continue;
            }
            Optional<String> name =
                    block.arguments().get("path").string().filter(it -> it.matches("\\w[\\w.-]{0,200}\\w"));
            UnitValue contents = block.arguments().get("contents");
            Optional<String> text = contents.string().filter(it -> contents.isKnown());
            if (name.isEmpty() || (text.isEmpty() && !name.get().endsWith(".tf"))) {
                unsupported(
                        block,
                        "has a computed path, a path in another folder, or computed contents for a file that is not a .tf file.",
                        "Give it a plain file name.");
                continue;
            }
            List<String> literals = block.block().body().attribute("contents").stream()
                    .flatMap(it -> UnitSyntax.literals(it.value()))
                    .toList();
            if (text.isEmpty()) {
                // A provider block in it may run a script.
                effect("capability-provider", block, "", UnitEffect.Reach.FILES);
            }
            all.add(new TerragruntUnit.Generated(
                    block.block().label(0),
                    name.get(),
                    text,
                    block.arguments().get("if_exists").string().orElse("error"),
                    literals.stream().anyMatch(REFERENCE.asPredicate()),
                    literals.stream().anyMatch(it -> it.contains("assume_role")),
                    block.file().path(),
                    block.block().line()));
        }
        return all;
    }

    /** Of all files, because Terragrunt fetches outputs for each file that it parses. */
    List<TerragruntUnit.Dependency> dependencies() {
        List<TerragruntUnit.Dependency> all = new ArrayList<>();
        for (UnitFile file : reader.parsed) {
            for (UnitFile.Evaluated block : file.blocks("dependency")) {
                Optional<Expr> written =
                        block.block().body().attribute("config_path").map(Attribute::value);
                boolean outputs = flag(block, "enabled", true) && !flag(block, "skip_outputs", false);
                refuseMocksForPlans(block, outputs);
                written.flatMap(it -> dependency(block, block.arguments().get("config_path"), it, outputs))
                        .ifPresent(all::add);
            }
            for (UnitFile.Evaluated block : file.blocks("dependencies")) {
                for (String path : words(block, "paths")) {
                    dependency(
                                    block,
                                    UnitValue.of(path),
                                    block.block()
                                            .body()
                                            .attribute("paths")
                                            .orElseThrow()
                                            .value(),
                                    false)
                            .ifPresent(all::add);
                }
            }
        }
        return all;
    }

    /** The approved plan is applied, so {@code render} may not use mocks that {@code terragrunt apply} would reject. */
    private static void refuseMocksForPlans(UnitFile.Evaluated block, boolean outputs) {
        List<String> commands = words(block, "mock_outputs_allowed_terraform_commands");
        boolean merges = block.block().body().attributes().stream()
                .anyMatch(it -> it.name().startsWith("mock_outputs_merge"));
        if (!commands.isEmpty()
                && !commands.contains("apply")
                && flag(block, "enabled", true)
                && (!outputs || (merges && commands.stream().anyMatch(it -> it.startsWith("render"))))) {
            unsupported(
                    block,
                    "would give the plan mock outputs that it forbids for an apply.",
                    outputs
                            ? "Remove render from mock_outputs_allowed_terraform_commands."
                            : "Remove skip_outputs, or the mocks.");
        }
    }

    private Optional<TerragruntUnit.Dependency> dependency(
            UnitFile.Evaluated block, UnitValue path, Expr written, boolean outputs) {
        Optional<String> folder = block.file()
                .path(path, block.file().workingFolder(), block.block().line(), "the path of the dependency")
                .map(it -> it.endsWith("/" + TerragruntUnit.FILE) ? UnitReader.parent(it) : it);
        if (folder.filter(it -> RepoPath.isWithin(reader.folder, it)
                        || reader.files.keySet().stream().anyMatch(file -> RepoPath.isWithin(file, it)))
                .isPresent()) {
            unsupported(
                    block,
                    "names a folder that contains this unit or a file that it reads.",
                    "Move the shared file out of that folder.");
            return Optional.empty();
        }
        boolean fixed = written instanceof Expr.ListOf list
                ? list.items().stream().allMatch(UnitSyntax::isFixed)
                : UnitSyntax.isFixed(written);
        folder.ifPresent(it -> effect(
                "capability-remote-state",
                block,
                UnitSyntax.digest(it, UnitSyntax.of(written), "" + outputs),
                fixed ? UnitEffect.Reach.FIXED : UnitEffect.Reach.CODE));
        return folder.map(it -> new TerragruntUnit.Dependency(
                block.block().label(0),
                it,
                outputs,
                block.file().path(),
                block.block().line()));
    }
}
