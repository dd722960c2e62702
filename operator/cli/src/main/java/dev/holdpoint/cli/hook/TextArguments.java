package dev.holdpoint.cli.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells text from commands in the arguments of a program. A program that is not listed here may start any of its arguments. */
final class TextArguments {
    private static final Set<String> START_NOTHING =
            Set.of(("echo printf cat tee head tail less grep egrep fgrep rg ag ack"
                            + " sed awk cut tr sort uniq wc diff jq yq ls tree cd pushd mkdir rmdir touch cp mv ln rm chmod chown tar zip"
                            + " which type whereis man test [ : for select read export local declare alias brew apt apt-get dnf yum apk"
                            + " pgrep pkill zgrep ggrep gsed gawk tldr"
                            + " pip pip3 pytest curl wget logger gh glab tea terraform tofu opentofu kubectl-holdpoint"
                            + " aws az gsutil bq helm pulumi cdk write-host write-output select-string sls findstr"
                            // LocalStack's wrappers reach no cloud.
                            + " tflocal awslocal cdklocal pulumilocal holdpoint")
                    .split(" "));

    /**
     * Test runners, linters and formatters take folders, which are often named after a tool. Among another program's arguments,
     * these words prove nothing: {@code concurrently tsc "cdk deploy"} runs both.
     */
    private static final Set<String> TAKE_FOLDERS =
            Set.of("jest vitest mocha ava rspec eslint prettier tsc ruff mypy flake8 pylint".split(" "));

    private static final Set<String> TAKE_CODE = Set.of(
            "python python3 node ruby perl php go jest vitest psql mysql sqlite3 claude codex gemini git".split(" "));

    private static final Set<String> TEXT_OPTIONS =
            Set.of(("-m -t -s -b -p -k -q --message --title --body --reason --description"
                            + " --text --summary --subject --prompt --query --grep --filter --search --name")
                    .split(" "));

    /** Tools after which folders are named, and which have no flag without a value that looks like a test selector. */
    private static final Set<String> NAME_FOLDERS =
            Set.of("cdk", "aws-cdk", "cdktf", "pulumi", "terragrunt", "sam", "serverless");

    /** More such tools, for paths after a test runner. In {@code gsutil -m rm} and {@code make -k destroy}, the flag has no value. */
    private static final Set<String> NAME_TEST_FOLDERS = Set.of("aws", "az", "gcloud", "helm", "kubectl");

    /** The word {@code test} is that of {@code yarn test} and {@code go test}. */
    private static final Set<String> RUN_TESTS = Set.of("jest", "vitest", "mocha", "ava", "rspec", "pytest", "test");

    /** Options with which test runners select tests by name. */
    private static final Pattern TEST_SELECTOR =
            Pattern.compile("-[qvx]*[km]|-t|-g|-run|--(grep|testNamePattern|test-name-pattern)");

    private TextArguments() {}

    static boolean runsTests(String program) {
        return RUN_TESTS.contains(program);
    }

    /** Whether a word is a relative path outside a folder of programs. */
    static boolean isFolder(String word) {
        return word.indexOf('/') > 0 && !word.contains("bin/");
    }

    static boolean startNothing(String program) {
        return START_NOTHING.contains(program) || TAKE_FOLDERS.contains(program);
    }

    /** Whether the program's arguments with blanks are prose or another language's code. */
    static boolean areQuotedText(String program) {
        return START_NOTHING.contains(program) || TAKE_CODE.contains(program);
    }

    /** Whether prose follows this option. */
    static boolean follow(String option) {
        return TEXT_OPTIONS.contains(option);
    }

    /** The script in {@code --command=SCRIPT} or {@code CMD=SCRIPT}; any other word stays as it is. */
    static String withoutCommandOption(String word) {
        return word.replaceFirst("^(--(command|cmd|run|exec)|CMD|COMMAND)=", "");
    }

    /** In {@code pytest tests/terraform -k destroy} the word is a folder, since no engine has such an option. */
    static boolean mayBeCall(String before, String program, String firstArgument) {
        if (program.equals("holdpoint")) {
            return !before.equals("-n") && !before.equals("--namespace");
        }

        return !Set.of("terraform", "tofu", "opentofu", "tf", "infra").contains(program)
                || !firstArgument.startsWith("-")
                || firstArgument.equals("--")
                || firstArgument.startsWith("-chdir");
    }

    /**
     * In {@code pytest infra/cdk -k deploy}, the last word selects tests and is no subcommand.
     *
     * @param testPath whether the program's word is a path that follows a test runner
     */
    static List<String> withoutTestSelectors(String program, boolean testPath, List<String> arguments) {
        if (!(testPath && NAME_TEST_FOLDERS.contains(program)) && !NAME_FOLDERS.contains(program)) {
            return arguments;
        }
        List<String> kept = new ArrayList<>();
        int next = 0;
        while (ProgramArguments.at(arguments, next).startsWith("-")) {
            String option = arguments.get(next++);
            if (TEST_SELECTOR.matcher(option).matches()) {
                next++;
            } else {
                kept.add(option);
            }
        }
        kept.addAll(ProgramArguments.startingAt(arguments, next));
        return kept;
    }
}
