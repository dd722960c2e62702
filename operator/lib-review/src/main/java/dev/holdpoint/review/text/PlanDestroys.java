package dev.holdpoint.review.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.approval.Parsed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the destroys and replacements from a {@link PlanSummary}, whose addresses are redacted already. */
public final class PlanDestroys {

    private static final JsonFactory JSON = new JsonFactory();
    private static final Map<String, String> VERBS = Map.of("delete", "destroy ", "replace", "replace ");

    private PlanDestroys() {}

    /** Such as "replace aws_instance.web". */
    public static Parsed<List<String>> in(byte[] planJson) {
        List<String> destroys = new ArrayList<>();
        String address = "";
        try (JsonParser json = JSON.createParser(planJson)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token != JsonToken.VALUE_STRING || !isChange(json.getParsingContext())) {
                    continue;
                }
                if (json.currentName().equals("address")) {
                    address = json.getText();
                } else if (json.currentName().equals("effect") && VERBS.containsKey(json.getText())) {
                    destroys.add(VERBS.get(json.getText()) + address);
                }
            }
            return new Parsed.Ok<>(List.copyOf(destroys));
        } catch (IOException e) {
            return new Parsed.Bad<>("plan.json is not valid JSON");
        }
    }

    private static boolean isChange(JsonStreamContext place) {
        return place.inObject()
                && place.getNestingDepth() == 3
                && "changes".equals(place.getParent().getParent().getCurrentName());
    }
}
