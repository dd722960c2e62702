package dev.holdpoint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the printed command against a stand-in for the AWS CLI. As on EKS, an update resets the fields that it omits. */
class EksSessionTest {
    private static final String AWS = """
            aws() {
              call=$2 arn= user= members='[]'
              while [ $# -gt 0 ]; do
                case $1 in
                  --principal-arn) arn=$2;; --username) user=$2;; --kubernetes-groups) members=$2;;
                esac
                shift
              done
              case $call in
                get-role) echo arn:aws:iam::123456789012:role/team/Admin;;
                describe-access-entry) cat groups;;
                update-access-entry) echo "$arn $user $members" > entry;;
              esac
            }
            """;

    @TempDir
    Path folder;

    private int run() throws IOException, InterruptedException {
        String command = EksSession.of("arn:aws:sts::123456789012:assumed-role/Admin/ada")
                .orElseThrow()
                .fixedNameCommand();
        return new ProcessBuilder("sh", "-c", AWS + command)
                .directory(folder.toFile())
                .start()
                .waitFor();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[\n    \"admins\",\n    \"holdpoint-breakglass\"\n]"})
    void the_entry_keeps_its_groups(String groups) throws Exception {
        Files.writeString(folder.resolve("groups"), groups);

        assertThat(run()).isZero();

        assertThat(folder.resolve("entry")).hasContent("arn:aws:iam::123456789012:role/team/Admin NAME " + groups);
    }

    @Test
    void an_entry_whose_groups_cannot_be_read_is_not_updated() throws Exception {
        assertThat(run()).isNotZero();

        assertThat(folder.resolve("entry")).doesNotExist();
    }
}
