package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.StateValues;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.review.derive.Formats;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;

/** The formats of Terraform and OpenTofu, which are one in what we read of them. */
public final class EngineFormats implements Formats {
    /** How an opened plan file is read. */
    private interface Contents {
        PlanContents of(PlanFile plan, String root) throws InvalidPlanFile;
    }

    @Override
    public PlanReading plan(byte[] json) {
        return PlanJson.read(json);
    }

    @Override
    public StateReading state(byte[] json) {
        return StateJson.read(json);
    }

    @Override
    public PlanFileReading planFile(byte[] file, String root) {
        return read(PlanFile.open(file), root, PlanFileContents::of);
    }

    @Override
    public Optional<byte[]> startingState(byte[] file) {
        return PlanFile.open(file) instanceof PlanFile.Opening.Opened(var plan)
                        && !plan.prior().lineage().isEmpty()
                ? Optional.of(withIdentity(plan.previousState(), plan.prior()))
                : Optional.empty();
    }

    /** The engines write lineage and serial only into a plan's refreshed state. In both states, they precede all other data. */
    private static byte[] withIdentity(byte[] state, StateHead head) {
        String lineage = new String(JsonStringEncoder.getInstance().quoteAsString(head.lineage()));
        return new String(state, StandardCharsets.UTF_8)
                .replaceFirst("\"serial\": ?[0-9]+", "\"serial\":" + head.serial())
                .replaceFirst("\"lineage\": ?\"[^\"]*\"", Matcher.quoteReplacement("\"lineage\":\"" + lineage + "\""))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Optional<PlanEffects> effects(byte[] file) {
        try {
            return PlanFile.open(file) instanceof PlanFile.Opening.Opened(var plan)
                    ? Optional.of(PlanFileEffects.of(plan))
                    : Optional.empty();
        } catch (InvalidPlanFile e) {
            return Optional.empty();
        }
    }

    /** One that was made anywhere, with any backend; to judge it, never to apply it. */
    public static PlanFileReading foreignPlanFile(byte[] file, String root) {
        return read(PlanFile.openForeign(file), root, PlanFileContents::ofForeign);
    }

    private static PlanFileReading read(PlanFile.Opening opening, String root, Contents contents) {
        return switch (opening) {
            case PlanFile.Opening.Opened(var plan) -> {
                try {
                    yield new PlanFileReading.Opened(contents.of(plan, root));
                } catch (InvalidPlanFile e) {
                    yield new PlanFileReading.Refused("this is no plan file as an engine writes it: " + e.getMessage());
                }
            }
            case PlanFile.Opening.Refused(var why) -> new PlanFileReading.Refused(why);
        };
    }

    @Override
    public Optional<StateValues> stateValues(byte[] json) {
        return StateJson.values(json);
    }
}
