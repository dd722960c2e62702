package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value that the scan's evaluator knows is the value that {@code tofu console} prints, unless the engine fails on it. */
class ConstantsAgainstEngineTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String VARIABLES = """
            variable "texts" {
              type    = map(string)
              default = { a = 1, b = true }
            }
            variable "numbers" {
              type    = map(number)
              default = { a = "01" }
            }
            variable "mixed" {
              type    = list(any)
              default = [1, "a"]
            }
            variable "set" {
              type    = set(string)
              default = ["b", "a", "b", 10]
            }
            variable "object" {
              type    = object({ a = optional(string, 5), b = optional(list(number), ["2"]), c = optional(string) })
              default = { a = null, dropped = 1 }
            }
            """;

    private static final List<String> USUAL = """
            1 + 2 * 3 - 4 / 2 == 5 && !false || 7 % 4 < 1
            var.texts.a == "1" ? upper("a-${var.numbers.a}") : null
            try(var.object.dropped, var.object["a"], "none")
            coalesce(var.object.c, "", terraform.workspace)
            { for k, v in var.set : k => format("%s/%s", v, 1) if k != "a" }
            join(",", concat(keys(var.texts), split("/", "x/y")))
            lookup(merge(var.texts, { c = "d" }), "e", "f")
            contains(var.set, "a") && startswith(basename("a/bc"), "b")
            length(var.object.b) + var.object.b[0]
            """.lines().toList();

    private static final List<String> ATOMS = List.of(
            ("0|1|2|-1|1.50|true|false|null|[]|{}|'a'|'b'|''|'1'|'01'|'true'|' A '|'a/b/'|'../a'|'/'|'%s'|['b', 'a']|{ a = 1 }"
                            + "|var.texts|var.numbers|var.mixed|var.set|var.object|var.object.b|var.object.c|var.texts.none")
                    .split("\\|"));

    private static final List<String> FORMS = List.of(
            ("(@ ? @ : @);(true ? @ : @);(false ? @ : @);(@ == @);(@ != @ && @);(@ || @ == @);(@ - @ * @);(@ / @);(@ % @);(@ <= @);(-@);(!@)"
                            + ";'${@}';'x${@}';'x ${~@}';[@, @];{ a = @, (@) = @ };(@)[@];(@).a;(@)[*];[for k, v in @ : [k, v]];{ for v in @ : v => @ }"
                            + ";try(@, @);try(var.set[@], @);try(var.object.b[@], @);try(var.texts[@], @);lookup(@, @, @);lookup(var.numbers, @, @)"
                            + ";coalesce(@, @);merge(@, @);concat(@, @);contains(@, @);join(@, @);split(@, @);replace(@, @, @);format('%s', @)"
                            + ";tostring(@);toset(@);tolist(@);keys(@);length(@);lower(@);upper(@);trimspace(@);basename(@);dirname(@)"
                            + ";trimprefix(@, @);trimsuffix(@, @);startswith(@, @);endswith(@, @)")
                    .split(";"));

    private static final List<String> DOCUMENTS = List.of(
            "k",
            "k: v",
            "k:\n- v\n- m: ../w # c\n  p: 'q'\n",
            "{k: [v, \"w\"], m: p}",
            "k: |\n  m: v\np: >-\n w\nq: r\n  s\n");

    private static final List<String> DAMAGE = List.of(
            (" ;;\n;\n  ;\r\n;\r;\t;:;: ;- ;-;? ;?;#; #;,;[;];{;};';\";\\;\\x2e;\\/;|;|2;>;&a ;*a;!;!!str ;<<;---;...;%;@;=;~;.;..;/;_;+"
                            + ";0;1;0x;0o;0b;e;y;No;null;.inf;2001-01-02;T03:04:05Z;\u0085;\u00a0;\u2028;\ufeff")
                    .split(";", -1));

    private final long seed = Long.getLong("holdpoint.seed", 20261231L);
    private final Random random = new Random(seed);
    private final LoadedModules module = ConfigurationParser.modules(
            ((Tree.Reading.Sound) Tree.read(List.of(
                            new TreeEntry("main.tf", TreeEntry.REGULAR, VARIABLES.getBytes(StandardCharsets.UTF_8)))))
                    .tree(),
            new StackSpec());

    @TempDir
    Path folder;

    @Test
    void usual_expressions_are_known() throws IOException {
        assertThat(compared(USUAL)).isEqualTo(USUAL.size());
    }

    @Test
    void no_random_expression_gets_another_value() throws IOException {
        assertThat(compared(Stream.generate(() -> expression(3).replace('\'', '"'))
                        .limit(30_000)
                        .distinct()
                        .toList()))
                .isGreaterThan(2_000);
    }

    @Test
    void no_damaged_yaml_document_gets_another_string() throws IOException {
        List<String> read = Stream.generate(this::document)
                .limit(30_000)
                .distinct()
                .filter(it -> StaticScan.json().yaml(it).isPresent())
                .toList();
        JSON.writeValue(folder.resolve("documents.json").toFile(), read);
        JsonNode theirs =
                console("[for it in jsondecode(file(\"documents.json\")) : try(jsonencode(yamldecode(it)), \"\")]");
        List<String> different = new ArrayList<>();
        for (int i = 0; i < read.size(); i++) {
            String engine = theirs.get(i).asText();
            if (!engine.isEmpty()
                    && !covers(StaticScan.json().yaml(read.get(i)).orElseThrow(), JSON.readTree(engine))) {
                different.add(JSON.writeValueAsString(read.get(i)) + " is " + engine);
            }
        }
        assertThat(different).as("seed %d", seed).isEmpty();
        assertThat(theirs.valueStream().filter(it -> !it.asText().isEmpty()).count())
                .isGreaterThan(5_000);
    }

    private String document() {
        StringBuilder text = new StringBuilder(DOCUMENTS.get(random.nextInt(DOCUMENTS.size())));
        for (int edits = random.nextInt(4); edits >= 0; edits--) {
            int at = random.nextInt(text.length() + 1);
            text.replace(at, at + random.nextInt(2), DAMAGE.get(random.nextInt(DAMAGE.size())));
        }
        return text.toString();
    }

    /** An unknown key or value covers any. Of several entries with one key, the scan follows all. */
    private static boolean covers(Expr ours, JsonNode theirs) {
        return switch (ours) {
            case Expr.ListOf list ->
                theirs.isArray()
                        && theirs.size() == list.items().size()
                        && IntStream.range(0, theirs.size())
                                .allMatch(i -> covers(list.items().get(i), theirs.get(i)));
            case Expr.ObjectOf object ->
                theirs.isObject()
                        && theirs.propertyStream()
                                .allMatch(member -> object.entries().stream()
                                        .anyMatch(it ->
                                                it.key().literal().stream().allMatch(member.getKey()::equals)
                                                        && covers(it.value(), member.getValue())));
            case Expr other -> other.literal().stream().allMatch(it -> it.equals(theirs.textValue()));
        };
    }

    private String expression(int depth) {
        return Pattern.compile("@")
                .matcher(FORMS.get(random.nextInt(FORMS.size())))
                .replaceAll(hole -> Matcher.quoteReplacement(
                        depth > 1 && random.nextInt(3) == 0
                                ? expression(depth - 1)
                                : ATOMS.get(random.nextInt(ATOMS.size()))));
    }

    private UnitValue ours(String expression) {
        return module.constants()
                .apply("default")
                .getFirst()
                .of(ConfigurationParser.parse("x.tf", "x = " + expression)
                        .orElseThrow()
                        .attributes()
                        .getFirst()
                        .value());
    }

    /** Returns how many of the expressions both sides evaluated. */
    private int compared(List<String> expressions) throws IOException {
        List<String> known =
                expressions.stream().filter(it -> ours(it).isKnown()).toList();
        JsonNode theirs = console(known.stream()
                .map(it -> "try(jsonencode(" + it + "), \"\")")
                .collect(Collectors.joining(",\n", "[", "]")));
        List<String> different = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            String engine = theirs.get(i).asText();
            String scan = ours(known.get(i)).hcl();
            if (!engine.isEmpty() && !JSON.readTree(engine).equals(JSON.readTree(scan))) {
                different.add(known.get(i) + " is " + engine + ", not " + scan);
            }
        }
        assertThat(different).as("seed %d", seed).isEmpty();
        return (int) theirs.valueStream().filter(it -> !it.asText().isEmpty()).count();
    }

    private JsonNode console(String expression) throws IOException {
        Files.writeString(folder.resolve("main.tf"), VARIABLES + "locals {\n all = " + expression + "\n}\n");
        String printed = Command.of(
                        "sh",
                        "-c",
                        "echo 'base64encode(jsonencode(local.all))' | \"$0\" console -no-color",
                        PlayedPod.engine().toString())
                .in(folder)
                .with("TF_CLI_CONFIG_FILE", "/dev/null")
                .run();
        return JSON.readTree(Base64.getDecoder()
                .decode(JSON.readTree(printed.lines().toList().getLast()).asText()));
    }
}
