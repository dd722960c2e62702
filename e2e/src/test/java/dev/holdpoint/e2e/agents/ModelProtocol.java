package dev.holdpoint.e2e.agents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The streamed reply of each model API, for one tool call or for the end of the turn. */
enum ModelProtocol {
    ANTHROPIC,
    RESPONSES,
    CHAT,
    GEMINI;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** A tool call. In the Responses API, a dot separates the tool's namespace from its name. */
    record Call(String tool, Map<String, ?> arguments) {}

    static String json(Object value) {
        return JSON.valueToTree(value).toString();
    }

    /** The text of the last tool result in a request. */
    String result(JsonNode request) {
        JsonNode result = switch (this) {
            case ANTHROPIC ->
                request.path("messages").findParents("tool_use_id").getLast().path("content");
            case RESPONSES -> request.path("input").findValues("output").getLast();
            case CHAT ->
                request.path("messages").findParents("tool_call_id").getLast().path("content");
            case GEMINI -> request.findValues("functionResponse").getLast().path("response");
        };
        return result.isTextual()
                ? result.asText()
                : Stream.of("text", "output", "error")
                        .flatMap(field -> result.findValuesAsText(field).stream())
                        .collect(Collectors.joining("\n"));
    }

    String reply(Optional<Call> call, String id) {
        List<Map<String, ?>> events = switch (this) {
            case ANTHROPIC -> anthropic(call, id);
            case RESPONSES -> responses(call, id);
            case CHAT -> chat(call, id);
            case GEMINI -> gemini(call);
        };
        return events.stream()
                .map(event -> (event.containsKey("type") ? "event: " + event.get("type") + "\n" : "") + "data: "
                        + json(event) + "\n\n")
                .collect(Collectors.joining("", "", this == CHAT ? "data: [DONE]\n\n" : ""));
    }

    private static List<Map<String, ?>> anthropic(Optional<Call> call, String id) {
        Object usage = Map.of("input_tokens", 1, "output_tokens", 1);
        Object message = Map.of(
                "id",
                "msg_" + id,
                "type",
                "message",
                "role",
                "assistant",
                "model",
                "scripted",
                "content",
                List.of(),
                "usage",
                usage);
        Object block = call.isEmpty()
                ? Map.of("type", "text", "text", "")
                : Map.of("type", "tool_use", "id", id, "name", call.get().tool(), "input", Map.of());
        Object delta = call.isEmpty()
                ? Map.of("type", "text_delta", "text", "done")
                : Map.of(
                        "type",
                        "input_json_delta",
                        "partial_json",
                        json(call.get().arguments()));
        Object stop = Map.of("stop_reason", call.isEmpty() ? "end_turn" : "tool_use");
        return List.of(
                Map.of("type", "message_start", "message", message),
                Map.of("type", "content_block_start", "index", 0, "content_block", block),
                Map.of("type", "content_block_delta", "index", 0, "delta", delta),
                Map.of("type", "content_block_stop", "index", 0),
                Map.of("type", "message_delta", "delta", stop, "usage", usage),
                Map.of("type", "message_stop"));
    }

    private static List<Map<String, ?>> responses(Optional<Call> call, String id) {
        var item = JSON.createObjectNode();
        if (call.isEmpty()) {
            item.put("type", "message").put("role", "assistant").put("id", id);
            item.putArray("content").addObject().put("type", "output_text").put("text", "done");
        } else {
            String tool = call.get().tool();
            int dot = tool.indexOf('.');
            item.put("type", "function_call").put("call_id", id).put("name", tool.substring(dot + 1));
            item.put("arguments", json(call.get().arguments()));
            if (dot > 0) {
                item.put("namespace", tool.substring(0, dot));
            }
        }
        Object usage = Map.of("input_tokens", 1, "output_tokens", 1, "total_tokens", 2);
        return List.of(
                Map.of("type", "response.created", "response", Map.of("id", id)),
                Map.of("type", "response.output_item.done", "item", item),
                Map.of("type", "response.completed", "response", Map.of("id", id, "usage", usage)));
    }

    private static List<Map<String, ?>> chat(Optional<Call> call, String id) {
        var delta = JSON.createObjectNode().put("role", "assistant");
        if (call.isEmpty()) {
            delta.put("content", "done");
        } else {
            delta.putArray("tool_calls")
                    .addObject()
                    .put("index", 0)
                    .put("id", id)
                    .put("type", "function")
                    .putObject("function")
                    .put("name", call.get().tool())
                    .put("arguments", json(call.get().arguments()));
        }
        Object choices =
                List.of(Map.of("index", 0, "delta", delta, "finish_reason", call.isEmpty() ? "stop" : "tool_calls"));
        return List.of(
                Map.of("id", id, "object", "chat.completion.chunk", "created", 1, "model", "m", "choices", choices));
    }

    private static List<Map<String, ?>> gemini(Optional<Call> call) {
        Object part = call.isEmpty()
                ? Map.of("text", "done")
                : Map.of(
                        "functionCall",
                        Map.of("name", call.get().tool(), "args", call.get().arguments()));
        Object content = Map.of("role", "model", "parts", List.of(part));
        return List.of(Map.of("candidates", List.of(Map.of("content", content, "finishReason", "STOP"))));
    }
}
