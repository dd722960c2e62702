package dev.holdpoint.ports.git;

import dev.holdpoint.api.CommitsSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.git.CommitDraft.Ident;
import java.util.Optional;

/** Adapts Holdpoint's commits to a repository's {@code spec.commits}. Applying it twice changes nothing more. */
public record CommitStyle(Optional<String> operatorEmail, Optional<String> attestorEmail, Optional<String> prefix) {
    public static final CommitStyle DEFAULT = new CommitStyle(Optional.empty(), Optional.empty(), Optional.empty());

    /** The operator's default address. No mail reaches this domain (RFC 2606). */
    public static final String OPERATOR = "operator@holdpoint.invalid";

    /** The attestor's default address. */
    public static final String ATTESTOR = "attestor@holdpoint.invalid";

    public static CommitStyle of(RepositorySpec repository) {
        Optional<CommitsSpec> spec = Optional.ofNullable(repository.commits);
        return new CommitStyle(
                spec.map(it -> it.operatorEmail), spec.map(it -> it.attestorEmail), spec.map(it -> it.messagePrefix));
    }

    /** Whether the operator's commits have this address, or had it before it was configured. */
    public boolean isOperator(String email) {
        return email.equals(OPERATOR)
                || operatorEmail.filter(email::equalsIgnoreCase).isPresent();
    }

    /** A requester whose address is replaced becomes a co-author, because that address bars its owners from approving. */
    public CommitDraft applyTo(CommitDraft draft) {
        Ident author = styled(draft.author());
        String message = prefixed(draft.message());
        if (!author.equals(draft.author()) && draft.author().email().endsWith(Requester.DOMAIN)) {
            message = message.stripTrailing() + "\nCo-authored-by: " + author.name() + " <"
                    + draft.author().email() + ">\n";
        }
        return new CommitDraft(
                draft.parents(),
                draft.tree(),
                draft.writes(),
                author,
                styled(draft.committer()),
                draft.when(),
                message,
                draft.signer());
    }

    /** The message with the prefix, unless it starts with that already. */
    public String prefixed(String message) {
        return prefix.map(it -> it + " ").filter(it -> !message.startsWith(it)).orElse("") + message;
    }

    private Ident styled(Ident ident) {
        Optional<String> email = ident.email().equals(ATTESTOR)
                ? attestorEmail
                : operatorEmail.filter(
                        any -> ident.email().equals(OPERATOR) || ident.email().endsWith(Requester.DOMAIN));
        return new Ident(ident.name(), email.orElse(ident.email()));
    }
}
