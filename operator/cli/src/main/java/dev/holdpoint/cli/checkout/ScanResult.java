package dev.holdpoint.cli.checkout;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanReport;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The answer of {@code scan}.
 *
 * @param altered the capabilities that a person must allow first
 */
public record ScanResult(ScanReport report, List<ScanFinding> altered) {
    public int exit() {
        if (!report.isClean()) {
            return Exit.REFUSED;
        }
        return altered.isEmpty() ? Exit.DONE : Exit.HUMANS;
    }

    /** The same with each file named another way. */
    ScanResult withFiles(UnaryOperator<String> name) {
        UnaryOperator<List<ScanFinding>> all = findings -> findings.stream()
                .map(f -> new ScanFinding(
                        f.rule(), name.apply(f.file()), f.line(), f.column(), f.saw(), f.remedy(), f.weight()))
                .toList();
        return new ScanResult(
                new ScanReport(
                        all.apply(report.refused()), all.apply(report.permitted()), all.apply(report.recorded())),
                all.apply(altered));
    }

    public String text() {
        List<String> lines = new ArrayList<>();
        report.refused().forEach(f -> lines.add("refused    " + f.text()));
        altered.forEach(f -> lines.add("to allow   " + f.text()));
        report.permitted().forEach(f -> lines.add("permitted  " + f.text()));
        report.recorded().forEach(f -> lines.add("recorded   " + f.text()));
        lines.add(
                switch (exit()) {
                    case Exit.DONE -> "may be planned";
                    case Exit.HUMANS ->
                        "a person must allow it before it is planned: " + altered.size() + " finding(s)";
                    default -> "refused: " + report.refused().size() + " finding(s)";
                });
        return String.join(System.lineSeparator(), lines);
    }

    public String json() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeStringField("format", "holdpoint.dev/scan/v1");
            json.writeStringField(
                    "verdict",
                    switch (exit()) {
                        case Exit.DONE -> "clean";
                        case Exit.HUMANS -> "needs-permission";
                        default -> "refused";
                    });
            write(json, "refused", report.refused());
            write(json, "permitted", report.permitted());
            write(json, "recorded", report.recorded());
            if (!altered.isEmpty()) {
                write(json, "needsPermission", altered);
            }
            json.writeEndObject();
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, String name, List<ScanFinding> findings) throws IOException {
        json.writeArrayFieldStart(name);
        for (ScanFinding finding : findings) {
            json.writeStartObject();
            json.writeStringField("rule", finding.rule());
            json.writeStringField("file", finding.file());
            json.writeNumberField("line", finding.line());
            json.writeNumberField("column", finding.column());
            json.writeStringField("saw", finding.saw());
            json.writeStringField("remedy", finding.remedy());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
