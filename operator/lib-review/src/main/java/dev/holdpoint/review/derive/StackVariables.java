package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunInputs;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.review.scan.AwsRoleOverride;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.RemoteStateOverride;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A stack's variable files, plain variables and workspace name, as runs receive them. */
public final class StackVariables {
    private StackVariables() {}

    /** The inputs of a run. Of two variables with one name the last wins, as on the command line. */
    public static RunInputs inputs(StackSpec stack, SecretValues secrets) {
        Map<String, String> variables = new HashMap<>();
        variables(stack).forEach(variable -> variables.put(variable.name, variable.value));
        return new RunInputs(varFiles(stack), variables, secrets);
    }

    /** The files that the engine works on: those in Git, with the workspace's name, the upstreams, the AWS roles and the marks of secrets filled in. */
    public static Tree tree(Tree git, StackSpec stack) {
        Tree tree = inWorkspace(git, stack);
        List<TreeEntry> entries = new ArrayList<>(RemoteStateOverride.files(tree, stack));
        entries.addAll(AwsRoleOverride.files(tree, stack));
        ConfigurationParser.secretOverride(tree, stack).ifPresent(entries::add);
        TfeOutputs tfeOutputs = new TfeOutputs(stack);
        if (entries.isEmpty() && !tfeOutputs.areServed()) {
            return tree;
        }
        tree.files().forEach((path, content) -> entries.add(new TreeEntry(path.text(), TreeEntry.REGULAR, content)));
        entries.replaceAll(file ->
                new TreeEntry(file.rawPath(), TreeEntry.REGULAR, tfeOutputs.in(file.rawPath(), file.content())));
        return read(entries, "the upstreams, the AWS roles and the marks of secret variables are");
    }

    private static Tree inWorkspace(Tree git, StackSpec stack) {
        if (stack.workspace == null || stack.workspace.equals("default")) {
            return git;
        }
        List<TreeEntry> entries = new ArrayList<>();
        git.files()
                .forEach((path, content) -> entries.add(new TreeEntry(
                        path.text(), TreeEntry.REGULAR, WorkspaceName.in(stack.workspace, path.text(), content))));
        return read(entries, "the workspace name is");
    }

    private static Tree read(List<TreeEntry> entries, String filledIn) {
        return switch (Tree.read(entries)) {
            case Tree.Reading.Sound(var tree) -> tree;
            case Tree.Reading.Refused refused ->
                throw new Stalled("the stack's files exceed their size limit once " + filledIn + " filled in;"
                        + " split the largest file");
        };
    }

    /** Extends the digest of a plan's other inputs. Secrets enter by reference only, because this digest is published. */
    static Sha256 digest(Sha256 others, StackSpec stack) {
        List<String> lines = new ArrayList<>();
        Optional.ofNullable(stack.workspace).ifPresent(name -> lines.add(line("workspace", name)));
        varFiles(stack).forEach(file -> lines.add(line("var-file", file)));
        variables(stack).forEach(variable -> lines.add(line("var", variable.name + "=" + variable.value)));
        StackSecretValues.references(stack).forEach(reference -> lines.add(line("secret", reference)));
        String text = "holdpoint variables v1\ninputs " + others.hex() + "\n" + String.join("", lines);
        return lines.isEmpty() ? others : Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String line(String kind, String value) {
        return kind + " " + Sha256.of(value.getBytes(StandardCharsets.UTF_8)).hex() + "\n";
    }

    private static List<String> varFiles(StackSpec stack) {
        return Objects.requireNonNullElse(stack.varFiles, List.of());
    }

    private static List<StackVariable> variables(StackSpec stack) {
        return Objects.requireNonNullElse(stack.variables, List.of());
    }
}
