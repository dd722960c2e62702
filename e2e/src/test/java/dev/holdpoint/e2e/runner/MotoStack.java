package dev.holdpoint.e2e.runner;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.e2e.aws.MotoAccount;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives a stack the AWS provider, and a sign-in that reaches only moto. */
final class MotoStack {
    private MotoStack() {}

    static void configure(StackSpec stack, ProviderPackage aws, String h1, MotoAccount account, Path token) {
        ProviderSpec provider = new ProviderSpec();
        provider.source = aws.source();
        provider.version = aws.version();
        provider.h1 = h1;
        stack.providers = List.of(provider);
        stack.cloud = new CloudSpec();
        stack.cloud.plan = Map.of(
                        "AWS_EC2_METADATA_DISABLED", "true",
                        "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/shop",
                        "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(),
                        "AWS_ENDPOINT_URL", account.endpoint.toString(),
                        "AWS_ENDPOINT_URL_STS", account.endpoint.toString())
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> {
                    CloudVariable variable = new CloudVariable();
                    variable.name = entry.getKey();
                    variable.value = entry.getValue();
                    return variable;
                })
                .toList();
        stack.cloud.apply = stack.cloud.plan;
    }
}
