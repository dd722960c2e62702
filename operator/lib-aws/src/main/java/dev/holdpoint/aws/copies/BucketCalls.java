package dev.holdpoint.aws.copies;

import dev.holdpoint.core.digest.Md5;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.ByteArrayInputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Makes requests to a bucket or its lock table, and turns the SDK's exceptions into those of the ports. */
public final class BucketCalls {
    private static final int NOT_FOUND = 404;
    private static final Set<String> RETRIED =
            Set.of("RequestTimeout", "BadDigest", "IncompleteBody", "OperationAborted");

    private static final Pattern KMS = Pattern.compile("\\bKMS|\\bkms:");
    private static final Pattern KEY =
            Pattern.compile("arn:aws[a-z-]{0,16}:kms:[a-z0-9-]{1,32}:[0-9]{12}:key/[A-Za-z0-9-]{1,64}");

    private BucketCalls() {}

    /** Messages leave out request IDs, so that a lasting failure does not rewrite a status on every attempt. */
    public static <T> T request(String location, Function<AwsServiceException, String> remedy, Supplier<T> call) {
        try {
            return call.get();
        } catch (AwsServiceException e) {
            String code = code(e);
            String answer = "HTTP " + e.statusCode() + (code.isEmpty() ? "" : " " + code);
            if (e.statusCode() >= 500 || e.isThrottlingException() || RETRIED.contains(code)) {
                throw new Unavailable(location + " is unavailable: " + answer, e);
            }
            throw new Stalled(location + " answered " + answer + "; " + remedy.apply(e), e);
        } catch (SdkException | UncheckedIOException e) {
            throw new Unavailable(location + " cannot be reached: " + cause(e), e);
        }
    }

    /** The remedy for a failure of the sign-in, the key or a permission; empty for any other. */
    public static Optional<String> remedy(AwsServiceException e, String permission) {
        if (!(e instanceof S3Exception || e instanceof DynamoDbException)) {
            return Optional.of("check the trust policy of the AWS role");
        }
        if (code(e).startsWith("KMS.")) {
            return Optional.of("check that the bucket's KMS key exists and is enabled");
        }
        if (e.awsErrorDetails() != null
                && KMS.matcher(String.valueOf(e.awsErrorDetails().errorMessage()))
                        .find()) {
            return Optional.of((e instanceof DynamoDbException
                            ? "allow kms:Decrypt on the table's KMS key"
                            : "allow kms:Decrypt and kms:GenerateDataKey on the object's KMS key")
                    + KEY.matcher(e.awsErrorDetails().errorMessage())
                            .results()
                            .findFirst()
                            .map(it -> " " + it.group())
                            .orElse("")
                    + ", also in the key's policy, and check that the key is enabled");
        }
        return switch (code(e)) {
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "UnrecognizedClientException" ->
                Optional.of("correct the access key");
            case "RequestTimeTooSkewed" -> Optional.of("correct this machine's clock");
            case "AccessDeniedException" -> Optional.of("allow " + permission);
            default -> Optional.of("allow " + permission).filter(any -> e.statusCode() == 403);
        };
    }

    public static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (S3Exception e) {
            if (e.statusCode() == NOT_FOUND && !code(e).equals("NoSuchBucket")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public static String code(AwsServiceException e) {
        return e.awsErrorDetails() == null || e.awsErrorDetails().errorCode() == null
                ? ""
                : Excerpt.of(e.awsErrorDetails().errorCode(), 64);
    }

    /** The SDK's own factory would copy the bytes. */
    public static RequestBody body(byte[] bytes, String type) {
        return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length, type);
    }

    public static String contentMd5(byte[] bytes) {
        return Md5.of(bytes).base64();
    }

    private static String cause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return Excerpt.of(root.getClass().getSimpleName() + ": " + root.getMessage(), 300);
    }
}
