package dev.holdpoint.cli.recover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.settings.YamlDocuments;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The public signing keys in the Secrets file that waits for {@code install}. */
record NewClusterKeys(String operator, String attestor) {
    /**
     * @param recorded the versions of the repositories in the ledgers
     * @throws UserError if one of them names these keys, because the former cluster could then sign too
     */
    static NewClusterKeys read(Path file, String text, List<RepositorySpec> recorded) {
        List<JsonNode> secrets = YamlDocuments.read(text).ok().orElse(List.of());
        SshPublicKey operator = key(file, secrets, "operator-signing");
        SshPublicKey attestor = key(file, secrets, "attestor-signing");
        if (recorded.stream()
                .flatMap(version -> Stream.of(version.operatorKey, version.attestorKey))
                .flatMap(line -> SshPublicKey.parseLine(line).ok().stream())
                .anyMatch(List.of(operator, attestor)::contains)) {
            throw UserError.badInput(
                    file + " has signing keys that the ledger names already, and a takeover needs new ones. Move that"
                            + " file away. To correct a takeover that is installed, pass --amend STACK.");
        }
        return new NewClusterKeys(operator.line() + " operator", attestor.line() + " attestor");
    }

    private static SshPublicKey key(Path file, List<JsonNode> secrets, String name) {
        return secrets.stream()
                .filter(secret -> secret.at("/metadata/name").asText().equals(name))
                .findFirst()
                .flatMap(NewClusterKeys::privateKey)
                .flatMap(key -> SshPrivateKey.parse(key).ok())
                .map(SshPrivateKey::key)
                .orElseThrow(() -> UserError.badInput(file + " has no Secret " + name
                        + " with an SSH key in `key`. Correct that file, or move it away."));
    }

    private static Optional<String> privateKey(JsonNode secret) {
        if (secret.at("/stringData/key").isTextual()) {
            return Optional.of(secret.at("/stringData/key").asText());
        }
        try {
            return Optional.of(new String(
                    Base64.getMimeDecoder().decode(secret.at("/data/key").asText()), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
