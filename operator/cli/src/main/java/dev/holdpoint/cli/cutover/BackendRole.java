package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.adopt.BackendLogin;
import dev.holdpoint.cli.folder.AwsAccounts;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.util.Optional;

/**
 * Chooses the role that the attestor assumes for an observing stack's backend.
 *
 * @param file of that stack
 */
record BackendRole(StackFile file, Workplace user) {
    /** A copy of the backend with its role. */
    BackendSpec addTo(BackendSpec given) {
        BackendSpec backend = Mappers.JSON.convertValue(SettingsYaml.tree(given), BackendSpec.class);
        backend.role = user.backendRole()
                .or(() -> Optional.ofNullable(given.role))
                .or(() -> usual(backend))
                .filter(role -> !role.equals(WriteBackOptions.NO_ROLE))
                .orElse(null);
        return backend;
    }

    private Optional<String> usual(BackendSpec spec) {
        StackSpec stack = file.applied().getSpec();
        S3Backend backend = S3Backend.of(NextVersion.enforcing(file.applied(), Optional.empty(), Optional.of(spec))
                        .getSpec())
                .orElseThrow();
        Optional<String> account = new BackendLogin(
                        user.written(StateBackend.of(stack).orElseThrow()))
                .account()
                .or(() -> StateAccount.of(stack));
        if (file.isEdited()) {
            // The first signer may have had the folder of roles, and this one need not.
            return account.map(it -> WriteBackFiles.roleArn(it, backend, "backend"))
                    .filter(role -> file.spec().backend != null && role.equals(file.spec().backend.role));
        }
        AwsAccounts accounts = RoleModules.of(file.folder(), user.engine()).accounts();
        return account.filter(it -> accounts.in(it).isPresent())
                .flatMap(it -> accounts.backendRole(stack, backend, it));
    }
}
