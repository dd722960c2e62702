package dev.holdpoint.core.scan.terragrunt;

import static dev.holdpoint.core.scan.eval.UnitValue.Special.MISSING;
import static dev.holdpoint.core.scan.eval.UnitValue.Special.UNKNOWN;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitFunctions;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.Unreadable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The functions that depend on where a file is, read other files, or have effects. An unknown function counts as a program. */
final class UnitCalls {

    static final String PROGRAM = "capability-program";
    static final String READ = "capability-file-read";
    static final String SECRET = "capability-secret";

    /** In {@link UnitReader#environment}: any variable may be read. */
    static final String ANY = "*";

    private static final Pattern DATA_FILE =
            Pattern.compile("(?<![\\w.-])[\\w-][\\w.-]{0,80}\\.(json|ya?ml|toml|env|txt|sh|py)\\b");
    private static final int MOST_NAMED = 32;

    private final UnitReader reader;
    private final UnitFile file;

    UnitCalls(UnitReader reader, UnitFile file) {
        this.reader = reader;
        this.file = file;
    }

    UnitValue call(Expr.Call call, List<UnitValue> arguments) {
        if (reader.decoder.isPresent() && call.name().matches("(yaml|json)decode") && arguments.size() == 1) {
            return arguments.getFirst() instanceof UnitValue.Str(String text)
                    ? reader.decoder.get().decode(call.name(), text)
                    : arguments.getFirst() == MISSING ? MISSING : UNKNOWN;
        }
        if (UnitFunctions.isPure(call.name())) {
            return UnitFunctions.call(call.name(), arguments);
        }
        return switch (call.name()) {
            case "get_terragrunt_dir" -> absolute(file.workingFolder());
            case "get_original_terragrunt_dir" -> absolute(reader.folder);
            case "get_repo_root" -> absolute("");
            case "get_path_to_repo_root" -> UnitValue.of(UnitReader.relative(file.workingFolder(), ""));
            case "get_path_from_repo_root" -> UnitValue.of(UnitReader.relative("", file.workingFolder()));
            case "get_parent_terragrunt_dir" ->
                file.includeFolder(arguments).map(UnitCalls::absolute).orElse(UNKNOWN);
            case "path_relative_to_include" ->
                file.includeFolder(arguments)
                        .map(it -> UnitValue.of(UnitReader.relative(it, file.workingFolder())))
                        .orElse(UNKNOWN);
            case "path_relative_from_include" ->
                file.includeFolder(arguments)
                        .map(it -> UnitValue.of(UnitReader.relative(file.workingFolder(), it)))
                        .orElse(UNKNOWN);
            case "find_in_parent_folders" -> find(call, arguments);
            case "read_terragrunt_config" -> configuration(call, arguments);
            case "templatefile" -> template(call, arguments);
            case "file",
                    "fileexists",
                    "filebase64",
                    "filemd5",
                    "filesha1",
                    "filesha256",
                    "filesha512",
                    "filebase64sha256",
                    "filebase64sha512",
                    "read_tfvars_file" -> data(call, arguments);
            case "get_terraform_command", "get_terraform_cli_args", "get_working_dir" -> {
                file.unsupported(
                        call.line(),
                        call.name() + "() has no value, because Terragrunt does not start the engine.",
                        "Write the value out.");
                yield UNKNOWN;
            }
            default -> effect(call, arguments);
        };
    }

    private static UnitValue absolute(String path) {
        return UnitValue.of(UnitReader.absolute(path));
    }

    private UnitValue effect(Expr.Call call, List<UnitValue> arguments) {
        Optional<String> first = arguments.stream().findFirst().flatMap(UnitValue::string);
        switch (call.name()) {
            case "get_env" -> {
                reader.environment.put(call, first.orElse(ANY));
                first.filter(name -> arguments.size() == 1 && !reader.signed.containsKey(name))
                        .ifPresent(reader.requiredEnvironment::add);
                boolean fixed = !call.spread()
                        && call.arguments().stream().allMatch(it -> it.literal().isPresent());
                note(SECRET, call, fixed ? UnitEffect.Reach.FIXED : UnitEffect.Reach.CODE);
                // Terragrunt fails on other arguments, and `try` could catch that.
                if (fixed
                        && arguments.size() <= 2
                        && first.filter(reader.signed::containsKey).isPresent()) {
                    return UnitValue.of(reader.signed.get(first.get()));
                }
                if (arguments.size() == 2
                        && first.filter(name -> !reader.signed.containsKey(name))
                                .filter(reader.isUnset)
                                .isPresent()
                        && arguments.getLast().printed().isPresent()) {
                    reader.unset.add(first.get());
                    return UnitValue.of(arguments.getLast().printed().orElseThrow());
                }
            }
            case "sops_decrypt_file" -> {
                first.flatMap(path -> UnitReader.resolve(file.workingFolder(), path))
                        .ifPresent(reader::name);
                reader.opaque.add(call);
                note(SECRET, call, UnitEffect.Reach.FILES);
            }
            case "get_aws_account_id",
                    "get_aws_account_alias",
                    "get_aws_caller_identity_arn",
                    "get_aws_caller_identity_user_id" -> note("capability-network-read", call, UnitEffect.Reach.FIXED);
            case "fileset" -> {
                mention(call, arguments);
                note(READ, call, UnitEffect.Reach.FILES);
            }
            default -> {
                if (call.name().equals("run_cmd")) {
                    mention(call, arguments);
                    command(arguments.stream()
                            .flatMap(it -> it.string().stream())
                            .dropWhile(it -> it.startsWith("--terragrunt-"))
                            .toList());
                }
                reader.opaque.add(call);
                note(PROGRAM, call, UnitEffect.Reach.FILES);
            }
        }
        return UNKNOWN;
    }

    /** Records the text by which a call may name files. A computed argument may have any text of the file's locals. */
    private void mention(Expr.Call call, List<UnitValue> arguments) {
        arguments.forEach(it -> it.string().ifPresent(reader.commandWords::add));
        Stream<Expr> locals = arguments.stream().allMatch(it -> it.printed().isPresent())
                ? Stream.empty()
                : file.body().blocks("locals").stream()
                        .flatMap(it -> it.body().attributes().stream())
                        .map(Attribute::value);
        Stream.concat(Stream.of(call), locals).flatMap(UnitSyntax::literals).forEach(reader.commandWords::add);
    }

    /** Makes inputs of the scripts that a command names, and of the files that those name in the unit's parent folders. */
    void command(List<String> words) {
        reader.commandWords.addAll(words);
        words.stream().findFirst().filter(it -> !it.contains("/")).ifPresent(reader.programs::add);
        for (String word : words) {
            UnitReader.resolve(file.workingFolder(), word)
                    .filter(path -> !RepoPath.isWithin(reader.folder, path))
                    .ifPresent(path -> reader.name(path).ifPresent(script -> likely(path, reader.text(script))));
        }
    }

    private void likely(String script, String text) {
        if (text.startsWith("#!")) {
            String[] words = text.lines().findFirst().orElseThrow().strip().split("[ /]+");
            reader.programs.add(words[words.length - 1]);
        }
        DATA_FILE
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .limit(MOST_NAMED)
                .forEach(name -> {
                    UnitReader.resolve(UnitReader.parent(script), name).ifPresent(reader::name);
                    for (String at = reader.folder; !at.isEmpty(); at = UnitReader.parent(at)) {
                        UnitReader.resolve(UnitReader.parent(at), name).ifPresent(reader::name);
                    }
                });
    }

    private void note(String rule, Expr.Call call, UnitEffect.Reach reach) {
        file.effect(rule, "the call of " + UnitReader.quoted(call.name()), call.line(), UnitSyntax.of(call), reach);
    }

    private UnitValue find(Expr.Call call, List<UnitValue> arguments) {
        Optional<String> name = arguments.isEmpty()
                ? Optional.of(TerragruntUnit.FILE)
                : arguments.getFirst().string().map(it -> it.replaceFirst("^(\\./)++", ""));
        if (name.filter(it -> RepoPath.problem(it).isEmpty()).isEmpty()) {
            file.unsupported(
                    call.line(),
                    "the name that find_in_parent_folders looks for is computed or not a plain path.",
                    "Write it as a literal.");
            return UNKNOWN;
        }
        for (String at = file.workingFolder(); !at.isEmpty(); at = UnitReader.parent(at)) {
            Optional<String> path = UnitReader.resolve(UnitReader.parent(at), name.get());
            if (path.filter(reader::exists).isPresent()) {
                return absolute(path.get());
            }
        }
        // Terragrunt searches on, up to the root of the file system. A run checks that it will find nothing there.
        reader.unfound.add(name.get());
        file.effect(
                READ,
                "the search for " + UnitReader.quoted(name.get()) + " above the repository",
                call.line(),
                "",
                UnitEffect.Reach.FIXED);
        return arguments.size() > 1 ? arguments.get(1) : missing(call, name);
    }

    private UnitValue missing(Expr.Call call, Optional<String> path) {
        path.ifPresent(it -> reader.missing.put(call, it.replace(UnitValue.ROOT, "/${get_repo_root()}")));
        return MISSING;
    }

    private static boolean isFixed(Expr.Call call) {
        return !call.spread()
                && !call.arguments().isEmpty()
                && UnitSyntax.isFixed(call.arguments().getFirst());
    }

    /** A file that is code. Any new load needs permission, so that no trick with paths makes Terragrunt run an unread file. */
    private Optional<String> load(Expr.Call call, List<UnitValue> arguments, String from) {
        if (isFixed(call)) {
            file.effect(
                    READ,
                    "the call of " + UnitReader.quoted(call.name()),
                    call.line(),
                    UnitSyntax.of(call.arguments().getFirst()),
                    UnitEffect.Reach.FIXED);
        } else {
            note(READ, call, UnitEffect.Reach.CODE);
        }
        UnitValue path = arguments.isEmpty() ? UNKNOWN : arguments.getFirst();
        return path == MISSING ? Optional.empty() : file.path(path, from, call.line(), "the path of " + call.name());
    }

    private UnitValue configuration(Expr.Call call, List<UnitValue> arguments) {
        Optional<String> written = load(call, arguments, file.workingFolder());
        Optional<String> path = written.filter(it -> reader.read(it).isPresent());
        if (path.isEmpty()
                && written.filter(it -> it.isEmpty() || reader.exists(it)).isPresent()) {
            file.unsupported(call.line(), "read_terragrunt_config names a folder.", "Name the file in it.");
        }
        if (path.isEmpty()) {
            return arguments.size() > 1 && arguments.getFirst() != MISSING ? arguments.get(1) : missing(call, written);
        }
        reader.data.add(path.get());
        reader.loads.put(call, path.get());
        if (!reader.configurations.containsKey(path.get())) {
            UnitValue read = UnitFile.parse(reader, path.get(), UnitFile.Role.READ)
                    .map(UnitFile::evaluate)
                    .orElse(UNKNOWN);
            reader.configurations.put(path.get(), read);
        }
        return reader.configurations.get(path.get());
    }

    private UnitValue template(Expr.Call call, List<UnitValue> arguments) {
        Optional<String> path = load(call, arguments, file.folder());
        if (path.flatMap(reader::read).isEmpty()) {
            return missing(call, path);
        }
        reader.data.add(path.get());
        String text = reader.text(reader.files.get(path.get()));
        UnitValue variables = arguments.getLast();
        try {
            Expr.Text template = HclReader.template(text);
            UnitEvaluator.Meaning inside = new UnitEvaluator.Meaning() {
                @Override
                public UnitValue reference(List<String> names) {
                    return UnitEvaluator.below(variables, names, 0);
                }

                @Override
                public UnitValue call(Expr.Call inner, List<UnitValue> values) {
                    if (UnitFunctions.isPure(inner.name())) {
                        return UnitFunctions.call(inner.name(), values);
                    }
                    reader.problem(
                            UnitReader.UNSUPPORTED,
                            path.get(),
                            inner.line(),
                            "a template of Terragrunt calls " + UnitReader.quoted(inner.name()) + ".",
                            "Call it in the Terragrunt file, and pass the result to the template.");
                    return UNKNOWN;
                }
            };
            UnitValue value = new UnitEvaluator(inside, reader.budget, text).of(template, Map.of());
            return text.contains("\r") ? UNKNOWN : value;
        } catch (Unreadable e) {
            reader.problem(
                    UnitReader.UNREADABLE,
                    path.get(),
                    e.at().line(),
                    "the scan does not understand it: " + e.getMessage() + ".",
                    "Correct the template.");
            return UNKNOWN;
        }
    }

    private UnitValue data(Expr.Call call, List<UnitValue> arguments) {
        UnitValue written = arguments.isEmpty() ? UNKNOWN : arguments.getFirst();
        if (!isFixed(call) || written == UNKNOWN) {
            note(READ, call, written.string().isPresent() ? UnitEffect.Reach.CODE : UnitEffect.Reach.FILES);
        }
        if (written.string().isEmpty()) {
            mention(call, arguments);
            if (written != MISSING) {
                reader.opaque.add(call);
            }
            return written == MISSING ? MISSING : UNKNOWN;
        }
        String from = call.name().equals("read_tfvars_file") ? file.workingFolder() : file.folder();
        Optional<String> path = file.path(written, from, call.line(), "the path of " + call.name());
        Optional<byte[]> content = path.flatMap(reader::read);
        if (call.name().equals("fileexists")) {
            return new UnitValue.Bool(content.isPresent());
        }
        content.ifPresent(bytes -> reader.data.add(path.get()));
        return content.map(bytes -> call.name().equals("file") ? UnitValue.of(reader.text(bytes)) : UNKNOWN)
                .orElseGet(() -> missing(call, path));
    }
}
