package dev.holdpoint.ports.change;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.core.change.Requested;
import java.util.List;
import java.util.Optional;

/**
 * Where a change's edits come from. The CRD admits at most one field of {@code spec.source}, and only this type and {@link
 * ChangeOperation} parse it.
 */
public sealed interface ChangeOrigin {
    /** Inline edits, made on {@code baseCommit} if the requester named one. */
    record Files(List<FileEditSpec> files, Optional<String> baseCommit) implements ChangeOrigin {}

    /** A branch or commit that the requester pushed. */
    record Branch(GitSource git) implements ChangeOrigin {}

    /**
     * One commit of an ordinary pull request, or of a split change's. {@link PullRequestSource} describes the parts.
     *
     * @param branch empty for a fork
     * @param group the stacks that are planned together, this one included; empty if it is planned alone
     * @param followUp 0 unless other stacks of the pull request were applied and merged without this one
     * @param parent the agent's change that this one was split from
     */
    record PullRequest(
            long number,
            String ref,
            String commit,
            int sequence,
            Optional<String> branch,
            List<Long> pushers,
            Optional<Long> allowedBy,
            List<String> paths,
            Optional<Long> command,
            List<String> group,
            int followUp,
            Optional<ParentChange> parent,
            boolean advice)
            implements ChangeOrigin {

        private static PullRequest of(PullRequestSource pull) {
            return new PullRequest(
                    pull.number,
                    pull.ref,
                    pull.commit,
                    pull.sequence,
                    Optional.ofNullable(pull.branch),
                    requireNonNullElse(pull.pushers, List.of()),
                    Optional.ofNullable(pull.allowedBy),
                    requireNonNullElse(pull.paths, List.of()),
                    Optional.ofNullable(pull.command),
                    requireNonNullElse(pull.stacks, List.of()),
                    requireNonNullElse(pull.followUp, 0),
                    Optional.ofNullable(pull.parent),
                    pull.advice != null);
        }

        public boolean isGrouped() {
            return !group.isEmpty();
        }
    }

    /** Commits on the base branch that were never applied: after {@code applied}, if that is known, up to {@code commit}. */
    record Unapplied(String commit, Optional<String> applied) implements ChangeOrigin {}

    /** The base branch without edits: for an import, a restore, a reapply or replacements. */
    record Base(boolean reapply) implements ChangeOrigin {}

    static ChangeOrigin of(InfrastructureChange change) {
        return of(change.getSpec());
    }

    static ChangeOrigin of(ChangeSpec spec) {
        ChangeSource source = requireNonNullElseGet(spec.source, ChangeSource::new);
        if (source.pullRequest != null) {
            return PullRequest.of(source.pullRequest);
        }
        if (source.unapplied != null) {
            return new Unapplied(source.unapplied.commit, Optional.ofNullable(source.unapplied.applied));
        }
        if (source.git != null) {
            return new Branch(source.git);
        }
        return source.files != null
                ? new Files(source.files, Optional.ofNullable(source.baseCommit))
                : new Base(Boolean.TRUE.equals(source.reapply));
    }

    /** The pull request that the change came from. A pull request that Holdpoint opened for it is only in its status. */
    static Optional<PullRequest> pullRequest(InfrastructureChange change) {
        return of(change) instanceof PullRequest pull ? Optional.of(pull) : Optional.empty();
    }

    /** The inline edits; empty for every other origin. */
    default List<FileEditSpec> files() {
        return List.of();
    }

    /** The commit that the requester named as the base of inline edits. */
    default Optional<String> baseCommit() {
        return Optional.empty();
    }

    /** Whether the change applies the base branch again, to correct drift. */
    default boolean reapply() {
        return false;
    }

    default Requested requested() {
        return switch (this) {
            case Files files -> Requested.PROPOSAL;
            case Base base -> Requested.PROPOSAL;
            case Branch(var git) -> git.commit == null ? Requested.BRANCH : Requested.PROPOSAL;
            case PullRequest pull -> pull.parent().isEmpty() ? Requested.PULL_REQUEST : Requested.PROPOSAL;
            case Unapplied unapplied -> Requested.BASE_BRANCH;
        };
    }
}
