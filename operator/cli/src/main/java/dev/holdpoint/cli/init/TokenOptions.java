package dev.holdpoint.cli.init;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The logins with which the roles reach the forge. */
final class TokenOptions {
    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "one forge token for both the operator and the attestor, which is weaker than one each (default: $HOLDPOINT_TOKEN)")
    Path tokenFile;

    @Option(
            names = "--operator-token-file",
            paramLabel = "FILE",
            description = "the operator's token (default: $HOLDPOINT_OPERATOR_TOKEN)")
    Path operatorTokenFile;

    @Option(
            names = "--attestor-token-file",
            paramLabel = "FILE",
            description = "the attestor's token (default: $HOLDPOINT_ATTESTOR_TOKEN)")
    Path attestorTokenFile;

    @Option(
            names = "--reader-token-file",
            paramLabel = "FILE",
            description = "the read-only token of apply runs (default: $HOLDPOINT_READER_TOKEN)")
    Path readerTokenFile;

    @Option(
            names = "--operator-app",
            paramLabel = "ID=FILE",
            description = "a GitHub App and its private key, in place of the operator's and the reader's token")
    String operatorApp;

    @Option(
            names = "--attestor-app",
            paramLabel = "ID=FILE",
            description = "a GitHub App and its private key, in place of the attestor's token")
    String attestorApp;
}
