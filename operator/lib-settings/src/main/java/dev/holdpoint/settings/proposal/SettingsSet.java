package dev.holdpoint.settings.proposal;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The settings in force for one repository: the last version of each document in its ledger. */
public final class SettingsSet {
    private final SortedMap<String, HasMetadata> byKey = new TreeMap<>();

    private final Optional<Sha256> rosterPin;

    public SettingsSet(Collection<? extends HasMetadata> objects) {
        this(objects, Optional.empty());
    }

    private SettingsSet(Collection<? extends HasMetadata> objects, Optional<Sha256> rosterPin) {
        this.rosterPin = rosterPin;
        objects.forEach(object -> byKey.put(key(object), object));
    }

    public static SettingsSet of(History history) {
        Map<String, SettingsDocument> last = new HashMap<>();
        Optional<Sha256> first = Optional.empty();
        for (Proven entry : history.proven()) {
            if (entry.fact() instanceof SettingsRecorded(var document)) {
                first = first.or(() -> Optional.of(document.fingerprint()));
                last.put(document.id().kind() + " " + document.id().name(), document);
            }
        }
        return new SettingsSet(
                last.values().stream().map(new CanonicalSettings()::object).toList(), first);
    }

    /** Names an object as {@code KIND NAME}. */
    public static String key(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }

    public static long version(HasMetadata object) {
        return CanonicalSettings.fields(object).path("version").asLong();
    }

    /** Compares all but the signatures. */
    public static boolean same(HasMetadata one, HasMetadata other) {
        CanonicalSettings texts = new CanonicalSettings();
        return SignaturePolicy.sameText(texts.document(one), texts.document(other));
    }

    public <T> List<T> all(Class<T> kind) {
        return byKey.values().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(byKey.get(HasMetadata.getKind(kind) + " " + name))
                .map(kind::cast);
    }

    /** This set's version of an object. */
    public Optional<HasMetadata> counterpart(HasMetadata object) {
        return Optional.ofNullable(byKey.get(key(object)));
    }

    /** Whether the set has exactly this version. */
    public boolean has(HasMetadata object) {
        return counterpart(object).filter(it -> same(it, object)).isPresent();
    }

    /** The set after these objects have replaced their counterparts. */
    public SettingsSet with(Collection<? extends HasMetadata> objects) {
        return new SettingsSet(
                Stream.concat(byKey.values().stream(), objects.stream()).toList());
    }

    /** The fingerprint of the first roster, of a set from a ledger. */
    public Sha256 rosterPin() {
        return rosterPin.orElseThrow();
    }

    public ChangeRepository repository() {
        return only(ChangeRepository.class);
    }

    public ApproverRoster people() {
        return only(ApproverRoster.class);
    }

    public Roster roster() {
        return new CanonicalSettings().roster(people()).orThrow();
    }

    private <T extends HasMetadata> T only(Class<T> kind) {
        List<T> found = all(kind);
        if (found.size() != 1) {
            throw new Stalled("expected one " + HasMetadata.getKind(kind) + " in force, found " + found.size()
                    + "; run `holdpoint doctor`");
        }
        return found.getFirst();
    }
}
