package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads Holdpoint's locks with a person's AWS login. The attestor cannot tell that it has locked another account's table of the
 * same name, because a bare name means a table of the caller's account.
 */
public final class LockFindings {
    private static final String PAGE = " (docs/operate/state-backend.md#a-state-in-another-account)";

    private final Function<S3Backend, List<BackendLock>> read;

    /** Kept, so that many stacks do not each wait for a network that is down. */
    private Optional<Finding> outage = Optional.empty();

    /** @param read the locks that this login finds */
    public LockFindings(Function<S3Backend, List<BackendLock>> read) {
        this.read = read;
    }

    /** Empty unless the attestor reports that it keeps a lock for the stack. */
    public Optional<Finding> of(InfrastructureStack stack) {
        return locked(stack)
                .map(backend -> outage.orElseGet(() -> check(stack.getMetadata().getName(), backend)));
    }

    /** For {@code doctor}, which cannot know whether the user's login is that of the team's engines, and so only warns. */
    public List<Finding> advice(List<InfrastructureStack> stacks) {
        return stacks.stream()
                .flatMap(stack -> of(stack)
                        .map(it -> it.well()
                                ? it
                                : Finding.warning(
                                        it.what(),
                                        "if your engines sign in as you do, "
                                                + it.remedy().orElseThrow()))
                        .map(it -> it.about(stack.getMetadata().getName())
                                .of(stack.getMetadata().getName(), it.what()))
                        .stream())
                .toList();
    }

    /** The stacks whose settings do not say in which account their lock table is. */
    public static List<InfrastructureStack> inDoubt(List<InfrastructureStack> stacks) {
        return stacks.stream()
                .filter(stack -> locked(stack)
                        .filter(it -> it.role().isEmpty())
                        .flatMap(S3Backend::table)
                        .filter(table -> !table.startsWith("arn:"))
                        .isPresent())
                .toList();
    }

    private static Optional<S3Backend> locked(InfrastructureStack stack) {
        return CopyHealth.condition(stack, BackendStatus.CONDITION)
                .filter(it -> BackendStatus.Reason.CURRENT.word().equals(it.getReason()))
                .flatMap(any -> StateUse.of(stack.getSpec()))
                .flatMap(StateUse::writtenBack)
                .filter(backend -> !backend.lockKinds().isEmpty());
    }

    private Finding check(String stack, S3Backend backend) {
        Set<LockKind> seen;
        try {
            seen = read.apply(backend).stream()
                    .filter(it -> it.isOwn(stack))
                    .map(BackendLock::kind)
                    .collect(Collectors.toSet());
        } catch (Stalled | Unavailable | UserError e) {
            Finding unread = Finding.warning(
                    "your login cannot read Holdpoint's lock: "
                            + Sentences.visible(e.getMessage().replace(backend.path(), backend.bucket() + "/...")),
                    "repeat this with the login of your engines, to confirm that the lock stops them");
            outage = Optional.of(unread).filter(any -> e instanceof Unavailable);
            return unread;
        }
        if (seen.containsAll(backend.lockKinds())) {
            return Finding.well("your login sees Holdpoint's lock");
        }
        return backend.table().isPresent() && !seen.contains(LockKind.TABLE)
                ? Finding.ill(
                        "your login does not see Holdpoint's lock in the DynamoDB table "
                                + Sentences.visible(backend.table().get()),
                        "the attestor has locked a table of another AWS account. Sign spec.backend.role with a role in the account of your table"
                                + PAGE)
                : Finding.ill(
                        "your login does not see Holdpoint's lock file",
                        "check that spec.backend has the endpoint of your engines, and that nobody has just removed the lock");
    }
}
