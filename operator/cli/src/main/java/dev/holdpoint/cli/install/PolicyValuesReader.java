package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.PodValues;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import java.util.List;
import java.util.stream.Stream;

/** Reads the chart values that the admission policies name. Each method throws {@link IllegalArgumentException} for a wrong one. */
record PolicyValuesReader(JsonNode tree) {
    /** Not a chart value: {@code policies} also takes all images in this one list. */
    static final String IMAGES = "images";

    PolicyValues values() {
        return new PolicyValues(
                        names("installers"),
                        names("agents"),
                        Stream.of("image", "formerImages", IMAGES)
                                .flatMap(key -> names(key).stream())
                                .toList(),
                        text("rosterPin", ""),
                        names("joiners"),
                        names("mutators"),
                        text("keys", "secrets"),
                        text("statesKey", ""),
                        new ControlPlaneUsers(names("controllerManagers"), names("schedulers")),
                        Hardening.parse(text("hardening", "Enforce")),
                        PodValues.of(tree))
                .filled();
    }

    Profile profile() {
        return switch (text("profile", "api")) {
            case "api" -> Profile.API;
            case "static" -> Profile.STATIC;
            default -> throw new IllegalArgumentException("profile: expected api or static");
        };
    }

    /** A single name counts as a list of one, as it does for the chart. */
    private List<String> names(String key) {
        JsonNode value = tree.path(key);
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(one -> text(key, one))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private String text(String key, String otherwise) {
        String text = text(key, tree.path(key));
        return text.isEmpty() ? otherwise : text;
    }

    private static String text(String key, JsonNode value) {
        if (value.isContainerNode()) {
            throw new IllegalArgumentException(
                    key + ": expected a text, found a " + (value.isArray() ? "list" : "mapping"));
        }
        return value.asText("");
    }
}
