package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of an approval's ledger entry that says who allowed providers that the stack does not list.
 *
 * @param origin the change's requester and authors, who could not allow it
 * @param earlierCommit the commit that the person allowed, if the permission was kept from an earlier round
 */
public record ProviderPermission(
        List<String> sources, String person, Origin origin, Proof proof, Optional<String> earlierCommit) {
    private static final String SOURCES = "providers.txt";
    private static final String TAG_FILE = "allow.tag";
    private static final String PERSON = "Providers-Allowed-By";
    private static final String TAG = "Providers-Tag";
    private static final String ACCOUNT = "Providers-Account";
    private static final String COMMENT = "Providers-Comment";
    private static final String COMMIT = "Providers-Commit";

    /** How the person allowed the change commit. */
    public sealed interface Proof {}

    public record ByTag(SignedTag tag) implements Proof {}

    /** A comment that the attestor read on the forge. */
    public record ByComment(ForgeAccount account, long id) implements Proof {}

    public ProviderPermission {
        sources = List.copyOf(sources);
    }

    /** A permission for the approved commit itself. */
    public ProviderPermission(List<String> sources, String person, Origin origin, Proof proof) {
        this(sources, person, origin, proof, Optional.empty());
    }

    public ProviderPermission givenFor(String commit) {
        return new ProviderPermission(sources, person, origin, proof, Optional.of(commit));
    }

    /** The sources of all providers that were ever allowed for a stack. */
    public static Stream<String> recorded(List<Proven> ledger, String stack) {
        return ledger.stream()
                .flatMap(entry -> entry.fact() instanceof PlanApproved approved
                                && approved.place().stack().equals(stack)
                        ? approved.providers().stream()
                        : Stream.empty())
                .flatMap(permission -> permission.sources().stream());
    }

    static Optional<ProviderPermission> read(FactReader in) {
        Optional<String> earlier = in.optional(COMMIT);
        FactReader.demand(
                earlier.stream().allMatch(commit -> commit.matches("[0-9a-f]{40}")),
                "its field " + COMMIT + " is not a commit");
        return in.optional(PERSON)
                .map(person -> new ProviderPermission(
                        new String(in.attachment(SOURCES), StandardCharsets.UTF_8)
                                .lines()
                                .toList(),
                        person,
                        VoteContextRecord.read(in).origin(),
                        readProof(in),
                        earlier));
    }

    private static Proof readProof(FactReader in) {
        if (in.optional(TAG).isPresent()) {
            return new ByTag(new SignedTag(in.text(TAG), in.attachment(TAG_FILE)));
        }
        Optional<ForgeAccount> account = ForgeAccount.ofUserName(in.text(ACCOUNT));
        FactReader.demand(account.isPresent(), "its field " + ACCOUNT + " is not a forge account");
        return new ByComment(account.orElseThrow(), in.number(COMMENT));
    }

    void addFields(Map<String, String> fields) {
        fields.put(PERSON, person);
        earlierCommit.ifPresent(commit -> fields.put(COMMIT, commit));
        fields.putAll(
                switch (proof) {
                    case ByTag(var tag) -> Map.of(TAG, tag.ref());
                    case ByComment(var account, var id) ->
                        Map.of(ACCOUNT, account.userName(), COMMENT, Long.toString(id));
                });
    }

    void addAttachments(PlanApproved approved, Map<String, byte[]> files) {
        files.put(SOURCES, (String.join("\n", sources) + "\n").getBytes(StandardCharsets.UTF_8));
        files.putAll(VoteContextRecord.attachments(new VoteContext(
                approved.template(), approved.previewCommit(), approved.place().stack(), origin)));
        if (proof instanceof ByTag(var tag)) {
            files.put(TAG_FILE, tag.raw());
        }
    }

    /** For a table of the ledger. */
    public String words() {
        return "; " + person + " allowed the provider " + String.join(", ", sources)
                + earlierCommit
                        .map(commit -> " in the earlier commit " + commit)
                        .orElse("");
    }
}
