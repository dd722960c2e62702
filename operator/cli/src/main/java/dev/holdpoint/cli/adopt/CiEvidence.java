package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.approval.Parsed;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the text of a repository's CI files says about all its root modules. No job is evaluated. */
final class CiEvidence {
    private static final Pattern FILE = Pattern.compile(
            "(?i)(?!\\.holdpoint/|\\.devcontainer/|atlantis\\.)(\\.[^/]+/.*|[^/]*|.*(pipeline|buildspec|cloudbuild).*)\\.ya?ml|(.*/)?[^/]*jenkinsfile[^/]*");
    private static final Pattern VARIABLE = Pattern.compile("\\bTF_VAR_([A-Za-z_][\\w-]*)[\"']? *[:=]");
    private static final String COMMAND = " +(-\\S+ +)?(init|plan|apply)\\b";
    private static final Pattern TERRAFORM = Pattern.compile("(?<![\\w.-])terraform" + COMMAND
            + "|setup-terraform|hashicorp/terraform:|dflook/terraform-|TerraformTaskV|TerraformCLI@");
    private static final Pattern OPENTOFU = Pattern.compile("(?i)\\btofu\\b|opentofu");
    private static final Pattern VERSION = Pattern.compile(
            "(?i)(?:\\b(?:terraform|tf)[-_]?version[\"']? *[:=] *[\"']?|hashicorp/terraform:)v?([0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4})\\b");

    private final Set<String> variables = new HashSet<>();
    private final Set<String> versions = new HashSet<>();
    private boolean terraform;
    private boolean openTofu;

    CiEvidence(RepositoryIndex index) {
        index.paths().stream()
                .filter(FILE.asMatchPredicate())
                .flatMap(path -> index.text(path).flatMap(Parsed::ok).stream())
                .flatMap(String::lines)
                .filter(line -> !line.strip().startsWith("#"))
                .forEach(line -> {
                    VARIABLE.matcher(line).results().forEach(it -> variables.add(it.group(1)));
                    VERSION.matcher(line).results().forEach(it -> versions.add(it.group(1)));
                    terraform |= TERRAFORM.matcher(line).find();
                    openTofu |= OPENTOFU.matcher(line).find();
                });
    }

    /** Whether a job sets {@code TF_VAR_} and this name. */
    boolean sets(String variable) {
        return variables.contains(variable);
    }

    boolean runsTerraform() {
        return terraform || !versions.isEmpty();
    }

    boolean runsOpenTofu() {
        return openTofu;
    }

    /** Empty unless all jobs name the same one. */
    Optional<String> terraformVersion() {
        return versions.stream().findFirst().filter(any -> versions.size() == 1);
    }
}
