package dev.holdpoint.cli.check;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.settings.TextEncoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a plan that a person or a pipeline supplied. If it is another kind of file, says which, and what to run instead. */
final class PlanInput {
    private static final int HEAD = 16 << 10;

    private static final String SHOW =
            "Run `terraform plan -out=tfplan`, then `terraform show -json tfplan > plan.json` (or the same with tofu).";

    private static final Pattern TERRAGRUNT = Pattern.compile(
            "(?i)terragrunt|time=\\S+ level=|\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S* +\\S*(?:INFO|WARN|STDOUT|STDERR|DEBUG)");

    private static final Pattern FOR_PEOPLE = Pattern.compile(
            "will perform the following actions|used the selected providers|Refreshing state\\.\\.\\.|No changes\\.");

    private static final Pattern TEMPLATE = Pattern.compile("(?m)^Resources:|\"Resources\" ?:");

    private PlanInput() {}

    /** @param name of the file, for messages */
    static Plan read(String name, InputStream raw) throws IOException {
        InputStream in = TextEncoding.asUtf8(raw);
        byte[] head = in.readNBytes(HEAD);
        return switch (PlanJson.read(new SequenceInputStream(new ByteArrayInputStream(head), in))) {
            case PlanReading.Sound(var plan) -> plan;
            case PlanReading.Unreadable(var where, var why) ->
                throw UserError.badInput("the plan " + name + " cannot be read"
                        + otherKind(new String(head, StandardCharsets.ISO_8859_1).strip(), why)
                                .map(kind -> ": " + kind)
                                .orElse(" (" + where + "): " + why));
        };
    }

    private static Optional<String> otherKind(String head, String why) {
        if (head.isEmpty()) {
            return Optional.of("the file is empty; the command that wrote it probably failed. " + SHOW);
        }
        if (head.startsWith("PK\3\4")) {
            return Optional.of(
                    "it is a binary plan file. Run `terraform show -json FILE > plan.json` on it (or tofu).");
        }
        if (head.contains("[command]") || head.contains("::debug::")) {
            return Optional.of("the wrapper of the setup-terraform or setup-opentofu action wrote log lines around the"
                    + " JSON. Set `terraform_wrapper: false` (or `tofu_wrapper: false`) in that step.");
        }
        if (TEMPLATE.matcher(head).find() && !head.contains("format_version")) {
            return Optional.of(
                    "it is a CloudFormation template. To compare two, give `review` the deployed one and the new one.");
        }
        return head.startsWith("{") ? otherJson(head, why) : otherText(head);
    }

    private static Optional<String> otherJson(String head, String why) {
        if (head.contains("\"@level\"") && head.contains("\"@message\"")) {
            return Optional.of("it is the log stream of `plan -json`, which has no attribute values. " + SHOW);
        }
        if (head.contains("\"encrypted_data\"")) {
            return Optional.of(
                    "it is an encrypted OpenTofu plan or state. Run `tofu show -json FILE > plan.json` on the plan.");
        }
        if (why.equals(PlanJson.STATE)
                || (head.contains("\"lineage\"") && head.contains("\"serial\"") && !head.contains("format_version"))) {
            return Optional.of(PlanJson.STATE + ". " + SHOW);
        }
        return why.startsWith("something follows")
                ? Optional.of(
                        "more text follows the plan's JSON, such as log lines or a second plan from `terragrunt run"
                                + " --all`. Write one plan to each file, and send logs to standard error.")
                : Optional.empty();
    }

    private static Optional<String> otherText(String head) {
        if (TERRAGRUNT.matcher(head).find()) {
            return Optional.of("it has Terragrunt's log lines in it. Run `terragrunt show -json tfplan > plan.json` for"
                    + " one unit, without `2>&1`.");
        }
        if (head.contains("\"format_version\"") && !head.startsWith("[{") && !head.startsWith("\"")) {
            return Optional.of(
                    "log lines come before the JSON. Write only the standard output of `show -json` to the file.");
        }
        return FOR_PEOPLE.matcher(head).find()
                ? Optional.of("it is a plan's text for people, not JSON. " + SHOW)
                : Optional.of("it is not a JSON object. " + SHOW);
    }
}
