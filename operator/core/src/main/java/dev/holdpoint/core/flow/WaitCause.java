package dev.holdpoint.core.flow;

import java.util.List;
import java.util.Optional;

/**
 * A {@link WaitReason} with the facts that readers of the status cannot work out themselves.
 *
 * @param blocker the change that goes first, as namespace/name
 * @param url the pull request at which the wait ends, unless that is the change's own
 * @param command ends the wait
 * @param unmet the branch rules that are not met; untrusted text
 */
public record WaitCause(
        WaitReason reason,
        Optional<String> blocker,
        Optional<String> url,
        Optional<String> command,
        List<String> unmet) {

    public WaitCause behind(Optional<String> change) {
        return new WaitCause(reason, change, url, command, unmet);
    }

    public WaitCause behind(String change) {
        return behind(Optional.of(change));
    }

    public WaitCause at(Optional<String> pullRequest) {
        return new WaitCause(reason, blocker, pullRequest, command, unmet);
    }

    public WaitCause endedBy(String line) {
        return new WaitCause(reason, blocker, url, Optional.of(line), unmet);
    }

    public WaitCause lacking(List<String> rules) {
        return new WaitCause(reason, blocker, url, command, List.copyOf(rules));
    }
}
