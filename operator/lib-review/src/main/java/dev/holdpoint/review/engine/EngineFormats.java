package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.derive.Formats;
import java.util.Map;
import java.util.Optional;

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
    public Map<String, Value> priorValues(byte[] planJson) {
        return PriorStateJson.valuesOf(planJson);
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
}
