package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.api.LiftStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The lifts that a refused plan lacks, for signers who have only Git. It is beside the review if the settings are in the repository.
 *
 * @param planAgain how the change is planned again after the lift
 */
public record LiftsFile(String stack, String planAgain, List<LiftStatus> lifts) {
    public static final String NAME = "lifts.json";

    public byte[] json() {
        return JsonMapper.builder()
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .build()
                .valueToTree(this)
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }
}
