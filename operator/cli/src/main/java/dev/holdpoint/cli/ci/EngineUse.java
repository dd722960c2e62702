package dev.holdpoint.cli.ci;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches text for a use of Terraform, OpenTofu or Terragrunt that runs the repository's code. Formatting runs none. */
final class EngineUse {
    private static final String ENGINE = "(?<![\\w.])(terraform|tofu|terragrunt)(?:\\.exe)?";
    private static final String OPTIONS =
            "(?: +(?:-(?:\\$\\{\\{[^}]*+}}|\\S)*+(?: +[\"'$./]\\S*+)?|run-all|run|stack)){0,12} +";

    /** The most telling use comes first. */
    private static final List<Pattern> COMMANDS = Stream.of(
                    "apply|destroy", "plan|import|refresh|test|\\$", "validate|init")
            .map(verbs -> Pattern.compile(ENGINE + OPTIONS + "(" + verbs + ")(?:(?<=\\$)|\\b)"))
            .toList();

    /** Actions, orbs and templates that plan or apply. */
    private static final Pattern WRAPPER = Pattern.compile(
            "\\bdflook/(?:terraform|tofu)-(?!fmt|version)[-\\w]+|\\b(?:terraform|terragrunt)-(?:github-)?actions?\\b|\\bdiggerhq/digger|\\bterrateamio/action"
                    + "|\\btf-via-pr\\b|\\btfc-workflows-\\w+|\\bterraform/(?:plan|apply|destroy)(?![-\\w./])|\\bcomponents/opentofu|\\bTerraform[.\\w/]*\\.gitlab-ci\\.yml"
                    + "|\\bTerraformTaskV\\d|\\bTerraformCLI@|\\b(?:terraform|tofu|terragrunt)[-_]?(?:plan|apply)[-\\w]*\\.(?:ya?ml|sh)\\b");

    /** A script or a Makefile may then run the program. */
    private static final Pattern INSTALLER = Pattern.compile(
            "\\bsetup-(?:terraform|opentofu|terragrunt)\\b|\\bhashicorp/terraform(?![-\\w/])|\\bopentofu/opentofu\\b|\\balpine/terragrunt\\b|\\bterraform-images\\b|\\btfenv install");

    private static final Pattern NAMED_FILE =
            Pattern.compile("(?i)(?<![-\\w])[-\\w]*(?:terraform|tofu|terragrunt)[-\\w.]*\\.ya?ml");

    private static final Pattern FORMATS = Pattern.compile(ENGINE + OPTIONS + "(?:fmt|hclfmt|hcl fmt)\\b");
    private static final Pattern SCRIPT = Pattern.compile("\\b(?:make|task|just) +\\w|\\.sh\\b");

    private EngineUse() {}

    /** Such as "runs terraform plan"; empty if the text has no use. */
    static Optional<String> in(String text) {
        String code = text.lines()
                .filter(line -> !line.strip().startsWith("#") && !line.strip().startsWith("//"))
                .collect(Collectors.joining("\n"))
                .replace("\\\n", " ");
        for (Pattern command : COMMANDS) {
            Matcher found = command.matcher(code);
            if (found.find()) {
                return Optional.of("runs " + found.group(1) + (found.group(2).equals("$") ? "" : " " + found.group(2)));
            }
        }
        boolean onlyFormats =
                FORMATS.matcher(code).find() && !SCRIPT.matcher(code).find();
        return first(WRAPPER, code)
                .or(() -> first(INSTALLER, code).filter(any -> !onlyFormats))
                .map(name -> "uses " + name);
    }

    /** The same for references to CI files elsewhere, of which only the names are known. */
    static Optional<String> inReferences(String text) {
        return in(text).or(() -> first(NAMED_FILE, text).map(name -> "uses " + name));
    }

    /** Prefers a match that plans or applies. */
    private static Optional<String> first(Pattern pattern, String code) {
        return pattern.matcher(code)
                .results()
                .map(MatchResult::group)
                .min(Comparator.comparing(name -> !name.contains("plan") && !name.contains("apply")));
    }
}
