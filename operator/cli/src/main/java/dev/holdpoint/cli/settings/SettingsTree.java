package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A settings folder in memory. It adds documents in the layout that {@code init} uses. */
public final class SettingsTree {
    private final Path folder;
    private final ApproverRoster people;
    private final Map<String, DocumentEditor> editors = new HashMap<>();
    private final Set<SettingsBuffer> touched = new LinkedHashSet<>();

    /** Takes the folder's valid files, and the roster in force. */
    public SettingsTree(Path folder, Collection<SettingsBuffer> files, ApproverRoster people) {
        this.folder = folder;
        this.people = people;
        files.forEach(this::index);
    }

    private void index(SettingsBuffer file) {
        List<HasMetadata> objects = file.objects();
        for (int i = 0; i < objects.size(); i++) {
            editors.put(SettingsSet.key(objects.get(i)), new DocumentEditor(file, i, people));
        }
    }

    public Optional<DocumentEditor> find(HasMetadata like) {
        return Optional.ofNullable(editors.get(SettingsSet.key(like)));
    }

    /** Makes the folder have exactly this spec and these signatures. */
    public DocumentEditor put(HasMetadata object) {
        if (find(object).isEmpty()) {
            add(
                    usualPath(object),
                    SettingsYaml.document(
                            List.of(),
                            object.getKind(),
                            object.getMetadata().getName(),
                            ((CustomResource<?, ?>) object).getSpec()));
        }
        DocumentEditor editor = find(object).orElseThrow();
        editor.replace(object);
        touched.add(editor.buffer());
        return editor;
    }

    /** Adds those of these documents that the folder lacks or has in an older version, and returns them. */
    public List<HasMetadata> catchUp(List<HasMetadata> inForce) {
        List<HasMetadata> newer = inForce.stream()
                .filter(it -> find(it).filter(own -> SettingsSet.version(own.object()) >= SettingsSet.version(it))
                        .isEmpty())
                .toList();
        newer.forEach(this::put);
        return newer;
    }

    /** Adds new documents at a path below the folder, after any valid ones that are there. */
    public void add(String path, String text) {
        Path file = folder.resolve(path);
        Optional<SettingsBuffer> known = editors.values().stream()
                .map(DocumentEditor::buffer)
                .filter(it -> it.file().equals(file))
                .findFirst();
        known.ifPresent(it -> it.append(text));
        SettingsBuffer buffer = known.orElseGet(() -> SettingsBuffer.of(file, text));
        touched.add(buffer);
        index(buffer);
    }

    /** The files to save or commit. */
    public Set<SettingsBuffer> touched() {
        return touched;
    }

    private static String usualPath(HasMetadata object) {
        return switch (object) {
            case ApproverRoster roster -> "10-roster.yaml";
            case ChangeRepository repository -> "20-repository.yaml";
            case ChangePolicy policy -> "30-policy.yaml";
            default ->
                (object instanceof DeletionGuard ? "guards/" : "stacks/")
                        + object.getMetadata().getName().replaceAll("[^-.\\w]", "_") + ".yaml";
        };
    }
}
