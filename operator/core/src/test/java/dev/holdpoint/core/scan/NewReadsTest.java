package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewReadsTest {
    private static final String START = "locals { x = \"one\" }\nresource \"aws_sqs_queue\" \"q\" { delay = 1 }\n";

    private static List<String> reads(String before, String after) {
        return NewReads.between(
                Optional.of(tree(before)),
                tree(after),
                new Loading(
                        "prod",
                        true,
                        Scans.NO_JSON,
                        SharedModules.none("prod"),
                        VariableSources.NONE,
                        new CapabilitySettings(true, true, List.of())));
    }

    private static Tree tree(String root) {
        return Scans.tree(
                "prod/main.tf",
                root + "\n",
                "prod/t.tpl",
                "${nonsensitive(v)}",
                "prod/m/main.tf",
                "variable \"v\" {}\ndata \"aws_s3_object\" \"o\" { key = var.v }\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data \"aws_s3_object\" \"o\" { key = local.x }",
                "ephemeral \"aws_ssm_parameter\" \"p\" { arn = local.x }",
                "check \"c\" {\n data \"aws_s3_object\" \"o\" { key = local.x }\n}",
                "module \"m\" {\n source = \"./m\"\n v = local.x\n}",
                "import {\n to = aws_sqs_queue.q\n id = local.x\n}",
                "provider \"aws\" { region = local.x }",
                "locals { y = file(\"/etc/${local.x}\") }",
                "locals { y = upper(nonsensitive(local.x)) }",
                "locals { y = \"a${core::nonsensitive(local.x)}\" }",
                "locals { y = templatefile(\"t.tpl\", { v = local.x }) }",
                "resource \"a_b\" \"c\" {\n for_each = [local.x]\n tag { value = nonsensitive(each.value) }\n}"
            })
    void a_read_counts_when_it_is_added_or_gets_another_input(String read) {
        String with = START + read;

        assertThat(reads(START, with)).singleElement().asString().endsWith("is new.");
        assertThat(reads(with, with.replace("one", "two")))
                .singleElement()
                .asString()
                .contains("changes");
        assertThat(reads(with, with.replace("delay = 1", "delay = 2"))).isEmpty();
    }

    @Test
    void harmless_data_sources_do_not_count() {
        assertThat(reads(START, START + "data \"aws_iam_policy_document\" \"p\" {}\ndata \"aws_region\" \"r\" {}"))
                .isEmpty();
    }

    @Test
    void an_unreadable_baseline_counts() {
        assertThat(reads("locals {", START)).singleElement().asString().contains("cannot tell");
    }
}
