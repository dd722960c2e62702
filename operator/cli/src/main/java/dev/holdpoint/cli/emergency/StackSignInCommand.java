package dev.holdpoint.cli.emergency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.AwsCli;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.ledger.LedgerOptions;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.review.scan.AwsRoleOverride;
import dev.holdpoint.review.scan.AwsRoles;
import dev.holdpoint.review.scan.RemoteStateOverride;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stack sign-in}: gives a local engine the emergency role of each account in place of the roles of Holdpoint's runs. */
@Command(
        name = "sign-in",
        description = {
            "Assumes the emergency role in each AWS account of a stack, with the AWS CLI and at most one MFA code. Writes a temporary"
                    + " AWS config, and override files that replace the login of the backend and of each assume_role. Git ignores them all."
                    + " `stack inputs` prints this command. Run it again after an hour, or after you add a provider.",
            "Exit 0; 2 for bad input; 5 when AWS or the forge does not answer; 6 when you may not assume a role."
        })
public final class StackSignInCommand extends CliCommand {
    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String name;

    @Option(names = "--undo", description = "delete the credentials and the override files")
    private boolean undo;

    /** The scripts of a {@link UnitCopy} pass these two. */
    @Option(names = UnitCopy.REFRESH, hidden = true)
    private boolean refresh;

    @Option(names = UnitCopy.PROVIDERS, hidden = true)
    private boolean overrideProviders;

    @Mixin
    private SignInOptions options = new SignInOptions();

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Mixin
    private LedgerOptions ledger = new LedgerOptions();

    @Override
    protected int run() throws IOException {
        options.check();
        if (refresh) {
            new LoginFiles(new Clone(clone.folder()).git(), name).unit().refresh();
            return Exit.DONE;
        }
        if (overrideProviders) {
            UnitCopy.overrideProviders(clone.folder());
            return Exit.DONE;
        }
        if (!undo && !ledger.isOffline()) {
            clone.fetchLedger("If the forge is down, add --offline.");
        }
        SettingsSet settings = SettingsSet.of(clone.ledger(ledger.pin()));
        SignedStack stack = SignedStack.named(settings, name);
        Clone local = new Clone(clone.folder());
        LoginFiles files = new LoginFiles(local.git(), name);
        if (undo) {
            terminal.say(
                    files.remove()
                            ? "Deleted the emergency login of " + name
                                    + ". Open a new shell to get your own login back."
                            : "This clone has no emergency login for " + name + ".");
            return Exit.DONE;
        }
        List<EmergencyProfile> profiles = new ArrayList<>(EmergencyProfile.of(stack));
        if (profiles.isEmpty()) {
            throw UserError.badInputLine(
                    "Holdpoint assumes no AWS role to apply " + name + ", so there is no account to sign in to");
        }
        SortedMap<String, String> upstreams = new TreeMap<>();
        EmergencyProfile.ofUpstreams(stack, SignedStack.all(settings)).forEach((address, profile) -> {
            upstreams.put(address, profile.name());
            profiles.add(profile);
        });
        Tree tree = tree(stack, local);
        Map<String, String> overrides = overrides(stack, upstreams, tree);
        Optional<UnitManifest> unit = stack.keptBackend()
                .flatMap(any -> UnitManifest.of(tree, Objects.requireNonNullElse(stack.spec().path, "")));
        RoleRegions known = new RoleRegions(stack, profiles, SignedStack.all(settings), local);
        files.write(
                sessions(profiles, account -> options.regions.isEmpty() ? known.of(account) : options.regions.stream()),
                unit.isEmpty() ? overrides : Map.of());
        if (unit.isPresent()) {
            overrides.putAll(dependencies(unit.get(), upstreams, settings));
            if (AwsRoles.areListed(stack.spec())) {
                // The tree lacks the module of a remote source, and this file marks a module whose roles are
                // overridden.
                overrides.putIfAbsent(stack.folder() + AwsRoleOverride.FILE, "");
            }
            files.onActivation(files.unit().write(stack, overrides));
        }
        return Exit.DONE;
    }

    private Map<EmergencyProfile, JsonNode> sessions(
            List<EmergencyProfile> profiles, Function<EmergencyProfile.Account, Stream<String>> regions) {
        Map<String, String> own = LoginFiles.ownLogin(user.environment());
        AwsCli login = AwsCli.find(options.profile == null ? own : AwsCli.withProfile(own, options.profile))
                .orElseThrow(() -> UserError.stalled("the AWS CLI is not on your PATH; install version 2"));
        RoleSessions roles =
                new RoleSessions(login, regions, profiles.getFirst().account(), terminal);
        Map<EmergencyProfile.Account, JsonNode> byAccount = new HashMap<>();
        Map<EmergencyProfile, JsonNode> sessions = new LinkedHashMap<>();
        for (EmergencyProfile profile : profiles) {
            sessions.put(profile, byAccount.computeIfAbsent(profile.account(), account -> {
                JsonNode keys = roles.assume(account, options.role);
                terminal.say("Signed in as " + account.role(options.role)
                        + (keys.hasNonNull("Expiration")
                                ? ", until " + keys.path("Expiration").asText()
                                : "")
                        + ".");
                return keys;
            }));
        }
        return sessions;
    }

    private static Tree tree(SignedStack stack, Clone local) {
        return switch (stack.files(local)) {
            case Tree.Reading.Sound(var tree) -> tree;
            case Tree.Reading.Refused(var findings) ->
                throw UserError.badInputLine("cannot read the stack at this commit: "
                        + findings.getFirst().path() + ": "
                        + findings.getFirst().saw() + " "
                        + findings.getFirst().remedy());
        };
    }

    private static Map<String, String> overrides(SignedStack stack, SortedMap<String, String> upstreams, Tree tree) {
        Map<String, String> files = new TreeMap<>();
        Stream.concat(
                        AwsRoleOverride.files(tree, stack.spec()).stream(),
                        RemoteStateOverride.withProfiles(tree, stack.spec(), upstreams).stream())
                .forEach(it -> files.put(it.rawPath(), new String(it.content(), StandardCharsets.UTF_8)));
        stack.keptBackend()
                .ifPresent(backend -> files.put(
                        stack.folder() + BackendFile.OVERRIDE,
                        BackendFile.of(
                                stack.passedBackend().isPresent() ? Map.of() : backend.config(),
                                EmergencyProfile.BACKEND)));
        return files;
    }

    /** An empty unit with the upstream's signed backend takes the place of a dependency, whose own login may no longer work. */
    private static Map<String, String> dependencies(
            UnitManifest unit, Map<String, String> profiles, SettingsSet settings) {
        Map<String, String> files = new TreeMap<>();
        unit.dependencies()
                .forEach((folder, upstream) -> Optional.ofNullable(profiles.get("terragrunt " + folder))
                        .filter(any -> !upstream.isEmpty())
                        .ifPresent(profile -> SignedStack.named(settings, upstream)
                                .keptBackend()
                                .ifPresent(backend -> {
                                    files.put(folder + "/" + TerragruntUnit.FILE, """
            terraform {
              extra_arguments "workspace" {
                commands = ["init", "output"]
                env_vars = { TF_WORKSPACE = %s }
              }
            }
            """.formatted(
                                            UnitValue.of(backend.workspace()).hcl()));
                                    files.put(folder + "/main.tf", BackendFile.of(backend.config(), profile));
                                })));
        return files;
    }
}
