package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.core.change.Requested;
import java.util.List;

/** Where a change's edits come from. The CRD admits at most one field of {@code spec.source}. */
public sealed interface ChangeOrigin {
    /** Inline edits. */
    record Files(List<FileEditSpec> files) implements ChangeOrigin {}

    /** A branch or commit that the requester pushed. */
    record Branch(GitSource git) implements ChangeOrigin {}

    /** An ordinary pull request, or that of a split change. */
    record PullRequest(PullRequestSource pull) implements ChangeOrigin {}

    /** Commits on the base branch that were never applied. */
    record Unapplied() implements ChangeOrigin {}

    /** The base branch without edits: for an import, a restore, a reapply or replacements. */
    record Base() implements ChangeOrigin {}

    static ChangeOrigin of(InfrastructureChange change) {
        return ofSource(change.getSpec().source);
    }

    static ChangeOrigin ofSource(ChangeSource source) {
        if (source.pullRequest != null) {
            return new PullRequest(source.pullRequest);
        }
        if (source.unapplied != null) {
            return new Unapplied();
        }
        if (source.git != null) {
            return new Branch(source.git);
        }
        return source.files != null ? new Files(source.files) : new Base();
    }

    default Requested requested() {
        return switch (this) {
            case Files files -> Requested.PROPOSAL;
            case Base base -> Requested.PROPOSAL;
            case Branch(var git) -> git.commit == null ? Requested.BRANCH : Requested.PROPOSAL;
            case PullRequest(var pull) -> pull.parent == null ? Requested.PULL_REQUEST : Requested.PROPOSAL;
            case Unapplied unapplied -> Requested.BASE_BRANCH;
        };
    }
}
