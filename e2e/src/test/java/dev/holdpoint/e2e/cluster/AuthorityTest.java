package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Pem;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Credentials are kept while they are good, and only then. */
class AuthorityTest {
    @TempDir
    private Path folder;

    private static X509Certificate client(Authority authority, String... groups) {
        return Pem.certificate(
                authority.client("client-ada", ClientIdentity.of("ada", groups)).certificate());
    }

    @Test
    void a_client_that_asks_again_gets_the_same_certificate() {
        Authority authority = new Authority(folder);

        assertThat(client(authority)).isEqualTo(client(authority));
    }

    @Test
    void the_same_name_with_another_group_is_somebody_else() {
        Authority authority = new Authority(folder);
        client(authority);

        assertThat(client(authority, "holdpoint-breakglass")
                        .getSubjectX500Principal()
                        .getName())
                .contains("holdpoint-breakglass");
    }

    @Test
    void a_certificate_of_an_older_authority_is_made_anew() throws GeneralSecurityException {
        client(new Authority(folder));
        FileTree.delete(folder.resolve("ca.key"));
        Authority later = new Authority(folder);

        client(later).verify(Pem.certificate(later.certificateFile()).getPublicKey());
    }
}
