package dev.holdpoint.cli.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.folder.AwsApplyRoles;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the stack's applies will have credentials. Only an approved apply gets the apply identity, so no check can try it.
 *
 * @param engine the program that a printed command starts
 */
record ApplyIdentity(StackFile file, String engine) {
    List<Finding> findings() {
        StackSpec spec = file.next().getSpec();
        String edit = file.howToEdit();
        List<Finding> all = new ArrayList<>();
        if (spec.cloud != null && has(spec.cloud.plan) && !has(spec.cloud.apply)) {
            all.add(Finding.ill(
                    "the stack has a cloud identity for plans, and none for applies",
                    "create one (docs/install/cloud-sign-in.md), add it as cloud.apply " + edit));
        }
        if (spec.secrets != null && has(spec.secrets.planEnv) && !has(spec.secrets.applyEnv)) {
            all.add(Finding.warning(
                    "plans get secrets in their environment, and applies get none",
                    "if a provider needs them, add secrets.applyEnv " + edit));
        }
        file.folder().ifPresent(folder -> all.addAll(awsRoles(folder)));
        return all;
    }

    private static boolean has(List<?> list) {
        return list != null && !list.isEmpty();
    }

    /** Adds the apply role to the modules that {@code init} wrote. A module's local state shows whether the user has applied that. */
    private List<Finding> awsRoles(InstallFolder folder) {
        List<Path> edited;
        try {
            edited = AwsApplyRoles.enable(folder, name());
        } catch (IOException e) {
            throw UserError.badInput(
                    "cannot add the apply role to the modules in " + folder.root() + ": " + e.getMessage());
        }
        List<Finding> all = new ArrayList<>();
        for (AwsModule roles : AwsModule.all(folder).stream()
                .filter(it -> AwsApplyRoles.isIn(it, name()))
                .toList()) {
            Path module = roles.root();
            String apply = roles.applyCommand(engine);
            Path state = module.resolve("terraform.tfstate");
            boolean local = state.toFile().length() > 0;
            if (local && hasApplyRole(state)) {
                all.add(Finding.well("the apply role is in the state of " + module));
            } else if (local || edited.contains(module)) {
                all.add(Finding.ill(
                        "the apply role is now in " + module + ", and is not created yet",
                        "create it, as an administrator of the AWS account: " + apply));
            } else {
                all.add(Finding.warning(
                        module + " has no local state that shows whether the apply role exists",
                        "unless you have done so, create it: " + apply));
            }
        }
        return all;
    }

    private boolean hasApplyRole(Path state) {
        try {
            return Mappers.JSON
                    .readTree(state.toFile())
                    .path("resources")
                    .valueStream()
                    .filter(it -> it.path("type").asText().equals("aws_iam_role")
                            && it.path("name").asText().equals("stack_" + name()))
                    .flatMap(it -> it.path("instances").valueStream())
                    .anyMatch((JsonNode instance) ->
                            instance.path("index_key").asText().equals("apply"));
        } catch (IOException e) {
            throw UserError.badInput(state + " cannot be read as a state file. Restore it from Git or its backup.");
        }
    }

    private String name() {
        return file.name();
    }
}
