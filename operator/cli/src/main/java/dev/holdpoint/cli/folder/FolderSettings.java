package dev.holdpoint.cli.folder;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsFolder;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The signed settings of an installation's folder, in the order in which they are applied. */
public record FolderSettings(List<Document> documents) {
    /** Guards go before stacks, so that a new stack is never without them. */
    public static final List<Class<? extends CustomResource<?, ? extends SettingsStatus>>> KINDS = List.of(
            ApproverRoster.class,
            ChangeRepository.class,
            ChangePolicy.class,
            DeletionGuard.class,
            InfrastructureStack.class);

    public record Document(Path file, HasMetadata object) {
        public String id() {
            return SettingsSet.key(object);
        }
    }

    public static FolderSettings read(Path folder) {
        Map<String, Document> byId = new LinkedHashMap<>();
        for (Path file : SettingsFolder.files(folder)) {
            for (HasMetadata object : SettingsReader.objects(file)) {
                Document first = byId.putIfAbsent(SettingsSet.key(object), new Document(file, object));
                if (first != null) {
                    throw UserError.badInput(
                            SettingsSet.key(object) + " is in both " + first.file() + " and " + file + "; keep one");
                }
            }
        }
        FolderSettings settings = new FolderSettings(byId.values().stream()
                .sorted(Comparator.comparingInt(it -> KINDS.indexOf(it.object().getClass())))
                .toList());
        int rosters = settings.all(ApproverRoster.class).size();
        if (rosters != 1) {
            throw UserError.badInput(folder + " has " + rosters + " rosters; an installation needs exactly one");
        }
        return settings;
    }

    /** The same with the cluster's version of each document that a pull request has changed since. */
    public FolderSettings withDelivered(Map<String, HasMetadata> inForce, Consumer<String> note) {
        if (all(ChangeRepository.class).stream().allMatch(it -> it.getSpec().settingsPath == null)) {
            return this;
        }
        return new FolderSettings(documents.stream()
                .map(own -> {
                    HasMetadata newer = inForce.get(own.id());
                    if (newer == null
                            || newer instanceof ChangeRepository
                            || SettingsSet.version(newer) <= SettingsSet.version(own.object())) {
                        return own;
                    }
                    note.accept(own.id() + " stays at version " + SettingsSet.version(newer) + "; the older one in "
                            + own.file() + " is not used");
                    return new Document(own.file(), newer);
                })
                .toList());
    }

    public Document roster() {
        return documents.getFirst();
    }

    public <T> List<T> all(Class<T> kind) {
        return documents.stream()
                .map(Document::object)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** The file that contains one of these settings. */
    public Path fileOf(HasMetadata object) {
        return documents.stream()
                .filter(document -> document.id().equals(SettingsSet.key(object)))
                .findFirst()
                .orElseThrow()
                .file();
    }
}
