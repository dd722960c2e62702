package dev.holdpoint.cli.cdk;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.cdk.CloudAssembly.CdkStack;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the features of a CDK app that an export would deploy differently from {@code cdk deploy}, or that no review could read. */
final class UnsupportedFeatures {
    private static final String SPLIT = " Export them to separate folders with --stack.";
    private static final int MAX_TEMPLATE_BYTES = 1 << 20;

    private UnsupportedFeatures() {}

    static List<String> ofApp(List<CdkStack> stacks, List<String> missingContext) {
        List<String> found = new ArrayList<>();
        missingContext.forEach(key -> found.add("The context lookup " + key
                + " has no value. Run `cdk synth` once with read access to AWS, and commit cdk.context.json."));
        Map<String, String> accounts = new TreeMap<>();
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (CdkStack stack : stacks) {
            stack.account().ifPresent(account -> accounts.putIfAbsent(account, stack.path()));
            String other = names.putIfAbsent(stack.name(), stack.path());
            if (other != null) {
                found.add(other + " and " + stack.path() + " have the same stack name." + SPLIT);
            }
        }
        if (accounts.size() > 1) {
            found.add(String.join(" and ", accounts.values()) + " are in different accounts." + SPLIT);
        }
        return found;
    }

    static List<String> ofStack(CdkStack stack, boolean imported, boolean uploaded) {
        List<String> found = new ArrayList<>();
        stack.errors()
                .forEach(error -> found.add(error + " (an error of the app; correct it and run `cdk synth` again)"));
        JsonNode template = stack.template();
        template.path("Resources")
                .forEachEntry((id, resource) -> ofResource(resource)
                        .ifPresent(cause -> found.add(
                                resource.at("/Metadata/aws:cdk:path").asText(stack.path() + "/" + id) + ": " + cause)));
        // The provider neither reads nor keeps the deployed value of a parameter that the configuration does not set.
        template.path("Parameters").forEachEntry((name, parameter) -> {
            if (!parameter.path("Type").asText().startsWith("AWS::SSM::Parameter::Value<")
                    || !parameter.has("Default")
                    || stack.properties().path("parameters").has(name)) {
                found.add(
                        stack.path() + "/" + name
                                + ": parameters are not supported, because an update would reset their deployed values. Set the value in the app, or read it from SSM.");
            }
        });
        JsonNode macro = template.has("Transform") ? template.get("Transform") : template.findPath("Fn::Transform");
        if (!macro.isMissingNode()) {
            List<String> constructs = template.path("Resources").properties().stream()
                    .filter(it -> needsMacro(it.getValue()))
                    .map(it -> it.getValue().at("/Metadata/aws:cdk:path").asText(stack.path() + "/" + it.getKey()))
                    .toList();
            found.add(stack.path() + ": the macro " + macro
                    + " is not supported, because a review cannot see its result. "
                    + (constructs.isEmpty()
                            ? "Remove it"
                            : "It comes from " + String.join(", ", constructs) + ". Move that to another stack")
                    + ", or leave the stack out with --stack.");
        }
        if (template.path("Resources").isEmpty()) {
            found.add(stack.path()
                    + ": CloudFormation rejects a stack without resources. Remove it, or leave it out with --stack.");
        }
        if (!imported && stack.properties().path("terminationProtection").asBoolean()) {
            found.add(
                    stack.path()
                            + ": the AWS provider cannot turn on terminationProtection. Remove it, and protect the stack with a guard.");
        }
        if (uploaded && RootModuleText.assetBucket(stack).isEmpty()) {
            found.add(
                    stack.path()
                            + ": a template over 51,200 bytes needs the bucket of `cdk bootstrap`. Use the DefaultStackSynthesizer.");
        }
        if (stack.text().getBytes(StandardCharsets.UTF_8).length >= MAX_TEMPLATE_BYTES) {
            found.add(
                    stack.path()
                            + ": the template exceeds CloudFormation's limit of 1 MB. Set suppressTemplateIndentation, or split the stack.");
        }
        return found;
    }

    private static boolean needsMacro(JsonNode resource) {
        return resource.path("Type").asText().startsWith("AWS::Serverless::")
                || resource.path("Properties").has("HostedRotationLambda")
                || resource.findValue("Fn::Transform") != null;
    }

    private static Optional<String> ofResource(JsonNode resource) {
        return switch (resource.path("Type").asText()) {
            case "AWS::CloudFormation::Stack" ->
                Optional.of(
                        "nested stacks are not supported, because a review cannot read their templates. Use a Stack instead.");
            case "AWS::CloudFormation::StackSet" ->
                Optional.of(
                        "stack sets are not supported, because a review cannot see their instances. Leave the stack out with --stack.");
            case "AWS::CodePipeline::Pipeline" ->
                resource.findValuesAsText("Provider").contains("CloudFormation")
                        ? Optional.of(
                                "a pipeline that deploys stacks, as CDK Pipelines does, would bypass the review. Export only its stages with --stack.")
                        : Optional.empty();
            default -> Optional.empty();
        };
    }
}
