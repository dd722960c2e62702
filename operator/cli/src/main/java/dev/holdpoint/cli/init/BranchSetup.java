package dev.holdpoint.cli.init;

import dev.holdpoint.api.BranchRequirement;
import dev.holdpoint.api.CommitsSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.forge.gitea.GiteaAudit;
import dev.holdpoint.forge.github.GitHubAudit;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeAudit.BaseRules;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the base branch's rules mean for a new installation.
 *
 * @param declared the rules that the user named, because the forge hides them
 * @param unreadable present if the attestor cannot read the required checks
 */
record BranchSetup(
        ForgeType forge,
        String branch,
        BaseRules shown,
        List<BranchRequirement> declared,
        Optional<Problem> unreadable) {
    static BranchSetup of(InitContext context, ForgeSite site, GitUsers users, RepositorySpec repository) {
        String branch = repository.baseBranch;
        BaseRules shown = switch (site.type()) {
            case GitHub -> gitHub(site, users.operator()).baseRules(branch);
            case Gitea, Forgejo ->
                new GiteaAudit(
                                site.address(),
                                users.operator()::token,
                                site.caBundle().map(Trust::context),
                                Clock.systemUTC())
                        .baseRules(branch);
            case GitLab -> BaseRules.NONE;
        };
        List<BranchRequirement> declared =
                context.options().requires.stream().distinct().toList();
        if (declared.isEmpty() && site.profile().hidesBranchRules()) {
            declared = Stream.of(BranchRequirement.values())
                    .filter(rule -> context.yesOrNo(
                            "Does the protection of " + branch + " have \"" + label(rule) + "\"?", false))
                    .toList();
        }
        Optional<Problem> unreadable = switch (site.type()) {
            case GitHub -> gitHub(site, users.attestor()).unreadableChecks(branch, repository.forge);
            case Gitea, Forgejo, GitLab -> Optional.empty();
        };
        return new BranchSetup(site.type(), branch, shown, declared, unreadable);
    }

    private static GitHubAudit gitHub(ForgeSite site, GitUser user) {
        return new GitHubAudit(
                site.address(),
                () -> new GitHubCredential.Token(user.token()),
                site.caBundle().map(Trust::context),
                Clock.systemUTC());
    }

    private static String label(BranchRequirement rule) {
        return switch (rule) {
            case UpToDate -> "Block merge if pull request is outdated";
            case SignedCommits -> "Require Signed Commits";
        };
    }

    private boolean needsSignatures() {
        return declared.contains(BranchRequirement.SignedCommits)
                || shown.signatures() == ForgeAudit.Signatures.REQUIRED;
    }

    /** @param bot the operator's account, unless it is an App or a person's; a forge finds a commit's key by its address */
    void addTo(RepositorySpec repository, Optional<ForgeDirectory.Profile> bot) {
        repository.forge.requires = declared.isEmpty() ? null : declared;
        bot.filter(any -> needsSignatures())
                .flatMap(it -> it.emails().stream().findFirst())
                .ifPresent(email -> {
                    repository.commits = new CommitsSpec();
                    repository.commits.operatorEmail = email;
                });
    }

    void print(InitContext context) {
        if (!shown.requiredChecks().isEmpty()) {
            context.row("", "required checks: " + String.join(", ", shown.requiredChecks()));
        }
        if (!declared.isEmpty()) {
            context.row(
                    "",
                    "checked by Holdpoint itself: "
                            + declared.stream().map(BranchRequirement::name).collect(Collectors.joining(", ")));
        } else if (ForgeProfile.of(forge).hidesBranchRules()) {
            context.row(
                    "",
                    forge + " hides whether it requires up-to-date branches or signed commits; if so, pass --requires");
        }
    }

    Optional<String> warning() {
        return unreadable.map(problem -> "On GitHub, " + problem.message() + ". " + problem.remedy());
    }

    /** What to do on the forge before the first apply. The repository must have its keys. */
    List<String> steps(RepositorySpec repository, boolean observe) {
        List<String> steps = new ArrayList<>();
        if (!observe && !shown.requiredChecks().isEmpty()) {
            steps.add("Stop requiring the checks of the pipeline that you turn off, or approved changes wait for them. "
                    + branch + " requires: " + String.join(", ", shown.requiredChecks()) + ".");
        }
        if (needsSignatures()) {
            Optional<String> email = Optional.ofNullable(repository.commits).map(commits -> commits.operatorEmail);
            steps.add(branch
                    + " requires signed commits, so nothing is applied until the forge has the operator's public key. "
                    + ForgeProfile.of(forge).signingKeyAdvice(email)
                    + " (docs/install/forges.md#signed-commits). The key: "
                    + repository.operatorKey);
        }
        return steps;
    }
}
