package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.aws.FakeKms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Keys and Git credentials of operator and attestor, as an administrator hands them over: the installer reads and writes no
 * Secret.
 *
 * @param people folder with everybody's keys, those of both roles among them
 * @param passwords of the Git server, one file per user
 * @param kms closes what must not be read in the cluster, where the installation has one: docs/security/keys.md
 */
public record RoleSecrets(Path people, Path passwords, String gitUrl, Optional<FakeKms> kms) {
    public void applyAs(Kubectl admin) {
        List<String> all = new ArrayList<>();
        // The operator hands the reader's to applies, which write nothing.
        all.add(secret("operator-git", url() + login("", "operator") + login("reader-", "reader")));
        all.add(secret("attestor-git", url() + login("", "attestor")));
        for (String role : List.of("operator", "attestor")) {
            all.add(secret(
                    role + "-signing", file("key", people.resolve(role)) + file("states", StatesKey.in(people))));
        }
        admin.applyText(String.join("---\n", all));
    }

    private String url() {
        return entry("url", gitUrl.getBytes(StandardCharsets.UTF_8));
    }

    private String login(String whose, String user) {
        return entry(whose + "username", user.getBytes(StandardCharsets.UTF_8))
                + file(whose + "password", passwords.resolve(user));
    }

    private String file(String name, Path file) {
        byte[] content = read(file);
        return kms.map(it -> entry(name + ".aws-kms", it.encrypt(content))).orElseGet(() -> entry(name, content));
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static String entry(String name, byte[] content) {
        return "  " + name + ": " + Base64.getEncoder().encodeToString(content) + "\n";
    }

    private static String secret(String name, String data) {
        return "apiVersion: v1\nkind: Secret\nmetadata: {name: " + name
                + ", namespace: holdpoint-system}\ntype: Opaque\ndata:\n" + data;
    }
}
