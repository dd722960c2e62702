package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Frozen;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The effects of an approved plan that later verdicts depend on. Addresses have no instance keys, which may be sensitive. */
public record OrderEffects(Map<Kind, Set<String>> entries) {
    /** Stands for too many addresses, or too long ones. */
    private static final String ALL = "*";

    private static final int MAX_ADDRESSES = 200;
    private static final int MAX_LENGTH = 512;

    /** The ledger stores these names in lower case. */
    public enum Kind {
        CREATE,
        /** Also a replacement. */
        UPDATE,
        /** Also a removal from the state, and the old address of a move. */
        DELETE,
        /** A refresh-only plan drops the resource, which is stateful or one of many. */
        DROP,
        /** A resource type. */
        IMPORT,
        /** The SHA-256 of an address whose lift the plan uses. */
        LIFT,
        /** The resource is destroyed although it has no backup. */
        NO_BACKUP,
        /** {@code target} or {@code refresh-only}. */
        PARTIAL,
        /** Its number. */
        PULL_REQUEST,
        /** {@code take-in}, for a take-in that lists its {@link #CHANGED_OUTSIDE} blocks. */
        STATE,
        /** A take-in has other values for this resource, or for {@code output.NAME}. */
        CHANGED_OUTSIDE,
        /** The apply stores a hand fix in the state: {@code ADDRESS.ATTRIBUTE}, or the address of a deleted resource. */
        HAND_FIX,
        /** A take-in, as namespace/name, on whose blocks the plan acts. */
        UNDOES
    }

    public static final OrderEffects NONE = new OrderEffects(Map.of());
    public static final String TAKE_IN = "take-in";
    public static final String TARGET = "target";
    public static final String REFRESH_ONLY = "refresh-only";

    public OrderEffects {
        entries = Frozen.map(entries);
    }

    public Set<String> of(Kind kind) {
        return entries.getOrDefault(kind, Set.of());
    }

    public boolean has(Kind kind, String address) {
        return of(kind).contains(ALL) || of(kind).contains(Address.configured(address));
    }

    public OrderEffects with(Kind kind, Stream<String> values) {
        Map<Kind, Set<String>> more = new HashMap<>(entries);
        more.put(
                kind,
                Frozen.set(
                        values.map(value -> value.replaceAll("\\p{Cntrl}", "?")).toList()));
        more.values().removeIf(Set::isEmpty);
        return new OrderEffects(more);
    }

    public OrderEffects withAddresses(Kind kind, Stream<String> addresses) {
        List<String> blocks = addresses.map(Address::configured).distinct().toList();
        return with(
                kind,
                blocks.size() > MAX_ADDRESSES || blocks.stream().anyMatch(it -> it.length() > MAX_LENGTH)
                        ? Stream.of(ALL)
                        : blocks.stream());
    }

    public static String liftKey(String address) {
        return Sha256.of(address.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
