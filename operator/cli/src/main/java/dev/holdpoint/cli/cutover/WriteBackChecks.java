package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.BackendLogin;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.folder.AwsAccounts;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        onCall(backend).ifPresent(all::add);
        try {
            all.add(
                    user.logins().objects().read(backend).isPresent()
                                    || file.next().getSpec().existingState == null
                            ? Finding.well("you can read the state object, which the import needs")
                            : Finding.ill(
                                    "the engine finds a state, but there is no object "
                                            + Sentences.visible(backend.address()),
                                    "correct the address in the stack's `observe` and `workspace`, or add --no-write-back"));
        } catch (Stalled | Unavailable e) {
            all.add(Finding.ill(
                    "the import needs the state object itself, and " + e.getMessage(),
                    "correct that, or add --no-write-back"));
        }
        if (WriteBackArguments.hasTags(user.written(backend.forReading()))) {
            all.add(Finding.warning(WriteBackArguments.NO_TAGS, "let lifecycle rules select the state by its key"));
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
        AwsAccounts accounts = modules.accounts();
        List<Finding> all =
                new ArrayList<>(unassumed(backend, accounts).stream().toList());
        Optional<AwsModule> granting = accounts.granting(backend);
        if (granting.isEmpty()) {
            all.add(Finding.warning(
                    backend.role()
                                    .map(role ->
                                            "the attestor must be able to assume " + role + ", and that role to write")
                                    .orElse("the attestor must be able to write")
                            + " the state and its lock",
                    "unless you have done so, give it that access now, because the import waits for it" + PAGE));
        }
        if (modules.all().isEmpty()) {
            return all;
        }
        List<AwsModule> edited;
        try {
            edited = modules.allowAttestor(Map.of(file.name(), backend));
        } catch (Stalled e) {
            return List.of(Finding.ill(e.getMessage(), "correct that, or cut this stack over with --no-write-back"));
        }
        AwsModule first = modules.all().getFirst();
        granting.ifPresent(module ->
                all.add(applied(module, List.of(backend.path() + ".tflock"), "access to the bucket", edited)));
        // The role's own ARN is in the state of its module too, so the name of the attestor's policy is looked for as
        // well.
        backend.role()
                .ifPresent(role -> all.add(
                        applied(first, List.of("assume-backend-roles", role), "permission to assume " + role, edited)));
        all.add(Finding.warning(
                "the attestor must sign in with its role",
                "unless it has an identity already" + PAGE + ", run: "
                        + WriteBackFiles.signInStep(first.account().orElse("ACCOUNT"), backend)));
        return all;
    }

    /** On-call uses a state as the emergency role of its account. */
    private Optional<Finding> onCall(S3Backend backend) {
        AwsAccounts accounts = RoleModules.of(file.folder(), user.engine()).accounts();
        return backend.role()
                .flatMap(StateAccount::ofRole)
                .flatMap(accounts::in)
                .filter(module ->
                        !module.hasEmergencyRole() && accounts.all().stream().anyMatch(AwsModule::hasEmergencyRole))
                .map(module -> Finding.warning(
                        module.root() + " has no emergency role, so on-call could not use the state",
                        "run `holdpoint init` again with --emergency-role, and apply that module"));
    }

    /** For a state in another account than the attestor's, when the folder has no module that could create a role there. */
    private Optional<Finding> unassumed(S3Backend backend, AwsAccounts accounts) {
        StackSpec stack = file.applied().getSpec();
        Optional<String> attestor = accounts.ofAttestor().or(() -> StateAccount.ofRuns(stack));
        return new BackendLogin(user.written(backend.forReading()))
                .account()
                .or(() -> StateAccount.of(stack))
                .filter(account -> backend.role().isEmpty()
                        && backend.endpoint().isEmpty()
                        && !attestor.equals(Optional.of(account)))
                .map(account -> Finding.warning(
                        "the state is in AWS account " + account + ", and the attestor gets no role there",
                        "unless its own identity is in that account, create a role there, and pass it as --backend-role"
                                + PAGE));
    }

    /** @param marks texts that the module's state contains once it is applied */
    private Finding applied(AwsModule module, List<String> marks, String what, List<AwsModule> edited) {
        String apply = module.applyCommand(user.engine());
        return module.localState()
                .map(state -> marks.stream().allMatch(state::contains))
                .or(() -> Optional.of(false).filter(any -> edited.contains(module)))
                .map(applied -> applied
                        ? Finding.well("the attestor's " + what + " is in the state of " + module.root())
                        : Finding.ill(
                                "the attestor's " + what + " is now in " + module.root() + ", and is not created yet",
                                "create it, as an administrator of the AWS account: " + apply))
                .orElseGet(() -> Finding.warning(
                        module.root() + " has no local state that shows whether the attestor has access",
                        "unless you have done so, create it: " + apply));
    }
}
