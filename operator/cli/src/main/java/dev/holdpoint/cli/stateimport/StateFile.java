package dev.holdpoint.cli.stateimport;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.review.derive.ImportDerivation;
import dev.holdpoint.review.engine.StateJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A state file that a user gives for an import or a take-in. No message quotes its content.
 *
 * @param bytes UTF-8 with LF line ends and no BOM, however the file was saved
 */
public record StateFile(byte[] bytes, RegisteredState state) {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String PULL = "Use the output of `terraform state pull` or `tofu state pull`.";

    /** @param takeIn whether the state follows an outside apply, which may have destroyed every resource */
    private record Origin(String name, boolean takeIn) {}

    /** @param name a path, or {@code -} for standard input */
    public static StateFile read(String name) {
        return read(name, false);
    }

    /** The same for a take-in. */
    public static StateFile readOutside(String name) {
        return read(name, true);
    }

    private static StateFile read(String name, boolean takeIn) {
        boolean piped = name.equals("-");
        Origin origin = new Origin(piped ? "standard input" : name, takeIn);
        if (!piped && !Files.exists(Path.of(name))) {
            throw error(origin, "there is no such file.");
        }
        if (!piped && Files.isDirectory(Path.of(name))) {
            throw error(origin, "it is a directory. " + PULL);
        }
        try (InputStream in = piped ? System.in : Files.newInputStream(Path.of(name))) {
            // UTF-16 takes two bytes for each ASCII character.
            return of(origin, in.readNBytes(2 * StateStore.MAX_STATE + 1));
        } catch (IOException e) {
            throw error(origin, "it cannot be read (" + e.getClass().getSimpleName() + ").");
        }
    }

    /** @param name for messages */
    public static StateFile of(String name, byte[] raw) {
        return of(new Origin(name, false), raw);
    }

    /** The same for a take-in. */
    public static StateFile outside(String name, byte[] raw) {
        return of(new Origin(name, true), raw);
    }

    private static StateFile of(Origin origin, byte[] raw) {
        Charset charset = charset(raw);
        if (raw.length > (charset.equals(StandardCharsets.UTF_8) ? 1 : 2) * StateStore.MAX_STATE) {
            throw tooLarge(origin);
        }
        if (startsWith(raw, 'P', 'K')) {
            throw error(origin, "it is a saved plan or another zip file, not a state. " + PULL);
        }
        if (startsWith(raw, 0x1f, 0x8b)) {
            throw error(origin, "it is compressed. Unpack it with gunzip first.");
        }
        String text = text(origin, raw, charset);
        if (text.isBlank()) {
            throw error(
                    origin,
                    "it is empty. `state pull` prints nothing where the backend has no state: check the"
                            + " directory and the workspace, and run `init` first.");
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > StateStore.MAX_STATE) {
            throw tooLarge(origin);
        }
        otherDocument(topLevel(bytes)).ifPresent(why -> {
            throw error(origin, why);
        });
        return switch (StateJson.read(bytes)) {
            case StateReading.Unreadable(var where, var why) ->
                throw error(origin, "it is not a state (" + where + ": " + why + "). " + PULL);
            case StateReading.Sound(var state) -> checked(origin, bytes, state);
        };
    }

    String digest() {
        return Sha256.of(bytes).hex();
    }

    /** What the review will show, for the user to compare. */
    public String summary() {
        return resources() + ", lineage " + state.lineage() + ", serial " + state.serial() + ", SHA-256 " + digest();
    }

    /** Such as "37 resources". */
    public String resources() {
        int count = state.managed().size();
        return count + (count == 1 ? " resource" : " resources");
    }

    private static StateFile checked(Origin origin, byte[] bytes, RegisteredState state) {
        ImportDerivation.problem(bytes).ifPresent(why -> {
            throw error(origin, why + ".");
        });
        if (state.managed().isEmpty() && !origin.takeIn) {
            throw error(origin, "the state has no resources. Check the workspace; a new stack needs no import.");
        }
        return new StateFile(bytes, state);
    }

    /** Windows PowerShell writes redirected output as UTF-16. JSON begins with ASCII, so a zero byte reveals the byte order. */
    private static Charset charset(byte[] raw) {
        if (startsWith(raw, 0xfe, 0xff) || (raw.length > 1 && raw[0] == 0 && raw[1] != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return startsWith(raw, 0xff, 0xfe) || (raw.length > 1 && raw[0] != 0 && raw[1] == 0)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    private static boolean startsWith(byte[] raw, int first, int second) {
        return raw.length > 1 && (raw[0] & 0xff) == first && (raw[1] & 0xff) == second;
    }

    /** A JSON string cannot contain a raw CR, so converting line ends changes no value. */
    private static String text(Origin origin, byte[] raw, Charset charset) {
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(raw)).toString();
            return (text.startsWith("\uFEFF") ? text.substring(1) : text)
                    .replace("\r\n", "\n")
                    .replace('\r', '\n');
        } catch (CharacterCodingException e) {
            throw error(origin, "it is not UTF-8 or UTF-16 text. " + PULL);
        }
    }

    /** Explains the documents that are mistaken for a state. */
    private static Optional<String> otherDocument(Map<String, String> fields) {
        if (fields.containsKey("encrypted_data")) {
            return Optional.of("it is encrypted by OpenTofu. Use the output of `tofu state pull`, which decrypts it.");
        }
        if (fields.containsKey("planned_values") || fields.containsKey("resource_changes")) {
            return Optional.of("it is a plan, not a state. " + PULL);
        }
        if (fields.containsKey("format_version")) {
            return Optional.of("it is the output of `show -json`, which lacks lineage and serial. " + PULL);
        }
        if (fields.containsKey("backend") && !fields.containsKey("resources")) {
            return Optional.of(
                    "it is .terraform/terraform.tfstate, which contains only the backend's settings. " + PULL);
        }
        String version = fields.getOrDefault("version", "");
        if (version.matches("[123]")) {
            return Optional.of(
                    "it has state format " + version + ", from Terraform 0.11 or older. Upgrade it to format 4"
                            + " by applying with Terraform 0.12 and then 0.13, and pull it again.");
        }
        return version.matches("[5-9]")
                ? Optional.of("it has state format " + version + ", and only format 4 is supported.")
                : Optional.empty();
    }

    /** The top-level fields, with their values where these are integers. */
    private static Map<String, String> topLevel(byte[] bytes) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() == JsonToken.START_OBJECT) {
                while (json.nextToken() == JsonToken.FIELD_NAME) {
                    String field = json.currentName();
                    fields.put(field, json.nextToken() == JsonToken.VALUE_NUMBER_INT ? json.getText() : "");
                    json.skipChildren();
                }
            }
            return fields;
        } catch (IOException e) {
            // StateJson reports the line and the cause.
            return Map.of();
        }
    }

    private static UserError tooLarge(Origin origin) {
        return error(
                origin,
                "it is larger than the limit of " + (StateStore.MAX_STATE >> 20)
                        + " MiB. Split it into several stacks with `state mv`.");
    }

    private static UserError error(Origin origin, String why) {
        return UserError.badInput((origin.takeIn ? "cannot take in " : "cannot import ") + origin.name + ": " + why);
    }
}
