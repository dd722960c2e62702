package dev.holdpoint.reconcile.watch;

import dev.holdpoint.ports.Stalled;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Decides how often a role polls Git and the forges. An open change slows the polls only if a rate limit runs low. */
public final class PollPace {
    /** People often act again soon after a change has ended. */
    private static final Duration STAYS_BUSY = Duration.ofMinutes(5);

    /** A webhook that has been silent for this long may be broken. */
    private static final Duration WEBHOOK_TRUSTED = Duration.ofDays(1);

    private static final int MAX_SECONDS = 300;

    private final Duration interval;
    private final Duration idle;
    private final Duration withWebhooks;
    private final BooleanSupplier rateLimitLow;
    private final Clock clock;
    private volatile Instant busyUntil;
    private volatile Instant webhooksUntil = Instant.MIN;
    private Instant polled = Instant.MIN;

    /** @param environment has the chart's values {@code polling.*} */
    public PollPace(Map<String, String> environment, BooleanSupplier rateLimitLow, Clock clock) {
        this.interval = seconds(environment, "HOLDPOINT_POLL_SECONDS", "seconds", 2);
        this.idle = seconds(environment, "HOLDPOINT_POLL_IDLE_SECONDS", "idleSeconds", 15);
        this.withWebhooks = seconds(environment, "HOLDPOINT_POLL_WEBHOOK_SECONDS", "webhookSeconds", 30);
        this.rateLimitLow = rateLimitLow;
        this.clock = clock;
        this.busyUntil = clock.instant().plus(STAYS_BUSY);
    }

    private static Duration seconds(Map<String, String> environment, String variable, String value, int otherwise) {
        String text = environment.getOrDefault(variable, String.valueOf(otherwise));
        if (!text.matches("[1-9][0-9]{0,2}") || Integer.parseInt(text) > MAX_SECONDS) {
            throw new Stalled(variable + " is \"" + text + "\"; set the chart value polling." + value
                    + " to a whole number from 1 to " + MAX_SECONDS);
        }
        return Duration.ofSeconds(Integer.parseInt(text));
    }

    /** The shortest time between two polls that nothing has requested. */
    public Duration interval() {
        return interval;
    }

    /** Notes an authentic webhook delivery. */
    public void delivered() {
        webhooksUntil = clock.instant().plus(WEBHOOK_TRUSTED);
    }

    /** Asked once in each {@link #interval}, by one thread. A true answer counts as a poll. */
    public boolean isDue(boolean hasOpenChange) {
        Instant now = clock.instant();
        if (hasOpenChange) {
            busyUntil = now.plus(STAYS_BUSY);
        }
        Duration pause;
        if (now.isBefore(busyUntil)) {
            pause = rateLimitLow.getAsBoolean() ? idle : Duration.ZERO;
        } else {
            pause = now.isBefore(webhooksUntil) ? withWebhooks : idle;
        }
        if (now.isBefore(polled.plus(pause))) {
            return false;
        }
        polled = now;
        return true;
    }
}
