package dev.holdpoint.ports.backend;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.state.StateBackend;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the AWS account in which a stack's S3 backend signs in. A lock table's bare name means a table of that account. */
public final class StateAccount {
    private StateAccount() {}

    /** Empty if the stack has no S3 backend, or names no AWS role. */
    public static Optional<String> of(StackSpec stack) {
        return S3Backend.of(stack)
                .flatMap(S3Backend::role)
                .flatMap(StateAccount::ofRole)
                .or(() -> S3Backend.of(stack)
                        .map(S3Backend::forReading)
                        .filter(any -> !stack.observes())
                        .or(() -> StateBackend.of(stack))
                        .filter(backend -> backend.type().equals("s3"))
                        .flatMap(backend -> ofProfile(
                                        stack, backend.readBy(stack).config().get("profile"))
                                .or(() -> ofRuns(stack))));
    }

    /** The account of the role with which the stack's runs sign in. */
    public static Optional<String> ofRuns(StackSpec stack) {
        return Stream.ofNullable(stack.cloud)
                .flatMap(cloud -> Stream.ofNullable(cloud.plan))
                .flatMap(List::stream)
                .filter(it -> it.name.equals("AWS_ROLE_ARN"))
                .findFirst()
                .flatMap(it -> ofRole(it.value));
    }

    /** The account of a profile's plan role. */
    public static Optional<String> ofProfile(StackSpec stack, String name) {
        return Stream.ofNullable(stack.cloud)
                .flatMap(cloud -> Stream.ofNullable(cloud.awsProfiles))
                .flatMap(List::stream)
                .filter(it -> it.name.equals(name))
                .findFirst()
                .flatMap(it -> ofRole(it.planRole));
    }

    /** Empty for anything but the ARN of an AWS role. */
    public static Optional<String> ofRole(String arn) {
        return Optional.of(arn).filter(it -> it.matches(AwsProfile.ROLE)).map(it -> it.split(":")[4]);
    }
}
