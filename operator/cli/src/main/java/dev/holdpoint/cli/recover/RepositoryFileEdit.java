package dev.holdpoint.cli.recover;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.GapSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsInput;
import dev.holdpoint.settings.SettingsRevision;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a takeover into a ChangeRepository's file, line by line, so that the signers read a short diff. */
final class RepositoryFileEdit {

    private static final ObjectMapper JSON = new ObjectMapper();

    private RepositoryFileEdit() {}

    /** Sets the version, both keys and the recovery as {@code spec} has them, and removes the signatures. */
    static void write(SettingsInput input, Path file, String name, RepositorySpec spec) {
        List<HasMetadata> objects = input.objects(file);
        int index = IntStream.range(0, objects.size())
                .filter(i -> objects.get(i).getKind().equals("ChangeRepository")
                        && objects.get(i).getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
        String recovery = gap(spec.recovery.gap) + list("  ", "stacks", spec.recovery.stacks);
        String edited = SettingsRevision.revise(input.text(file), index, spec.version)
                .flatMap(text -> SettingsRevision.withField(text, index, "operatorKey", quoted(spec.operatorKey)))
                .flatMap(text -> SettingsRevision.withField(text, index, "attestorKey", quoted(spec.attestorKey)))
                .flatMap(text -> SettingsRevision.withField(text, index, "recovery", recovery))
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        file + ": the layout of ChangeRepository " + name
                                + " cannot be edited line by line; write its spec as indented lines"));
        try {
            Path target = file.toRealPath();
            Path next = target.resolveSibling("." + target.getFileName() + ".new");
            Files.copy(target, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.move(Files.writeString(next, edited), target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UserError(Exit.BAD_INPUT, "cannot write " + file + ", which is as it was: " + e);
        }
    }

    private static String gap(GapSpec gap) {
        return gap == null
                ? ""
                : "\n  gap:\n    number: " + gap.number + "\n    surviving: " + JSON.valueToTree(gap.surviving)
                        + list("    ", "abandoned", gap.abandoned) + list("    ", "settings", gap.settings);
    }

    /** One item per line; nothing for a list that is null. */
    private static String list(String indent, String name, List<?> items) {
        if (items == null) {
            return "";
        }
        return "\n" + indent + name + ":"
                + (items.isEmpty()
                        ? " []"
                        : items.stream()
                                .map(it -> "\n" + indent + "- " + JSON.valueToTree(it))
                                .collect(Collectors.joining()));
    }

    private static String quoted(String text) {
        return " " + JSON.valueToTree(text);
    }
}
