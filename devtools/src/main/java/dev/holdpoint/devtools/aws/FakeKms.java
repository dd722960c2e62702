package dev.holdpoint.devtools.aws;

import java.net.URI;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/**
 * A key in the fake AWS, as an administrator makes one and closes files with it ({@code aws kms encrypt}). The fake keeps it in
 * memory: after a restart nothing opens any more.
 */
public final class FakeKms implements AutoCloseable {
    private final KmsClient client;
    private final String key;

    /** Makes a key where {@link FakeAws} answers. */
    public FakeKms(String endpoint) {
        client = KmsClient.builder()
                .endpointOverride(URI.create(endpoint))
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none")))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
        key = client.createKey().keyMetadata().keyId();
    }

    /** What only this key's service opens. */
    public byte[] encrypt(byte[] plain) {
        return client.encrypt(request -> request.keyId(key).plaintext(SdkBytes.fromByteArray(plain)))
                .ciphertextBlob()
                .asByteArray();
    }

    @Override
    public void close() {
        client.close();
    }
}
