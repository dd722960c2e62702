package dev.holdpoint.core.verdict.kubernetes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds new members of all-powerful Kubernetes groups, wherever they are declared: in EKS's {@code aws-auth} ConfigMap,
 * a binding, or a certificate request. Such a change needs no edit to any role.
 */
public final class ClusterAdmins {
    /** The group that no rule of a cluster holds back, kubeadm's own, and a user who reads each secret. */
    private static final Set<String> GROUPS =
            Set.of("system:masters", "kubeadm:cluster-admins", "system:kube-controller-manager");

    /** In YAML it stands for what was written elsewhere, and is not followed here. */
    private static final Pattern ALIAS = Pattern.compile("[\\s\\[,]\\*\\w");

    private final Catalog catalog;
    private final Set<Value> found = new HashSet<>();

    /** Blocks that were found: one may name the group a thousand times, and is large then. */
    private final Set<Value> blocks = Collections.newSetFromMap(new IdentityHashMap<>());

    private ClusterAdmins(Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Whether somebody is one afterwards who was none before.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static boolean grow(Catalog catalog, Value before, Value after) {
        if (!(after instanceof Value.Fields(var now))) {
            return false;
        }
        ClusterAdmins masters = new ClusterAdmins(catalog);
        ClusterAdmins old = new ClusterAdmins(catalog);
        now.forEach((name, value) -> {
            Value was = before.at(name).getFirst();
            if (!Objects.equals(was, value)) {
                masters.enter(value, value);
                old.enter(was, was);
            }
        });
        return !old.found.containsAll(masters.found);
    }

    /** @param block the innermost one around it, which says who it is about */
    private void enter(Value value, Value block) {
        switch (value) {
            case Value.Fields(var entries) -> entries.values().forEach(item -> enter(item, value));
            case Value.Many(var items) -> items.forEach(item -> enter(item, block));
            case Value.Text(var text) -> read(text, block);
            case Value.Null n -> {}
            case Value.Unknown u -> {}
            case Value.Flag f -> {}
            case Value.Digits d -> {}
            case Value.Secret s -> {}
        }
    }

    private void read(String text, Value block) {
        boolean named = GROUPS.stream().anyMatch(text::contains);
        if (named && GROUPS.contains(text)) {
            if (blocks.add(block)) {
                found.add(block);
            }
        } else if (named || text.indexOf('\\') >= 0) {
            // A list in one line is YAML as well, and in quotes a letter may be written as a number.
            Optional<Value> document = catalog.template(text + "\n");
            ClusterAdmins inside = new ClusterAdmins(catalog);
            document.ifPresent(read -> inside.enter(read, read));
            boolean unclear = document.isEmpty() || ALIAS.matcher(text).find();
            if (unclear && (named || !inside.found.isEmpty())) {
                found.add(new Value.Text(text));
            } else {
                found.addAll(inside.found);
            }
        }
    }
}
