package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.adopt.AdoptReport.Need;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.scan.Constants;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Works out a stack's workspace, where its state is today, and which other states it reads. */
final class StateNeeds {
    static final String TFE_OUTPUTS = "tfe_outputs";

    /** Stands for a computed setting. A shell variable in an argument of Atlantis has it too. */
    private static final String UNKNOWN = RemoteStateAddress.UNKNOWN;

    private StateNeeds() {}

    static void workspace(StackDraft draft, LoadedModules modules) {
        Deployment deployment = draft.deployment;
        boolean used = modules.byFolder().values().stream()
                .flatMap(Blocks::expressions)
                .anyMatch(Blocks::isWorkspace);
        Optional<String> workspace =
                deployment.workspace.or(() -> cloudWorkspace(modules.root()).filter(any -> used));
        if (workspace.isEmpty() && used) {
            workspace = deployment.environment.filter(name -> name.matches("[A-Za-z0-9][A-Za-z0-9._-]*"));
            draft.need(
                    NeedKind.WORKSPACE,
                    workspace.orElse("terraform.workspace"),
                    workspace.isPresent()
                            ? "Guessed from the variable file. Check it against `terraform workspace list`."
                            : "The configuration uses it. Copy this stack for each workspace and set workspace, unless there is only default.");
        }
        draft.spec.workspace = workspace.filter(name -> !name.equals("default")).orElse(null);
    }

    private static Optional<String> cloudWorkspace(Body root) {
        return Blocks.backend(root).stream()
                .flatMap(backend -> backend.body().blocks("workspaces").stream())
                .flatMap(workspaces -> Blocks.literal(workspaces, "name").stream())
                .findFirst();
    }

    /** Finds the address of the stack's own state. */
    static void backend(StackDraft draft, LoadedModules modules, RepositoryIndex index) {
        Optional<Block> backend = Blocks.backend(modules.root());
        String type = backend.map(StateNeeds::type).orElse("local");
        Constants.Scope values = modules.constants().apply(workspace(draft)).getFirst();
        Map<String, String> settings = new HashMap<>();
        backend.ifPresent(block -> settings.putAll(settings(block, values::of)));
        for (String argument : draft.deployment.backendConfig) {
            String[] pair = argument.split("=", 2);
            if (pair.length == 2) {
                settings.put(pair[0], pair[1]);
            } else {
                RepoPaths.resolve(draft.spec.path, argument)
                        .flatMap(file -> backendFile(draft, file, index))
                        .ifPresent(file -> read(file, "", values::of, settings));
            }
        }
        draft.backendType = type;
        draft.backendSettings.putAll(settings);
        if (type.equals("cloud") || type.equals("remote")) {
            draft.notes.add(
                    "Variables that HCP Terraform sets are not in the repository. Add each to the stack, or its default is used.");
        }
        // HCP Terraform has no default workspace.
        boolean unnamed = (type.equals("cloud") || type.equals("remote"))
                && !settings.containsKey("workspaces.name")
                && draft.spec.workspace == null;
        draft.stateAddress = unnamed ? Optional.empty() : address(draft, type, settings, workspace(draft));
        String usual = RepoPaths.child(draft.spec.path, "terraform.tfstate");
        boolean neverApplied =
                type.equals("local") && index.isProposed(draft.spec.path) && !index.has(settings.get("path"));
        if (draft.localState.isPresent()) {
            draft.ownState = Optional.of("local "
                    + LocalPaths.relative(
                            index.workingCopy().root(), draft.localState.get().file()));
            draft.need(NeedKind.STATE, draft.ownState.get(), Need.LOCAL_IMPORT);
        } else if ((backend.isPresent() && !neverApplied)
                || (index.isOnDisk(usual) && index.workingCopy().file(usual).isEmpty())) {
            toImport(draft, draft.stateAddress.orElse(type));
        }
    }

    private static Optional<Body> backendFile(StackDraft draft, String file, RepositoryIndex index) {
        Optional<String> problem = index.text(file).flatMap(text -> switch (text) {
            case Parsed.Bad<String>(var reason) -> Optional.of(reason);
            case Parsed.Ok<String>(var ok) ->
                ConfigurationParser.read(file, ok) instanceof HclReading.Bad(var at, var why)
                        ? Optional.of("line " + at.line() + ": " + why)
                        : Optional.empty();
        });
        problem.ifPresent(why -> draft.need(
                NeedKind.STATE, file, "This backend file was not read (" + why + "). Correct it, and run this again."));
        return index.body(file);
    }

    /** The type of a {@code backend} or {@code cloud} block. */
    static String type(Block backend) {
        return backend.type().equals("cloud") ? "cloud" : backend.label(0);
    }

    /** Its arguments, as {@link StackDraft#backendSettings} has them. */
    static Map<String, String> settings(Block backend, Function<Expr, UnitValue> values) {
        Map<String, String> settings = new HashMap<>();
        read(backend.body(), "", values, settings);
        backend.body().blocks("workspaces").forEach(nested -> read(nested.body(), "workspaces.", values, settings));
        return settings;
    }

    /** Whether {@code init} needs more arguments to find the state. */
    static boolean isPartial(Block backend) {
        return !type(backend).matches("cloud|local")
                && RemoteStateAddress.of(type(backend), settings(backend, UnitEvaluator::literal), "default")
                        .isEmpty();
    }

    /** For a backend that a Terragrunt unit's own files configure. */
    static void ofUnit(StackDraft draft, String type, Map<String, String> settings) {
        draft.backendType = type;
        draft.backendSettings.putAll(settings);
        draft.stateAddress = type.equals("local") ? Optional.empty() : address(draft, type, settings, workspace(draft));
        toImport(draft, draft.stateAddress.orElse(type));
    }

    private static void toImport(StackDraft draft, String backend) {
        draft.ownState = Optional.of(backend);
        String program = draft.spec.terragrunt == null ? "terraform" : "terragrunt";
        draft.need(
                NeedKind.STATE,
                backend.contains(" ") ? backend : backend + " (address unknown)",
                "Import it, with the right workspace selected: " + program + " state pull | holdpoint state import "
                        + draft.name + " -",
                Need.IMPORT);
    }

    /** Finds the addresses of the states that the stack reads. */
    static void remoteStates(StackDraft draft, LoadedModules modules) {
        for (Constants.Scope module : modules.constants().apply(workspace(draft))) {
            for (Block data : module.body().blocks("data")) {
                if (data.label(0).equals("terraform_remote_state")
                        || data.label(0).equals(TFE_OUTPUTS)) {
                    module.instances(data).stream()
                            .map(values -> data.label(0).equals(TFE_OUTPUTS)
                                    ? tfeOutputs(data, values)
                                    : remoteState(draft, data, values))
                            .forEach(address ->
                                    draft.remoteStates.add(address.orElse(data.label(0) + "." + data.label(1))));
                }
            }
        }
    }

    private static Optional<String> tfeOutputs(Block data, Constants.Scope values) {
        return values.argument(data, "organization")
                .string()
                .flatMap(organization -> values.argument(data, "workspace")
                        .string()
                        .map(workspace -> TFE_OUTPUTS + " " + organization + "/" + workspace));
    }

    private static Optional<String> remoteState(StackDraft draft, Block data, Constants.Scope values) {
        Map<String, String> settings = RemoteStateAddress.settings(values.argument(data, "config"));
        UnitValue workspace = values.argument(data, "workspace");
        Optional<String> backend = values.argument(data, "backend").string();
        Optional<String> address = backend.filter(type -> !settings.isEmpty())
                .flatMap(type -> address(
                        draft,
                        type,
                        settings,
                        workspace.isAbsent() ? "default" : workspace.string().orElse(UNKNOWN)));
        backend.filter("s3"::equals)
                .ifPresent(any -> draft.roles.addRemoteState(address, values.argument(data, "config")));
        return address;
    }

    private static String workspace(StackDraft draft) {
        return Objects.requireNonNullElse(draft.spec.workspace, "default");
    }

    private static void read(Body body, String prefix, Function<Expr, UnitValue> values, Map<String, String> into) {
        Map<String, UnitValue> arguments = new HashMap<>();
        body.attributes()
                .forEach(it -> arguments.put(
                        prefix + it.name(),
                        it.value().literal().map(UnitValue::of).orElseGet(() -> values.apply(it.value()))));
        into.putAll(RemoteStateAddress.settings(new UnitValue.Obj(arguments, false)));
    }

    private static Optional<String> address(
            StackDraft draft, String type, Map<String, String> settings, String workspace) {
        if (type.equals("local")) {
            Map.of("path", "terraform.tfstate", "workspace_dir", "terraform.tfstate.d")
                    .forEach((name, usual) -> settings.put(
                            name,
                            RepoPaths.resolve(draft.spec.path, settings.getOrDefault(name, usual))
                                    .orElse(UNKNOWN)));
        }
        return RemoteStateAddress.of(type, settings, workspace)
                .filter(address ->
                        !address.contains(UNKNOWN) && address.equals(SecretHints.withoutCredentials(address)));
    }
}
