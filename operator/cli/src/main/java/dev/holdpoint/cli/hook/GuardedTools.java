package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.ProgramArguments.at;

import dev.holdpoint.cli.hook.HookDenial.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides about one call of an infrastructure tool. The rules for other tools than the engines are in classes of their own. */
final class GuardedTools {
    /** Subcommands that pass. Listing them keeps an argument, as in {@code output destroy}, from being taken for one. */
    private static final Set<String> TERRAFORM_PASSES = Set.of(("validate plan console fmt get login logout"
                    + " metadata modules output providers query show test version help hcl hclfmt hclvalidate render"
                    + " render-json find list info dag catalog scaffold generate clean plan-all output-all")
            .split(" "));

    private static final Set<String> TERRAGRUNT_VALUES = Set.of(
            "dir", "config", "path", "role", "source", "filter", "feature", "file", "level", "format", "parallelism");
    private static final Set<String> CDK_VALUES = Set.of(
            "-a --app -c --context -p --plugin -o --output -r --role-arn --profile --proxy --build --region --require-approval"
                    .split(" "));
    private static final Set<String> PULUMI_VALUES = Set.of("-C --cwd -s --stack --color -v --verbose".split(" "));

    private static final Set<String> FRAMEWORK_VALUES =
            Set.of("-s --stage --stack -r --region --aws-profile -c --config -e --environment -C --cwd".split(" "));

    private GuardedTools() {}

    /** @param program the program's name, without its folder and version */
    static Optional<HookDenial> check(String program, List<String> words, List<String> input) {
        ProgramArguments arguments = new ProgramArguments(words);
        // For gsutil, -h sets a header.
        if (arguments.has("-help", "--help") || (arguments.has("-h") && !program.equals("gsutil"))) {
            return Optional.empty();
        }
        return switch (program) {
            case "terraform", "tofu", "opentofu", "terragrunt", "tf", "tg" -> terraform(program, arguments);
            case "cdk", "aws-cdk", "cdktf", "cdktf-cli" -> cdk(program, arguments);
            case "pulumi" -> pulumi(arguments);
            case "aws" -> CloudDeletes.aws(arguments);
            case "gcloud", "az", "eksctl", "kops", "doctl", "hcloud", "oci", "scw", "openstack", "argocd", "velero" ->
                CloudDeletes.byVerb(program, arguments);
            case "gsutil", "bq" -> CloudDeletes.googleStorage(program, arguments);
            case "atmos", "terraspace", "sam", "serverless", "sls", "azd" -> framework(program, arguments);
            case "holdpoint", "kubectl-holdpoint" -> PersonalActions.holdpoint(arguments);
            case "kubectl", "oc", "k" ->
                at(words, 0).equals("holdpoint")
                        ? PersonalActions.holdpoint(new ProgramArguments(ProgramArguments.startingAt(words, 1)))
                        : ClusterDeletes.kubectl(program, arguments);
            case "helm", "helmfile", "flux" -> ClusterDeletes.releases(program, arguments);
            case "gh", "glab", "tea" -> PersonalActions.forge(program, arguments, input);
            case "curl" -> PersonalActions.request(program, arguments, input);
            case "ssh-keygen" -> PersonalActions.sshKeygen(arguments);
            case "git" -> git(arguments);
            case "rm", "unlink", "shred", "trash", "truncate", "remove-item", "del" ->
                StateFiles.deleted(program, arguments);
            case "mv", "cp", "tee" -> StateFiles.replaced(program, arguments);
            case "find" -> StateFiles.find(arguments);
            case "make", "gmake", "just", "task", "rake", "mage", "invoke" -> ProjectTasks.runner(program, arguments);
            case "npm", "yarn", "pnpm", "bun", "mise" -> ProjectTasks.packageScript(program, arguments);
            default ->
                ShellVariables.startsUnknown(program)
                        ? unknownProgram(program, arguments)
                        : ProjectTasks.script(program, arguments);
        };
    }

    static Optional<HookDenial> deny(Kind kind, String... words) {
        return Optional.of(new HookDenial(kind, String.join(" ", words)));
    }

    /** Terragrunt's {@code run}, {@code run-all}, {@code stack run} and {@code graph} are skipped like any other word. */
    static Optional<HookDenial> terraform(String program, ProgramArguments arguments) {
        List<String> operands =
                arguments.operands(option -> TERRAGRUNT_VALUES.contains(option.substring(option.lastIndexOf('-') + 1)));
        boolean unknown = false;
        for (int i = 0; i < operands.size(); i++) {
            String verb = operands.get(i);
            switch (verb) {
                case "apply", "destroy", "apply-all", "destroy-all" -> {
                    return deny(Kind.CHANGE, program, verb);
                }
                case "import", "force-unlock", "taint", "untaint", "refresh" -> {
                    return deny(Kind.STATE, program, verb);
                }
                case "state", "workspace", "backend" -> {
                    return arguments.has("-dry-run", "--dry-run")
                            ? Optional.empty()
                            : stateCommand(program, verb, at(operands, i + 1));
                }
                case "init" -> {
                    return arguments.has("-migrate-state", "--migrate-state", "-force-copy", "--force-copy")
                            ? deny(Kind.STATE, program, "init -migrate-state")
                            : Optional.empty();
                }
                default -> unknown |= ShellVariables.startsUnknown(verb);
            }
            if (TERRAFORM_PASSES.contains(verb) || (verb.equals("exec") && !unknown)) {
                return Optional.empty();
            }
        }
        if (arguments.has("-auto-approve")) {
            return deny(Kind.CHANGE, program, "-auto-approve");
        }
        return unknown ? deny(Kind.UNKNOWN_SUBCOMMAND, program) : Optional.empty();
    }

    private static Optional<HookDenial> stateCommand(String program, String group, String verb) {
        return switch (verb) {
            case "rm", "remove", "mv", "move", "push", "replace-provider", "delete", "migrate" ->
                deny(Kind.STATE, program, group, verb);
            default -> ifUnknown(verb, program + " " + group);
        };
    }

    private static Optional<HookDenial> cdk(String program, ProgramArguments arguments) {
        String verb = at(arguments.operands(CDK_VALUES::contains), 0);
        if (verb.equals("deploy")
                && arguments.has("--no-execute", "--method=prepare-change-set", "prepare-change-set")) {
            return Optional.empty();
        }
        return switch (verb) {
            case "deploy", "destroy", "watch", "apply" ->
                deny(program.startsWith("cdktf") ? Kind.CHANGE : Kind.CDK, program, verb);
            default -> ifUnknown(verb, program);
        };
    }

    private static Optional<HookDenial> pulumi(ProgramArguments arguments) {
        if (arguments.has("--preview-only")) {
            return Optional.empty();
        }
        List<String> operands = arguments.operands(PULUMI_VALUES::contains);
        String verb = at(operands, 0);
        return switch (verb) {
            case "import", "refresh" -> deny(Kind.CHANGE, "pulumi", verb);
            case "state", "stack" ->
                Set.of("delete", "rm", "move", "import").contains(at(operands, 1))
                        ? deny(Kind.CHANGE, "pulumi", verb, operands.get(1))
                        : Optional.empty();
            case "up", "update", "destroy", "down", "dn", "watch" -> deny(Kind.CHANGE, "pulumi", verb);
            default -> ifUnknown(verb, "pulumi");
        };
    }

    /** Tools that run an engine or CloudFormation under verbs of their own. */
    private static Optional<HookDenial> framework(String program, ProgramArguments arguments) {
        Set<String> verbs = switch (program) {
            case "atmos" -> Set.of("deploy");
            case "terraspace", "azd" -> Set.of("up", "down", "provision");
            default -> Set.of("delete", "remove");
        };
        return arguments.operands(FRAMEWORK_VALUES::contains).stream()
                .limit(2)
                .filter(verbs::contains)
                .findFirst()
                .flatMap(verb -> deny(Kind.CHANGE, program, verb));
    }

    private static Optional<HookDenial> git(ProgramArguments arguments) {
        List<String> operands = arguments.operands(Set.of("-C", "-c", "-m")::contains);
        if (at(operands, 0).equals("mv")) {
            return StateFiles.replaced("git mv", arguments);
        }
        return at(operands, 0).equals("rm") && !arguments.has("--cached")
                ? StateFiles.deleted("git rm", arguments)
                : PersonalActions.git(operands, arguments);
    }

    /** For {@code $TF destroy} and {@code $(which tofu) apply}. Other programs in variables are everyday commands. */
    private static Optional<HookDenial> unknownProgram(String placeholder, ProgramArguments arguments) {
        for (String hint : placeholder.substring(1).split("_", -1)) {
            Optional<HookDenial> denial = check(hint, arguments.words(), List.of());
            if (denial.isPresent() && denial.get().kind() != Kind.UNKNOWN_SUBCOMMAND) {
                return denial;
            }
        }
        return arguments.has("-auto-approve") ? terraform("terraform", arguments) : Optional.empty();
    }

    static Optional<HookDenial> ifUnknown(String verb, String program) {
        return ShellVariables.startsUnknown(verb) ? deny(Kind.UNKNOWN_SUBCOMMAND, program) : Optional.empty();
    }
}
