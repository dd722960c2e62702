package dev.holdpoint.cli.folder;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The modules of roles in a folder, and the account of each. The first module has the attestor's role.
 *
 * @param modules an account is empty if the user has removed it from {@code main.tf}
 */
public record AwsAccounts(SortedMap<Path, Optional<String>> modules) {
    public static AwsAccounts of(List<AwsModule> all) {
        SortedMap<Path, Optional<String>> modules = new TreeMap<>();
        all.forEach(it -> modules.put(it.root(), it.account()));
        return new AwsAccounts(modules);
    }

    public List<AwsModule> all() {
        return modules.keySet().stream().map(AwsModule::new).toList();
    }

    public Optional<String> ofAttestor() {
        return modules.isEmpty() ? Optional.empty() : modules.firstEntry().getValue();
    }

    public Optional<AwsModule> in(String account) {
        return all().stream()
                .filter(it -> modules.get(it.root()).equals(Optional.of(account)))
                .findFirst();
    }

    /**
     * The {@code spec.backend.role} for a backend that signs in to this account. The attestor needs one in another account than
     * its own. So does a stack that runs in another account, because the role tells on-call where to sign in.
     */
    public Optional<String> backendRole(StackSpec stack, S3Backend backend, String account) {
        boolean withRuns = StateAccount.ofRuns(stack).map(account::equals).orElse(true);
        boolean otherStore = backend.stsEndpoint().isEmpty()
                && backend.endpoint()
                        .filter(it -> !it.toString().contains(".amazonaws.com"))
                        .isPresent();
        return ofAttestor()
                .filter(attestor -> !withRuns || (!attestor.equals(account) && !otherStore))
                .map(any -> WriteBackFiles.roleArn(account, backend, "backend"));
    }

    /** The module that grants access to a state; empty if its role is one of the team's own. */
    public Optional<AwsModule> granting(S3Backend backend) {
        return backend.role().isEmpty()
                ? all().stream().findFirst()
                : backend.role()
                        .flatMap(StateAccount::ofRole)
                        .filter(account ->
                                backend.role().equals(Optional.of(WriteBackFiles.roleArn(account, backend, "backend"))))
                        .flatMap(this::in);
    }
}
