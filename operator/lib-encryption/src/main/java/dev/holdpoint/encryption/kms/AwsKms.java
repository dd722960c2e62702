package dev.holdpoint.encryption.kms;

import dev.holdpoint.ports.Stalled;
import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.kms.KmsClient;

/**
 * Decrypts the output of {@code aws kms encrypt} (at most 4,096 bytes). It authenticates with the pod's own service
 * account token (EKS Pod Identity or a web identity), which is in no Secret.
 */
public final class AwsKms {
    /** The SDK's own setting, for every service: also for the one that gives credentials for a token. */
    private static final String ENDPOINT = "aws.endpointUrl";

    /** @param endpoint of a cloud that answers at one address of its own; empty for AWS */
    public AwsKms(Optional<URI> endpoint) {
        endpoint.ifPresent(where -> System.setProperty(ENDPOINT, where.toString()));
    }

    /**
     * The plain text.
     *
     * @param what is opened, for the message
     * @throws Stalled if this pod may not, or the service does not answer; no message quotes what is opened
     */
    public byte[] open(byte[] closed, String what) {
        try (KmsClient client = KmsClient.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            return client.decrypt(request -> request.ciphertextBlob(SdkBytes.fromByteArray(closed)))
                    .plaintext()
                    .asByteArray();
        } catch (SdkException e) {
            throw new Stalled(
                    "AWS KMS does not open " + what + ": " + e.getMessage()
                            + "; look at the role of this pod's account and at the key's policy (docs/security/keys.md)",
                    e);
        }
    }
}
