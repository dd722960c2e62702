package dev.holdpoint.cli.cdk;

import static dev.holdpoint.review.scan.DataSourceText.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.cdk.CloudAssembly.CdkStack;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The configuration files of an export, laid out as {@code terraform fmt} does. */
final class RootModuleText {
    static final String HEADING = "# Written by `holdpoint cdk export`.";

    private static final String FIRST_LINE = HEADING + " Edit the CDK app, and export again.\n";
    private static final String SELECTED = "# --stack ";
    private static final Pattern OBJECT_URL = Pattern.compile("s3://([^/]+)/.+");

    private RootModuleText() {}

    static String provider(List<CdkStack> stacks, List<String> selection) {
        List<String> settings = new ArrayList<>();
        stacks.stream()
                .flatMap(stack -> stack.account().stream())
                .findFirst()
                .ifPresent(account -> settings.add("  allowed_account_ids = [" + quoted(account) + "]\n"));
        // A stack without a region takes it from the environment, as it does with cdk deploy.
        boolean regions = stacks.stream().allMatch(stack -> stack.region().isPresent());
        if (regions) {
            settings.add("  region = " + quoted(stacks.getFirst().region().orElseThrow()) + "\n");
        }
        return FIRST_LINE
                + selection.stream()
                        .map(it -> SELECTED + Sentences.visible(it) + "\n")
                        .collect(Collectors.joining()) + """

            terraform {
              required_providers {
                aws = {
                  source  = "hashicorp/aws"
                  version = "~> 6.0"
                }
              }
            }

            provider "aws" {
            """ + String.join("\n", settings)
                + "}\n\ndata \"aws_partition\" \"cdk\" {}\n"
                + (regions ? "" : "data \"aws_region\" \"cdk\" {}\n")
                + (stacks.stream().allMatch(stack -> stack.account().isPresent())
                        ? ""
                        : "data \"aws_caller_identity\" \"cdk\" {}\n");
    }

    static List<String> selection(String provider) {
        return provider.lines()
                .filter(line -> line.startsWith(SELECTED))
                .map(line -> line.substring(SELECTED.length()).strip())
                .toList();
    }

    static boolean imports(String configuration) {
        return configuration.contains("\nimport {");
    }

    static boolean uploads(String configuration) {
        return configuration.contains("\nresource \"aws_s3_object\"");
    }

    static boolean hasBothSources(String configuration) {
        return uploads(configuration) && configuration.contains("\n  template_body ");
    }

    static Optional<String> assetBucket(CdkStack stack) {
        return Optional.of(OBJECT_URL.matcher(
                        stack.properties().path("stackTemplateAssetObjectUrl").asText()))
                .filter(Matcher::matches)
                .map(url -> url.group(1));
    }

    static String stack(CdkStack stack, List<CdkStack> all, boolean imported, TemplateSource source) {
        return FIRST_LINE + (imported ? importBlock(stack) : "") + (source == TemplateSource.BODY ? "" : upload(stack))
                + "\nresource \"aws_cloudformation_stack\" " + quoted(stack.name()) + " {\n"
                + aligned(arguments(stack, all, source)) + """

              timeouts {
                create = "3h"
                update = "3h"
                delete = "3h"
              }

              # An imported stack keeps the capabilities that it was deployed with.
              lifecycle {
                ignore_changes = [capabilities]
              }
            }
            """;
    }

    private static Map<String, String> arguments(CdkStack stack, List<CdkStack> all, TemplateSource source) {
        JsonNode properties = stack.properties();
        Map<String, String> arguments = new LinkedHashMap<>();
        arguments.put("name", quoted(stack.name()));
        stack.region().ifPresent(region -> arguments.put("region", quoted(region)));
        if (source != TemplateSource.BODY) {
            arguments.put(
                    "template_url",
                    "\"https://s3.%1$s.${data.aws_partition.cdk.dns_suffix}/${aws_s3_object.%2$s.bucket}/${aws_s3_object.%2$s.key}\""
                            .formatted(region(stack), stack.name()));
        }
        if (source != TemplateSource.URL) {
            arguments.put("template_body", template(stack));
        }
        arguments.put("capabilities", "[\"CAPABILITY_IAM\", \"CAPABILITY_NAMED_IAM\"]");
        String role = properties.path("cloudFormationExecutionRoleArn").asText("");
        if (!role.isEmpty()) {
            arguments.put("iam_role_arn", resolved(role, stack));
        }
        if (!properties.path("notificationArns").isEmpty()) {
            arguments.put(
                    "notification_arns",
                    properties
                            .path("notificationArns")
                            .valueStream()
                            .map(arn -> quoted(arn.asText()))
                            .collect(Collectors.joining(", ", "[", "]")));
        }
        if (!properties.path("tags").isEmpty()) {
            arguments.put(
                    "tags",
                    properties
                            .path("tags")
                            .propertyStream()
                            .map(tag -> quoted(tag.getKey()) + " = "
                                    + quoted(tag.getValue().asText()))
                            .collect(Collectors.joining(", ", "{ ", " }")));
        }
        List<String> first = all.stream()
                .filter(other -> stack.dependencies().contains(other.path()))
                .map(RootModuleText::address)
                .toList();
        if (!first.isEmpty()) {
            arguments.put("depends_on", "[" + String.join(", ", first) + "]");
        }
        return arguments;
    }

    private static String importBlock(CdkStack stack) {
        return "\nimport {\n  to = " + address(stack) + "\n  id = "
                + quoted(stack.name()
                        + stack.region().map(region -> "@" + region).orElse("")) + "\n}\n";
    }

    /** The review reads a template behind a URL only if its key contains its digest. */
    private static String upload(CdkStack stack) {
        Map<String, String> arguments = new LinkedHashMap<>();
        stack.region().ifPresent(region -> arguments.put("region", quoted(region)));
        arguments.put("bucket", resolved(assetBucket(stack).orElseThrow(), stack));
        arguments.put("key", "\"holdpoint/" + stack.name() + "/${sha256(" + template(stack) + ")}.json\"");
        arguments.put("content", template(stack));
        return "\nresource \"aws_s3_object\" " + quoted(stack.name()) + " {\n" + aligned(arguments) + "}\n";
    }

    private static String address(CdkStack stack) {
        return "aws_cloudformation_stack." + stack.name();
    }

    private static String template(CdkStack stack) {
        return "file(\"${path.module}/" + stack.name() + ExportFolder.TEMPLATE + "\")";
    }

    private static String region(CdkStack stack) {
        return stack.region().orElse("${data.aws_region.cdk.region}");
    }

    /** Quotes a text of the manifest, and fills in the placeholders that the CDK CLI would. */
    private static String resolved(String text, CdkStack stack) {
        return quoted(text)
                .replace("$${AWS::Partition}", "${data.aws_partition.cdk.partition}")
                .replace("$${AWS::Region}", region(stack))
                .replace("$${AWS::AccountId}", stack.account().orElse("${data.aws_caller_identity.cdk.account_id}"));
    }

    private static String aligned(Map<String, String> arguments) {
        int width = arguments.keySet().stream().mapToInt(String::length).max().orElse(0);
        return arguments.entrySet().stream()
                .map(it -> "  " + it.getKey() + " ".repeat(width - it.getKey().length()) + " = " + it.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
