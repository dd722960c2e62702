package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.S3Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks, before a stack enforces, that its state object can be imported and that the attestor will have access to it. */
record WriteBackChecks(StackFile file, Workplace user) {
    private static final String PAGE = " (docs/operate/state-backend.md)";

    List<Finding> findings() {
        return S3Backend.of(file.next().getSpec()).map(this::of).orElse(List.of());
    }

    private List<Finding> of(S3Backend backend) {
        List<Finding> all = new ArrayList<>(attestor(backend));
        try {
            user.objects().read(backend);
            all.add(Finding.well("you can read the state object, which the import needs"));
        } catch (Stalled | Unavailable e) {
            all.add(Finding.ill(
                    "the import needs the state object itself, and " + e.getMessage(),
                    "correct that, or add --no-write-back"));
        }
        all.add(
                backend.lockKinds().isEmpty()
                        ? Finding.warning(
                                "this clone configures no lock for the backend, so Holdpoint will keep none",
                                "set use_lockfile in the backend block. If your pipeline passes the lock to init, add it with --backend-config")
                        : Finding.well("Holdpoint will keep the backend's "
                                + backend.lockKinds().stream()
                                        .map(LockKind::words)
                                        .collect(Collectors.joining(" and "))));
        return all;
    }

    private List<Finding> attestor(S3Backend backend) {
        RoleModules modules = RoleModules.of(file.folder(), user.engine());
        if (modules.all().isEmpty()) {
            return List.of(Finding.warning(
                    "the attestor must be able to write the state and its lock",
                    "unless you have done so, give it that access now, because the import waits for it" + PAGE));
        }
        AwsModule module = modules.all().getFirst();
        boolean edited = modules.allowAttestor(file.name(), backend);
        String apply = module.applyCommand(user.engine());
        Finding role = module.localState()
                .map(state -> state.contains(backend.path() + ".tflock"))
                .or(() -> Optional.of(false).filter(any -> edited))
                .map(applied -> applied
                        ? Finding.well("the attestor's access is in the state of " + module.root())
                        : Finding.ill(
                                "the attestor's access to the bucket is now in " + module.root()
                                        + ", and is not created yet",
                                "create it, as an administrator of the AWS account: " + apply))
                .orElseGet(() -> Finding.warning(
                        module.root() + " has no local state that shows whether the attestor has access",
                        "unless you have done so, create it: " + apply));
        return List.of(
                role,
                Finding.warning(
                        "the attestor must sign in with its role",
                        "unless it has an identity already" + PAGE + ", run: "
                                + WriteBackFiles.signInStep(module.account().orElse("ACCOUNT"), backend)));
    }
}
