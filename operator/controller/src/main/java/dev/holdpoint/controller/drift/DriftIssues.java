package dev.holdpoint.controller.drift;

import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.ForgeIssues;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.review.text.DriftText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes each stack's issue show its {@code status.drift}, and removes that status when the checks are turned off. It works from the
 * status alone, so it continues after a restart or an outage of the forge.
 */
final class DriftIssues {
    private static final Logger LOG = LoggerFactory.getLogger(DriftIssues.class);
    private static final Duration AFTER_OUTAGE = Duration.ofMinutes(1);
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(15);
    private static final int MAX_PROBLEM = 1000;

    private final Lister lister;
    private final Forges forges;
    private final DriftStatusWriter writer;
    private final Clock steady;
    private final Function<String, SettingsInForce> verified;
    private final Map<String, Instant> notBefore = new HashMap<>();

    /** @param verified reads a stack's settings from the API server; throws if they are not in force */
    DriftIssues(
            Lister lister,
            Forges forges,
            DriftStatusWriter writer,
            Clock steady,
            Function<String, SettingsInForce> verified) {
        this.lister = lister;
        this.forges = forges;
        this.writer = writer;
        this.steady = steady;
        this.verified = verified;
    }

    /** Updates one stack's issue, if any needs it. */
    void updateNext() {
        notBefore.values().removeIf(time -> !steady.instant().isBefore(time));
        lister.list(InfrastructureStack.class).stream()
                .filter(stack -> needsUpdate(stack)
                        && !notBefore.containsKey(stack.getMetadata().getName()))
                .findFirst()
                .ifPresent(this::update);
    }

    private static boolean needsUpdate(InfrastructureStack stack) {
        return DriftStatusWriter.of(stack)
                .filter(drift -> stack.getSpec().drift == null || Boolean.TRUE.equals(drift.issue.pending))
                .isPresent();
    }

    private void update(InfrastructureStack listed) {
        String name = listed.getMetadata().getName();
        try {
            SettingsInForce settings = verified.apply(name);
            if (needsUpdate(settings.stack())) {
                update(settings, settings.stack().getStatus().drift);
            }
        } catch (Unavailable | Stalled e) {
            LOG.warn("stack={} drift issue not written: {}", name, e.getMessage());
            // Edited settings are in force within seconds.
            notBefore.put(name, steady.instant().plus(e instanceof Stalled ? AFTER_REFUSAL : AFTER_OUTAGE));
            writer.issue(listed, issue -> issue.problem = Excerpt.marked(e.getMessage(), MAX_PROBLEM));
        }
    }

    private void update(SettingsInForce settings, DriftStatus status) {
        InfrastructureStack stack = settings.stack();
        DriftSpec spec = stack.getSpec().drift;
        boolean wanted = spec != null && !Boolean.FALSE.equals(spec.issue);
        Optional<ForgeIssues.Issue> written = settings.hasForge() && (wanted || Boolean.TRUE.equals(status.issue.open))
                ? write(
                        forges.of(settings.repository()).issues(),
                        new DriftText(stack.getMetadata().getName()),
                        status,
                        wanted)
                : Optional.empty();
        if (spec == null) {
            writer.remove(stack);
            return;
        }
        writer.issue(stack, issue -> {
            issue.number = written.map(ForgeIssues.Issue::number).orElse(null);
            issue.url = written.map(ForgeIssues.Issue::url).orElse(null);
            issue.open = written.map(ForgeIssues.Issue::open).orElse(null);
            issue.pending = null;
            issue.problem = null;
        });
    }

    private static Optional<ForgeIssues.Issue> write(
            ForgeIssues issues, DriftText text, DriftStatus status, boolean wanted) {
        Optional<ForgeIssues.Issue> known = find(issues, text, status);
        if (wanted && status.report.total > 0) {
            String body = text.drifted(status.report, status.result != DriftResult.Drifted);
            return Optional.of(known.map(issue -> issues.update(issue.number(), body, true))
                    .orElseGet(() -> issues.create(text.title(), body)));
        }
        String body = wanted ? text.clean(status.report) : text.turnedOff();
        return known.map(issue -> issues.update(issue.number(), body, false));
    }

    /** An issue whose creation was not answered, or whose number was lost, is found by its first line. */
    private static Optional<ForgeIssues.Issue> find(ForgeIssues issues, DriftText text, DriftStatus status) {
        return Optional.ofNullable(status.issue.number)
                .flatMap(issues::get)
                .filter(issue -> issue.body().startsWith(text.marker()))
                .or(() -> issues.listOpen().stream()
                        .filter(issue -> issue.body().startsWith(text.marker()))
                        .min(Comparator.comparingLong(ForgeIssues.Issue::number)));
    }
}
