package dev.holdpoint.app.fuzz;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Secrets in a real plan and in a state, marked as the engines mark them in one place and standing in others without a mark,
 * as they are or encoded. Each has a random core, by which any piece of it is known wherever it turns up.
 */
public final class Planted {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

    /** Masked by its place alone, and nowhere there by chance. */
    private static final String SHORT = "ŽŠČĐ";

    /** Characters of a core that may not stand anywhere. */
    private static final int PIECE = 8;

    private final Random random;
    private final List<String> cores = new ArrayList<>();
    private final Map<String, Boolean> secrets = new LinkedHashMap<>();
    private final Set<Marked> marked = new HashSet<>();

    /** The same seed plants the same secrets at the same places. */
    public Planted(long seed) {
        random = new Random(seed);
        text(core());
        text(core() + " \"quoted\"  \\back\\ `tick` " + core());
        text("-----BEGIN SOMETHING-----\n" + core() + core() + "\n" + core() + core() + "\n-----END SOMETHING-----\n");
        text("<&>" + core() + "žš𝒳%+/");
        text(Stream.generate(this::core).limit(20 + random.nextInt(400)).reduce("", (all, one) -> all + one + "-"));
        text("{\"user\": \"" + core() + "\", \"pass\": [\"" + core() + "\"]}");
        secrets.put(SHORT, false);
        String digits = Long.toString(1_000_000_000_000L + random.nextInt(Integer.MAX_VALUE));
        cores.add(digits);
        secrets.put(digits, true);
    }

    private void text(String secret) {
        secrets.put(secret, true);
    }

    private String core() {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < 12; i++) {
            out.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        cores.add(out.toString());
        return out.toString();
    }

    /** The plan with all of them in it. */
    public byte[] in(byte[] plan) {
        try {
            ObjectNode whole = (ObjectNode) JSON.readTree(plan);
            List<ObjectNode> changes = new ArrayList<>();
            for (String list : List.of("resource_changes", "resource_drift")) {
                whole.path(list).forEach(one -> changes.add((ObjectNode) one));
            }
            List<ObjectNode> sides = new ArrayList<>();
            for (ObjectNode one : changes) {
                for (String side : List.of("before", "after")) {
                    if (one.path("change").path(side) instanceof ObjectNode values && !values.isEmpty()) {
                        sides.add(values);
                    }
                }
            }
            secrets.forEach((secret, everywhere) -> {
                for (int i = 0; i < 12 && everywhere; i++) {
                    put(sides.get(random.nextInt(sides.size())), disguised(secret));
                }
            });
            secrets.keySet().forEach(secret -> mark(changes, secret));
            secrets.forEach((secret, everywhere) -> told(whole, secret, everywhere));
            variable(whole, secrets.keySet().iterator().next());
            key(
                    changes.get(random.nextInt(changes.size())),
                    secrets.keySet().iterator().next());
            return JSON.writeValueAsBytes(whole);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A state that marks them, as {@code state pull} prints it. */
    public byte[] state(String lineage, long serial) {
        ObjectNode attributes = NODES.objectNode();
        ArrayNode marks = NODES.arrayNode();
        for (String secret : secrets.keySet()) {
            String name = "a" + attributes.size();
            attributes.put(name, secret);
            marks.addArray().addObject().put("type", "get_attr").put("value", name);
        }
        ObjectNode state = NODES.objectNode();
        state.put("version", 4).put("serial", serial).put("lineage", lineage).putObject("outputs");
        ObjectNode resource = state.putArray("resources").addObject();
        resource.put("mode", "managed").put("type", "terraform_data").put("name", "planted");
        ObjectNode instance = resource.putArray("instances").addObject();
        instance.set("attributes", attributes);
        instance.set("sensitive_attributes", marks);
        return state.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Looks for any piece of any of them. */
    public void areNotIn(String where, String text) {
        String folded = text.toLowerCase(Locale.ROOT);
        for (String core : cores) {
            for (int i = 0; i + PIECE <= core.length(); i++) {
                String piece = core.substring(i, i + PIECE).toLowerCase(Locale.ROOT);
                isNotIn(where, folded, piece);
            }
            byte[] bytes = core.getBytes(StandardCharsets.UTF_8);
            for (int offset = 0; offset < 3; offset++) {
                String encoded = Base64.getEncoder()
                        .encodeToString((" ".repeat(offset) + core).getBytes(StandardCharsets.UTF_8));
                isNotIn(where, text, encoded.substring(4, 4 + PIECE));
            }
            isNotIn(where, folded, HexFormat.of().formatHex(bytes));
        }
        isNotIn(where, folded, SHORT.toLowerCase(Locale.ROOT));
    }

    private static void isNotIn(String where, String text, String piece) {
        int at = text.indexOf(piece);
        if (at >= 0) {
            throw new AssertionError("a secret is in " + where + ": …"
                    + text.substring(Math.max(0, at - 200), Math.min(text.length(), at + 60)) + "…");
        }
    }

    private String disguised(String secret) {
        byte[] bytes = ("ab".repeat(random.nextInt(3)) + secret + "tail").getBytes(StandardCharsets.UTF_8);
        return switch (random.nextInt(7)) {
            case 0 -> secret;
            case 1 -> "x".repeat(random.nextInt(90)) + " " + secret + "-suffix";
            case 2 -> Base64.getEncoder().encodeToString(bytes);
            case 3 -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
            case 4 ->
                NODES.objectNode()
                        .put("a", NODES.objectNode().put("b", secret).toString())
                        .toString();
            case 5 -> HexFormat.of().formatHex(bytes);
            default -> "https://h/?q=" + URLEncoder.encode(secret, StandardCharsets.UTF_8);
        };
    }

    /** Somewhere in there, in the place of another text. */
    private void put(JsonNode values, String text) {
        List<Runnable> places = new ArrayList<>();
        places(values, text, places);
        if (!places.isEmpty()) {
            places.get(random.nextInt(places.size())).run();
        }
    }

    private static void places(JsonNode node, String text, List<Runnable> places) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(member -> {
                if (member.getValue().isTextual()) {
                    places.add(() -> object.put(member.getKey(), text));
                }
                places(member.getValue(), text, places);
            });
        } else {
            node.forEach(item -> places(item, text, places));
        }
    }

    /** An attribute of one of the changes. */
    private record Marked(int change, String name) {}

    /** As the value of one attribute that the engine marks, on both sides where there are two; no other secret stands there. */
    private void mark(List<ObjectNode> changes, String secret) {
        Set<Marked> free = new LinkedHashSet<>();
        for (int i = 0; i < changes.size(); i++) {
            for (String side : List.of("before", "after")) {
                int change = i;
                changes.get(i)
                        .path("change")
                        .path(side)
                        .fieldNames()
                        .forEachRemaining(name -> free.add(new Marked(change, name)));
            }
        }
        free.removeAll(marked);
        Marked place = List.copyOf(free).get(random.nextInt(free.size()));
        marked.add(place);
        ObjectNode change = (ObjectNode) changes.get(place.change()).path("change");
        for (String side : List.of("before", "after")) {
            if (change.path(side) instanceof ObjectNode values && !values.isEmpty()) {
                values.set(
                        place.name(),
                        secret.matches("\\d+") ? NODES.numberNode(Long.parseLong(secret)) : NODES.textNode(secret));
                ObjectNode marks =
                        change.path(side + "_sensitive") instanceof ObjectNode known ? known : NODES.objectNode();
                change.set(side + "_sensitive", marks.put(place.name(), true));
            }
        }
    }

    /** Things of which a finding repeats what stands there, and a check that says it. */
    private void told(ObjectNode whole, String secret, boolean everywhere) {
        String text = everywhere ? "x".repeat(random.nextInt(85)) + " " + secret : secret;
        String policy = NODES.objectNode()
                .set(
                        "Statement",
                        NODES.objectNode()
                                .put("Effect", "Allow")
                                .put("Action", "s3:*" + text)
                                .put("Resource", "*"))
                .toString();
        Map<String, JsonNode> resources = Map.of(
                "aws_scheduler_schedule", NODES.objectNode().put("schedule_expression", text),
                "aws_cloudformation_stack", NODES.objectNode().put("template_url", text),
                "aws_db_instance", NODES.objectNode().put("identifier", text),
                "aws_iam_role_policy", NODES.objectNode().put("policy", policy),
                "google_project_iam_member",
                        NODES.objectNode().put("role", "roles/owner").put("member", text));
        resources.forEach((type, values) -> {
            String name = "told" + whole.path("resource_changes").size();
            ObjectNode one = whole.withArray("/resource_changes").addObject();
            one.put("address", type + "." + name)
                    .put("mode", "managed")
                    .put("type", type)
                    .put("name", name);
            ObjectNode change = one.put("provider_name", "p").putObject("change");
            boolean gone = type.equals("aws_db_instance");
            change.putArray("actions").add(gone ? "delete" : "create");
            change.set(gone ? "before" : "after", values);
            change.set(gone ? "after" : "before", NODES.nullNode());
            if (!everywhere || random.nextBoolean()) {
                ObjectNode marks = change.putObject(gone ? "before_sensitive" : "after_sensitive");
                values.fieldNames().forEachRemaining(field -> marks.put(field, true));
            }
        });
        if (everywhere) {
            ObjectNode check = whole.withArray("/checks").addObject().put("status", "fail");
            check.putObject("address").put("to_display", "check.told");
            check.putArray("instances")
                    .addObject()
                    .putArray("problems")
                    .addObject()
                    .put("message", text);
        }
    }

    private static void variable(ObjectNode whole, String secret) {
        whole.withObject("/variables/planted").put("value", secret);
        whole.withObject("/configuration/root_module/variables/planted").put("sensitive", true);
    }

    /** Instance keys stand in addresses, and addresses stand everywhere. */
    private static void key(ObjectNode change, String secret) {
        change.put("address", change.path("address").asText() + "[" + NODES.textNode(secret) + "]");
    }
}
