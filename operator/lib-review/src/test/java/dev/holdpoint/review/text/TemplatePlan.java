package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.redaction.Redactor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds and judges a plan that updates one CloudFormation stack, in production and with {@code maintenance}. */
final class TemplatePlan {
    static final String STACK = "aws_cloudformation_stack.shop";
    static final String TABLE = STACK + ".aws_dynamodb_table.Orders";
    static final String SHOP = """
    Parameters:
      WithTable: {Type: String}
    Conditions:
      Wanted: !Equals [!Ref WithTable, "yes"]
    Resources:
      Orders:
        Type: AWS::DynamoDB::Table
        Condition: Wanted
        Metadata: {"aws:cdk:path": Shop/Orders/Resource}
        DeletionPolicy: Delete
        UpdateReplacePolicy: Delete
        Properties:
          TableName: orders-eu-west-1
          DeletionProtectionEnabled: true
          KeySchema: [{AttributeName: id, KeyType: HASH}]
          AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      Fn:
        Type: AWS::Lambda::Function
        Properties:
          MemorySize: 128
          Role: old-role
          Environment: {Variables: {TABLE: !Ref Orders}}
    """;

    private static final Catalog CATALOG = CatalogFiles.load();

    final ObjectNode plan = JsonNodeFactory.instance
            .objectNode()
            .put("format_version", "1.2")
            .put("terraform_version", "1.11.4")
            .put("errored", false)
            .put("applyable", true)
            .put("complete", true);
    final ObjectNode stack = add(STACK, "update");
    final ObjectNode before = stack.withObject("/change/before");
    final ObjectNode after = stack.withObject("/change/after");
    Guard guard = new Guard("data", List.of(STACK), List.of(), Set.of());
    boolean maintenance = true;

    TemplatePlan(String deployed, String proposed) {
        before.put("id", "arn:aws:cloudformation:eu-west-1:123456789012:stack/Shop/1")
                .put("name", "Shop")
                .put("template_body", deployed);
        before.putArray("capabilities").add("CAPABILITY_IAM");
        before.putObject("parameters").put("WithTable", "yes");
        after.setAll(before.deepCopy().put("template_body", proposed));
    }

    static TemplatePlan edit(String template, String old, String now) {
        assertThat(template).contains(old);
        return new TemplatePlan(template, template.replace(old, now));
    }

    ObjectNode add(String address, String... actions) {
        ObjectNode resource = plan.withArray("/resource_changes")
                .addObject()
                .put("address", address)
                .put("mode", "managed")
                .put("type", Address.type(address));
        plan.withArray("/prior_state/values/root_module/resources").add(resource.deepCopy());
        List.of(actions).forEach(resource.withArray("/change/actions")::add);
        return resource;
    }

    CheckInput input() {
        PlanReading.Sound read =
                (PlanReading.Sound) PlanJson.read(plan.toString().getBytes(StandardCharsets.UTF_8));
        return CheckInput.of(
                read.plan(),
                new EffectivePolicy(
                                true,
                                List.of(guard),
                                EffectivePolicy.MassDestroy.DEFAULT,
                                EffectivePolicy.Permits.NONE,
                                CATALOG)
                        .withMaintenance(maintenance));
    }

    /** Such as {@code update Fn, replace Orders}. */
    String effects() {
        return input().classified().stream()
                .filter(one -> one.member().isPresent())
                .map(one -> one.action().effect().word() + " "
                        + Address.steps(one.action().address()).getLast())
                .collect(Collectors.joining(", "));
    }

    /** The refusing rules, or else the tier. */
    String outcome() {
        return outcome(input());
    }

    static String outcome(CheckInput input) {
        Verdict verdict = Checks.judge(input);
        return verdict instanceof Verdict.Refused
                ? verdict.findings().stream()
                        .filter(it -> it.severity() == Severity.REFUSE)
                        .map(Finding::rule)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" "))
                : verdict.tier().name();
    }

    ReviewModel model() {
        CheckInput input = input();
        return model(input, Checks.judge(input));
    }

    static ReviewModel model(CheckInput input, Verdict raw) {
        Redactor redactor = Redactor.of(input);
        Verdict verdict = redactor.verdict(raw);
        return new ReviewModel(
                input,
                verdict,
                Quorums.of(verdict.tier(), List.of()),
                Optional.empty(),
                redactor,
                Optional.empty(),
                "",
                List.of());
    }

    String review() {
        return Review.of(model());
    }
}
