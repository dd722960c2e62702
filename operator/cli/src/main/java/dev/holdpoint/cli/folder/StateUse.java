package dev.holdpoint.cli.folder;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.ports.state.StateBackend;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A state in S3 that a stack observes or writes back.
 *
 * @param path {@code BUCKET/KEY}
 * @param arguments of its backend
 * @param account in which its backend signs in
 * @param writtenBack empty while the stack observes
 */
public record StateUse(
        String path, Map<String, String> arguments, Optional<String> account, Optional<S3Backend> writtenBack) {
    /** Empty for any other stack, and if the address is incomplete. */
    public static Optional<StateUse> of(StackSpec stack) {
        try {
            Optional<String> account = StateAccount.of(stack);
            return stack.observes()
                    ? StateBackend.of(stack)
                            .filter(it -> it.address().startsWith("s3 "))
                            .map(it -> new StateUse(
                                    it.address().substring("s3 ".length()), it.config(), account, Optional.empty()))
                    : S3Backend.of(stack).map(it -> new StateUse(it.path(), it.config(), account, Optional.of(it)));
        } catch (Stalled e) {
            // Nothing uses a state whose arguments are invalid, and that stack's own condition says so.
            return Optional.empty();
        }
    }

    public static String bucketOf(String path) {
        return path.substring(0, path.indexOf('/'));
    }

    public String bucket() {
        return bucketOf(path);
    }

    public String region() {
        return arguments.getOrDefault("region", "us-east-1");
    }

    String s3Arn(String resource) {
        return "arn:" + AwsModule.partition(region()) + ":s3:::" + resource;
    }

    /** The accounts whose roles use the state. Without a role for the backend, the attestor's is one of them. */
    Stream<String> accounts(Optional<String> attestor) {
        return Stream.concat(
                account.stream(), writtenBack.filter(it -> it.role().isEmpty()).flatMap(any -> attestor).stream());
    }
}
