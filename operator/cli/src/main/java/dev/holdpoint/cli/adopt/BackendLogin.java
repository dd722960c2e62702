package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.ports.backend.StateAccount;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the team's engines sign in to an S3 backend. Holdpoint's runs never do so, because that identity can write.
 *
 * @param arguments of the backend; a nested one has a dot in its name, and a computed one has {@code $} in its value
 */
public record BackendLogin(Map<String, String> arguments) {
    private static final String NAMES = "profile|role_arn|external_id|assume_role(_with_web_identity)?(\\..*)?";

    /** Keeps only the arguments of the login. */
    public BackendLogin {
        arguments = arguments.entrySet().stream()
                .filter(it -> isArgument(it.getKey()) && !it.getValue().isEmpty())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public static boolean isArgument(String name) {
        return name.matches(NAMES);
    }

    public Optional<String> profile() {
        return plain("profile");
    }

    /** The role that a person's engine assumes. */
    public Optional<String> role() {
        return plain("assume_role.role_arn", "role_arn").filter(it -> it.matches(AwsProfile.ROLE));
    }

    public Optional<String> externalId() {
        return plain("assume_role.external_id", "external_id");
    }

    /** The account of the backend's role. */
    public Optional<String> account() {
        return role().or(() -> plain("assume_role_with_web_identity.role_arn")).flatMap(StateAccount::ofRole);
    }

    /** Whether the backend assumes a role, also one that is computed. */
    public boolean assumesRole() {
        return arguments.keySet().stream()
                .anyMatch(name -> name.matches("(.*\\.)?role_arn|assume_role(_with_web_identity)?"));
    }

    private Optional<String> plain(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.ofNullable(arguments.get(name)))
                .filter(value -> !value.contains(RemoteStateAddress.UNKNOWN))
                .findFirst();
    }

    /** Names the state's account in the notes of a stack. */
    static void report(StackDraft draft) {
        new BackendLogin(WriteBackArguments.of(draft))
                .account()
                .ifPresent(
                        account -> draft.notes.add(
                                "The backend assumes a role, so the state and its lock table are in AWS account "
                                        + account
                                        + ". Holdpoint does not use that role; `holdpoint init` writes roles for the state in that account."));
    }
}
