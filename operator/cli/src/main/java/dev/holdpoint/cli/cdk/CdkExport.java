package dev.holdpoint.cli.cdk;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.cdk.CloudAssembly.CdkStack;
import dev.holdpoint.core.verdict.catalog.Glob;
import dev.holdpoint.review.text.Sentences;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which stacks an export has, which of them it imports, and which templates it uploads. Earlier decisions are kept. */
final class CdkExport {
    private static final int MAX_BODY_BYTES = 51_200;

    private final ExportFolder folder;
    private final List<String> selection;
    private final List<CdkStack> stacks;
    private final List<CdkStack> created;
    private final List<CdkStack> imported;

    /** The lists are the patterns of the command's options. */
    CdkExport(
            CloudAssembly app,
            ExportFolder folder,
            List<String> selection,
            List<String> created,
            List<String> imported) {
        if (app.stacks().isEmpty()) {
            throw UserError.badInput("the app has no CloudFormation stack; check that `cdk list` prints one");
        }
        this.folder = folder;
        this.selection = selection.isEmpty() ? RootModuleText.selection(folder.text(ExportFolder.PROVIDER)) : selection;
        this.stacks = this.selection.isEmpty() ? app.stacks() : matching(app.stacks(), "--stack", this.selection);
        this.created = matching(stacks, "--new", created);
        this.imported = matching(stacks, "--import", imported);
        if (!Collections.disjoint(this.created, this.imported)) {
            throw UserError.badInput("--new and --import match the same stack; name each stack in only one of them");
        }
        List<String> refusals = new ArrayList<>(UnsupportedFeatures.ofApp(stacks, app.missingContext()));
        stacks.forEach(stack -> refusals.addAll(
                UnsupportedFeatures.ofStack(stack, isImported(stack), source(stack) != TemplateSource.BODY)));
        if (!refusals.isEmpty()) {
            throw UserError.refused("the app cannot be exported:"
                    + refusals.stream()
                            .map(it -> "\n  " + Sentences.visible(it))
                            .collect(Collectors.joining()));
        }
    }

    private static List<CdkStack> matching(List<CdkStack> all, String option, List<String> patterns) {
        for (String pattern : patterns) {
            if (all.stream().noneMatch(stack -> matches(pattern, stack))) {
                throw UserError.badInput(Sentences.visible(option + " " + pattern + " matches no stack; choose from "
                        + all.stream().map(CdkStack::path).collect(Collectors.joining(", "))));
            }
        }
        return all.stream()
                .filter(stack -> patterns.stream().anyMatch(pattern -> matches(pattern, stack)))
                .toList();
    }

    private static boolean matches(String pattern, CdkStack stack) {
        return Glob.matches(pattern, stack.path()) || pattern.equals(stack.name());
    }

    /** Texts by file name. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        files.put(ExportFolder.PROVIDER, RootModuleText.provider(stacks, selection));
        for (CdkStack stack : stacks) {
            files.put(
                    stack.name() + ExportFolder.CONFIGURATION,
                    RootModuleText.stack(stack, stacks, isImported(stack), source(stack)));
            files.put(stack.name() + ExportFolder.TEMPLATE, stack.text().stripTrailing() + "\n");
        }
        return files;
    }

    private String earlier(CdkStack stack) {
        return folder.text(stack.name() + ExportFolder.CONFIGURATION);
    }

    private boolean startsImport(CdkStack stack) {
        return imported.contains(stack) || (folder.isNew() && !created.contains(stack));
    }

    private boolean isImported(CdkStack stack) {
        return startsImport(stack) || (!created.contains(stack) && RootModuleText.imports(earlier(stack)));
    }

    /** The export cannot know when a new stack is created, and takes its first edit as the sign. */
    private TemplateSource source(CdkStack stack) {
        // The object stays when the template shrinks, because its deletion would count as data loss.
        if (bodyBytes(stack) <= MAX_BODY_BYTES && !RootModuleText.uploads(earlier(stack))) {
            return TemplateSource.BODY;
        }
        boolean unedited = folder.has(stack.name() + ExportFolder.TEMPLATE, stack.text())
                && folder.has(
                        stack.name() + ExportFolder.CONFIGURATION,
                        RootModuleText.stack(stack, stacks, isImported(stack), TemplateSource.URL));
        return unedited || startsCreation(stack) ? TemplateSource.URL : TemplateSource.BOTH;
    }

    private boolean startsCreation(CdkStack stack) {
        return !startsImport(stack)
                && (created.contains(stack) || earlier(stack).isEmpty());
    }

    /** The provider sends JSON without white space, and with six bytes for each character that Go escapes. */
    private static long bodyBytes(CdkStack stack) {
        String compact = stack.template().toString();
        return compact.getBytes(StandardCharsets.UTF_8).length
                + 5
                        * compact.chars()
                                .filter(c -> "<>&\u2028\u2029".indexOf(c) >= 0)
                                .count();
    }

    /** The consequences of this export that its files do not make obvious. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (CdkStack stack : stacks) {
            String word = ShellWord.of(stack.path());
            if (startsImport(stack)) {
                notes.add(
                        stack.path() + " will be imported. If it is not deployed yet, export again with --new " + word);
            } else if (startsCreation(stack)) {
                notes.add(stack.path() + " will be created. If it is deployed already, export again with --import "
                        + word);
            } else if (!isImported(stack)
                    && source(stack) == TemplateSource.BOTH
                    && !RootModuleText.hasBothSources(earlier(stack))) {
                notes.add(stack.path()
                        + " has a large template, which updates take from S3. If it is not deployed yet, export again with --new "
                        + word);
            }
            if (stack.properties().path("terminationProtection").asBoolean()) {
                notes.add(stack.path()
                        + " keeps the termination protection that it has in AWS; an apply cannot change it.");
            }
            if (stack.template().toString().chars().anyMatch(c -> c > 127)) {
                notes.add(
                        stack.path()
                                + " has characters outside ASCII, which CloudFormation returns as question marks. Every plan and drift check then shows an update of the stack; replace them to avoid that.");
            }
            stack.dependencies().stream()
                    .filter(path ->
                            stacks.stream().noneMatch(other -> other.path().equals(path)))
                    .forEach(path -> notes.add(
                            stack.path() + " depends on " + path + ", which is not in this export. Apply that first."));
        }
        folder.files().keySet().stream()
                .filter(file -> file.endsWith(ExportFolder.TEMPLATE))
                .map(file -> file.replace(ExportFolder.TEMPLATE, ""))
                .filter(name -> stacks.stream().noneMatch(stack -> stack.name().equals(name)))
                .forEach(name -> notes.add(name
                        + " is no longer exported, so the next plan destroys it. To keep it, add a `removed` block for aws_cloudformation_stack."
                        + name + " with destroy = false."));
        return notes;
    }
}
