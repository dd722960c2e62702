package dev.holdpoint.app.roles;

import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.RoleFiles;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.attestor.backend.BackendDependencies;
import dev.holdpoint.aws.recovery.AwsRecoveryPoints;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.reconcile.RoleDependencies;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The attestor: derives again, verifies votes, approves and records. */
@Command(
        name = "attestor",
        mixinStandardHelpOptions = true,
        description = "The attestor: derives everything again, verifies votes, approves, records. Runs in the cluster.")
public final class AttestorCommand extends RoleCommand {
    public AttestorCommand(PodLayout layout) {
        super(RunEndpoint.ATTESTOR, layout);
    }

    @Override
    RoleCredentials credentials(RoleFiles files) {
        return RoleCredentials.ofAttestor(mounted(RoleFiles.GIT), files.decryption());
    }

    @Override
    Working assemble(RoleDependencies parts, Adapters adapters, RoleFiles files, RoleCredentials credentials) {
        SshSigner signer = files.signer(mounted(RoleFiles.KEY));
        AttestorWiring attestor = new AttestorWiring(
                parts,
                repository -> adapters.ledger(repository, signer, serverTime()),
                adapters.pendingSettings(),
                // A lambda, so that the AWS classes load with the first lookup.
                RecoveryPointLookups.inBackground(
                        () -> AwsRecoveryPoints.ofPod(System.getenv()),
                        parts.ports().steady()),
                Optional.of(RoleCopyStores.dependencies(
                        parts.client(), files, mounted(RoleFiles.STATES), credentials, signer)),
                Optional.of(new BackendDependencies(new RoleCopyStores(credentials, System.getenv()), signer)));
        return new Working(
                Map.of("changes", attestor.reconciler()), attestor.desk(), attestor.watch(), attestor::pollSoon);
    }
}
