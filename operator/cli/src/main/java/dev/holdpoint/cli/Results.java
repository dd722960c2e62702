package dev.holdpoint.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code -o text|json}, the same for every command that answers a question; the exit code says the same in both. */
public final class Results {
    /** How the answer is printed. */
    enum Format {
        text,
        json
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "-o", paramLabel = "text|json", description = "format of the result (default: ${DEFAULT-VALUE})")
    private Format format = Format.text;

    /** Whether a program reads the answer, and not a person. */
    public boolean areJson() {
        return format == Format.json;
    }

    /**
     * Prints an answer as one JSON object.
     *
     * @param answer a record whose first component is {@code format}, the name and version of its shape; what is null is
     *     left out
     */
    public void print(Record answer) {
        PrintWriter out = spec.commandLine().getOut();
        try {
            out.println(JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .defaultPropertyInclusion(
                            JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
                    .build()
                    .writeValueAsString(answer));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an answer has no JSON", e);
        }
        out.flush();
    }
}
