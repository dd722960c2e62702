package dev.holdpoint.cli.check;

import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.cdk.CloudAssembly;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.catalog.TemplateYaml;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the plan that deploys one CloudFormation template, or one {@code cdk.out} folder, over another. */
final class TemplateComparison {
    private TemplateComparison() {}

    static Plan plan(Path deployed, Path proposed) {
        Map<String, Value> before = stacks(deployed);
        Map<String, Value> after = stacks(proposed);
        if (Files.isDirectory(deployed) != Files.isDirectory(proposed)) {
            throw UserError.badInput(
                    "cannot compare " + deployed + " with " + proposed + "; give two templates or two cdk.out folders");
        }
        List<PlannedAction> actions = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(address -> action(
                        address,
                        before.getOrDefault(address, Value.nothing()),
                        after.getOrDefault(address, Value.nothing())))
                .toList();
        return new Plan(
                Plan.Engine.TEMPLATES,
                new Plan.Health(Plan.Said.NO, Plan.Said.NOTHING, Plan.Said.YES, false),
                actions,
                List.of(),
                List.of(),
                before.keySet(),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                new Plan.Words(Set.of(), Set.of()));
    }

    private static PlannedAction action(String address, Value before, Value after) {
        List<String> moved = Stream.of("name", "account", "region")
                .filter(name -> Stream.of(before, after)
                                .flatMap(side -> side.at(name).getFirst().plain().stream())
                                .distinct()
                                .count()
                        > 1)
                .toList();
        Effect effect;
        if (before.isEmpty() || after.isEmpty()) {
            effect = before.isEmpty() ? Effect.CREATE : Effect.DELETE;
        } else if (moved.isEmpty()) {
            effect = before.equals(after) ? Effect.NOOP : Effect.UPDATE;
        } else {
            effect = Effect.REPLACE_DESTROY_FIRST;
        }
        return new PlannedAction(
                address,
                Optional.empty(),
                PlannedAction.Mode.MANAGED,
                Address.TEMPLATE_STACK,
                "",
                effect,
                false,
                effect == Effect.DELETE ? "delete_because_no_resource_config" : "",
                before,
                after,
                moved);
    }

    /** The attributes of each stack, by address. */
    private static Map<String, Value> stacks(Path path) {
        if (!Files.isDirectory(path)) {
            return Map.of(
                    Address.TEMPLATE_STACK + ".this",
                    Value.Fields.of(Map.of("template_body", new Value.Text(template(path)))));
        }
        List<CloudAssembly.CdkStack> all = CloudAssembly.read(path).stacks();
        if (all.isEmpty()) {
            throw UserError.badInput(path + " has no stacks; run `cdk synth` again");
        }
        Map<String, Value> stacks = new TreeMap<>();
        for (CloudAssembly.CdkStack stack : all) {
            Map<String, Value> attributes = new TreeMap<>(
                    Map.of("name", new Value.Text(stack.name()), "template_body", new Value.Text(stack.text())));
            stack.account().ifPresent(account -> attributes.put("account", new Value.Text(account)));
            stack.region().ifPresent(region -> attributes.put("region", new Value.Text(region)));
            boolean unique = all.stream()
                            .filter(other -> other.name().equals(stack.name()))
                            .count()
                    == 1;
            String label = unique ? stack.name() : stack.path().replaceAll("[^\\w-]", "_");
            if (stacks.put(Address.TEMPLATE_STACK + "." + label, Value.Fields.of(attributes)) != null) {
                throw UserError.badInput(path + " has two stacks named " + label + "; compare their templates instead");
            }
        }
        return stacks;
    }

    private static String template(Path file) {
        String text = InputFiles.text(file).replace("\r\n", "\n");
        Value template = CatalogFiles.load()
                .cloudFormation()
                .parse(text)
                .orElseThrow(() -> UserError.badInput("the template " + file + " cannot be read"
                        + TemplateYaml.problem(text)
                                .map(why -> " (" + Sentences.visible(why) + ")")
                                .orElse("") + "; it must be one JSON or YAML object"));
        if (!(template.at("Resources").getFirst() instanceof Value.Fields)) {
            throw UserError.badInput(
                    file
                            + " has no Resources, so it is not a CloudFormation template; give one plan, two templates or two cdk.out folders");
        }
        return text;
    }
}
