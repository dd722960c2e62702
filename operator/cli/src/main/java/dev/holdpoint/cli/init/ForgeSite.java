package dev.holdpoint.cli.init;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.forge.setup.ForgeProbe;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The repository and the forge that hosts it.
 *
 * @param caBundle empty if a public CA signed the forge's certificate
 */
record ForgeSite(RepositoryUrl url, ForgeType type, Optional<String> caBundle, ForgeAddress address) {
    static final String REPOSITORY = "infra";

    static ForgeSite of(InitContext context) {
        InitOptions options = context.options();
        Optional<String> caBundle = Optional.ofNullable(options.caFile).map(context::certificates);
        // The token goes to this host, so the origin is only offered to a person who can see it.
        Optional<String> origin = options.repo == null && context.asks()
                ? RepositoryUrl.originOf(Objects.requireNonNullElse(options.checkout, Path.of(".")))
                : Optional.empty();
        return context.value(
                options.repo,
                "Repository",
                origin,
                "name the repository with --repo https://HOST/OWNER/NAME",
                text -> at(context, RepositoryUrl.parse(text), caBundle));
    }

    private static ForgeSite at(InitContext context, RepositoryUrl url, Optional<String> caBundle) {
        ForgeType type = Optional.ofNullable(context.options().forge)
                .or(() -> Optional.of(ForgeType.GitLab).filter(any -> url.marksGitLabPath()))
                .or(() -> ForgeProbe.type(url.host(), caBundle.map(Trust::context)))
                .orElseGet(() -> context.value(
                        null,
                        "Forge (" + typeNames() + ")",
                        Optional.empty(),
                        "cannot tell which forge runs at " + url.host() + "; pass --forge " + typeNames(),
                        ForgeSite::type));
        return at(url, type, caBundle);
    }

    static ForgeSite at(RepositoryUrl url, ForgeType type, Optional<String> caBundle) {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName(REPOSITORY);
        repository.setSpec(spec(url, type, caBundle));
        try {
            return new ForgeSite(url, type, caBundle, ForgeAddress.of(repository));
        } catch (Stalled e) {
            throw UserError.badInputLine(
                    url.page() + " is not the address of a repository on " + type + "; give https://HOST/OWNER/NAME");
        }
    }

    private static ForgeType type(String name) {
        return Stream.of(ForgeType.values())
                .filter(type -> type.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> UserError.badInput("type " + typeNames()));
    }

    private static String typeNames() {
        List<String> names = Stream.of(ForgeType.values()).map(ForgeType::name).toList();
        return String.join(", ", names.subList(0, names.size() - 1)) + " or " + names.getLast();
    }

    /** The ChangeRepository's spec without its branch and keys. */
    RepositorySpec spec() {
        return spec(url, type, caBundle);
    }

    private static RepositorySpec spec(RepositoryUrl url, ForgeType type, Optional<String> caBundle) {
        RepositorySpec spec = new RepositorySpec();
        spec.version = 1L;
        spec.url = url.git();
        spec.caBundle = caBundle.orElse(null);
        spec.forge = new ForgeSpec();
        spec.forge.type = type;
        spec.forge.branchRules = BranchRules.All;
        spec.forge.merge = MergeMode.PullRequest;
        spec.forge.mergeOtherEdits = true;
        spec.forge.url = url.marksGitLabPath() ? url.page() : null;
        return spec;
    }

    ForgeDirectory directory(String token) {
        return new ForgeDirectory(type, address, token, caBundle.map(Trust::context));
    }

    ForgeProfile profile() {
        return ForgeProfile.of(type);
    }
}
