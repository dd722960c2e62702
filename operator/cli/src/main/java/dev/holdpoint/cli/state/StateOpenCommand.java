package dev.holdpoint.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.storage.StoredState;
import dev.holdpoint.ports.state.Cipher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state open}: recovers a state from its Secrets when Holdpoint is uninstalled or broken. */
@Command(
        name = "open",
        description = {
            "Prints a state from a copy of its Secrets, and decrypts it if needed. Needs no cluster.",
            "Its StackState names them in status.current.secrets; `kubectl get secrets -n holdpoint-state -o json NAME…` prints them.",
            "Exit 0; 2 for bad input; 6 when it is encrypted to another key."
        })
public final class StateOpenCommand extends CliCommand {
    /** Custody numbers the parts from 0. */
    private static final Pattern PART = Pattern.compile("(?:state|candidate)-.+-([0-9]{1,3})");

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "the private key for encrypted states (docs/security/keys.md)")
    private Path key;

    @Parameters(paramLabel = "SECRETS", description = "JSON of kubectl; - for standard input")
    private String secrets;

    @Override
    protected int run() {
        Cipher cipher = key == null ? Cipher.NONE : HybridCipher.of(read(key), "");
        try {
            // A candidate may be larger than custody takes.
            byte[] state = StoredState.open(stored(), cipher, Integer.MAX_VALUE);
            terminal.data(new String(state, StandardCharsets.UTF_8) + "\n");
            return Exit.DONE;
        } catch (NoSuchFileException e) {
            throw UserError.badInput("there is no file " + secrets);
        } catch (IOException e) {
            throw UserError.badInput(secrets + " holds no state: " + e.getMessage());
        }
    }

    private String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw UserError.badInput("cannot read the key " + file + "; an unencrypted state needs none");
        }
    }

    /** The parts in their order, whatever the order they came in; of one state, and all of them. */
    private byte[] stored() throws IOException {
        JsonNode json;
        try (InputStream in = secrets.equals("-") ? System.in : Files.newInputStream(Path.of(secrets))) {
            json = Mappers.JSON.readTree(in);
        }
        SortedMap<Integer, byte[]> parts = new TreeMap<>();
        for (JsonNode secret : json.has("items")
                ? json.path("items")
                : Mappers.JSON.createArrayNode().add(json)) {
            Matcher name = PART.matcher(secret.at("/metadata/name").asText());
            JsonNode bytes = secret.at("/data/bytes");
            if (!name.matches() || !bytes.isTextual()) {
                throw UserError.badInput(
                        secrets + " should be the Secrets of one state, as kubectl prints them in JSON; there is "
                                + (json.isMissingNode() ? "nothing" : "another object") + " in it");
            }
            if (parts.put(Integer.parseInt(name.group(1)), bytes.binaryValue()) != null) {
                throw UserError.badInput(
                        secrets + " has Secrets of more than one state; name those of status.current.secrets");
            }
        }
        if (parts.isEmpty() || parts.lastKey() != parts.size() - 1) {
            throw UserError.badInput(secrets + " lacks some Secrets of the state; name all of status.current.secrets");
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.values().forEach(all::writeBytes);
        return all.toByteArray();
    }
}
