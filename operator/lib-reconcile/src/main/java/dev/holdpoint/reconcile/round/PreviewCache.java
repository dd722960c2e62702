package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.review.derive.GuardLifts;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.derive.SettingsInForce;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives previews. Derivation is pure, so a recent preview is reused while all its inputs are the same. Thread-safe. */
public final class PreviewCache {

    private static final int KEPT = 64;

    /** Bytes of the files of all previews; the newest is kept in any case. */
    private static final long MOST = 8 << 20;

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private final RoundDerivation derivation;
    private final Map<Key, Preview> previews = new LinkedHashMap<>();

    public PreviewCache(RoundDerivation derivation) {
        this.derivation = derivation;
    }

    /** One component for each of {@link RoundSources}, with digests in place of bytes. */
    record Key(
            Sha256 change,
            List<Object> settings,
            GuardLifts lifts,
            EarlierOrders orders,
            List<SignedAutoApprovalRule> standing,
            List<String> remarks,
            String requester,
            Sha256 plan,
            Sha256 planFile,
            Sha256 planJson,
            Sha256 tree,
            Optional<Sha256> baseTree,
            String base,
            String changeCommit,
            Optional<Sha256> state,
            boolean established,
            List<ScanFinding> findings,
            Optional<Sha256> replaced) {

        static Key of(RoundSources sources) {
            SettingsInForce settings = sources.settings();
            return new Key(
                    digest(sources.change().getMetadata(), sources.change().getSpec()),
                    Arrays.asList(
                            settings.digest(),
                            settings.roster(),
                            settings.stack().getMetadata().getUid()),
                    sources.lifts(),
                    sources.orders(),
                    sources.standing(),
                    sources.remarks(),
                    sources.requester(),
                    digest(sources.plan().getMetadata(), sources.plan().getSpec()),
                    Sha256.of(sources.planFile()),
                    Sha256.of(sources.planJson()),
                    sources.tree().digest(),
                    sources.baseTree().map(Tree::digest),
                    sources.base(),
                    sources.changeCommit(),
                    sources.state().map(Sha256::of),
                    sources.established(),
                    sources.findings(),
                    sources.replaced().map(Sha256::of));
        }

        /** A derivation reads no status, labels or annotations. */
        private static Sha256 digest(ObjectMeta object, Object spec) {
            List<Object> read = Arrays.asList(
                    object.getNamespace(), object.getName(), object.getUid(), object.getCreationTimestamp(), spec);
            return Sha256.of(JSON.asJson(read).getBytes(StandardCharsets.UTF_8));
        }
    }

    public Preview derive(RoundSources sources) {
        Key key = Key.of(sources);
        synchronized (previews) {
            Preview kept = previews.get(key);
            if (kept != null) {
                return kept;
            }
        }
        Preview fresh = derivation.derive(sources);
        synchronized (previews) {
            previews.put(key, fresh);
            long size = previews.values().stream().mapToLong(PreviewCache::size).sum();
            var oldest = previews.values().iterator();
            while (previews.size() > 1 && (previews.size() > KEPT || size > MOST)) {
                size -= size(oldest.next());
                oldest.remove();
            }
        }
        return fresh;
    }

    private static long size(Preview preview) {
        return preview.files().values().stream().mapToLong(file -> file.length).sum();
    }
}
