package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.redaction.AddedCredentials;
import dev.holdpoint.review.redaction.CredentialFormats;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps credentials out of a change before it is sent, because everyone who can read changes sees its edits. */
record CredentialCheck(KubernetesClient client, Consumer<String> warnings) {
    /** Refuses the edits as the operator would, or warns if the stack's policies do not say so. */
    void edits(List<FileEditSpec> files, WorkingTree tree, String base, StackSpec stack) {
        Map<String, Optional<byte[]>> contents = new TreeMap<>();
        files.forEach(file -> contents.put(
                file.path,
                Optional.ofNullable(file.content)
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .or(() -> Optional.ofNullable(file.contentBase64).map(Base64.getDecoder()::decode))));
        List<EditFinding> found =
                new AddedCredentials(contents.keySet(), path -> tree.contentAt(base, path), contents::get).refusals();
        if (!found.isEmpty() && refuses(stack)) {
            throw UserError.refused("the edits contain a credential, so no change was opened:"
                    + found.stream()
                            .map(it -> "\n  " + it.rule() + ": " + it.path() + ": " + it.saw())
                            .collect(Collectors.joining())
                    + "\n" + found.getFirst().remedy());
        }
        found.forEach(it -> warnings.accept(it.path() + " seems to contain a credential. If it is real, revoke it."));
    }

    /** A title or a reason as it may be published. The change's name and branches are made from the title. */
    String masked(String text) {
        String masked = CredentialFormats.masked(text);
        if (!masked.equals(text)) {
            warnings.accept("a credential in the title or the reason was masked");
        }
        return masked;
    }

    private boolean refuses(StackSpec stack) {
        try {
            return EffectivePolicies.allowMaintenance(Stream.ofNullable(stack.policies)
                    .flatMap(List::stream)
                    .map(name ->
                            client.resources(ChangePolicy.class).withName(name).get())
                    .filter(Objects::nonNull)
                    .map(ChangePolicy::getSpec)
                    .toList());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw KubeFailure.of("read the stack's policies", e);
            }
            warnings.accept(
                    "you may not read the stack's policies, so the operator decides whether to push these edits");
            return false;
        }
    }
}
