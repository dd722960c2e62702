package dev.holdpoint.cli.admin;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.clone.LastApply;
import dev.holdpoint.cli.ledger.LedgerOptions;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stack inputs}: the commit and the variables for a run outside Holdpoint, from the verified ledger. */
@Command(
        name = "inputs",
        description = {
            "Prints the commands that plan a stack outside Holdpoint, with the commit that was last applied and the signed variables. It runs none of them, and needs a clone but no cluster.",
            "Exit 0; 2 for bad input; 5 when the ledger cannot be fetched."
        })
public final class StackInputsCommand extends CliCommand {
    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String name;

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Mixin
    private LedgerOptions ledger = new LedgerOptions();

    @Override
    protected int run() {
        if (!ledger.isOffline()) {
            clone.fetchLedger("If the forge is down, add --offline.");
        }
        History history = clone.ledger(ledger.pin());
        SettingsSet settings = SettingsSet.of(history);
        StackSpec stack = settings.find(InfrastructureStack.class, name)
                .orElseThrow(() -> UserError.badInputLine("this repository has no stack " + name + "; it has "
                        + settings.all(InfrastructureStack.class).stream()
                                .map(it -> it.getMetadata().getName())
                                .collect(Collectors.joining(", "))))
                .getSpec();
        LastApply last = LastApply.of(history, name);
        if (ledger.isOffline()) {
            terminal.say("# As of this clone's last fetch. Holdpoint may have applied a later commit.");
        }
        last.unfinished()
                .ifPresent(it -> terminal.say("# Warning: a later apply, of " + it.namespace() + "/" + it.name()
                        + " at commit " + it.changeCommit()
                        + ", failed, was partial or may still run. The plan would undo what it did."));
        Optional<String> commit = last.commit().filter(any -> !stack.observes());
        if (commit.isEmpty()) {
            terminal.say("# Holdpoint knows no applied commit. Check out the one that your pipeline applied last.");
        } else if (!clone.obtain(commit.orElseThrow(), ledger.isOffline())) {
            terminal.say(
                    "# Warning: this clone lacks the applied commit. Fetch it from a colleague's clone; any other commit may undo that apply.");
        }
        commands(stack, commit).forEach(terminal::say);
        return Exit.DONE;
    }

    private static List<String> commands(StackSpec stack, Optional<String> commit) {
        String engine = stack.engine.name == EngineName.Terraform ? "terraform" : "tofu";
        String program = stack.terragrunt == null ? engine : "terragrunt";
        StackSecrets secrets = Objects.requireNonNullElseGet(stack.secrets, StackSecrets::new);
        String arguments = Stream.concat(
                        each(stack.varFiles).map(file -> " " + ShellWord.of("-var-file=" + file)),
                        each(stack.variables).map(it -> " -var " + ShellWord.of(it.name + "=" + it.value)))
                .collect(Collectors.joining());
        Stream<String> notes = Stream.of(
                        each(secrets.variables).map(it -> secret("TF_VAR_", it)),
                        each(secrets.applyEnv).map(it -> secret("", it)),
                        Stream.of(
                                "# Use " + engine + " " + EngineUpgrade.version(stack)
                                        + ", unless the commit pins a later one. A newer version can write a state that Holdpoint's cannot read."))
                .flatMap(lines -> lines);
        // Joined, so that a pasted block stops at a failure instead of going on in another commit or folder.
        Stream<String> preparation = Stream.of(
                        commit.stream().map(it -> "git switch --detach " + it),
                        Stream.ofNullable(stack.path)
                                .filter(path -> !path.isEmpty())
                                .map(path -> "cd " + ShellWord.of(path)),
                        Stream.ofNullable(stack.workspace).map(it -> "export TF_WORKSPACE=" + ShellWord.of(it)),
                        Stream.ofNullable(stack.terragrunt)
                                .flatMap(unit -> each(unit.env))
                                .map(it -> "export " + ShellWord.of(it.name + "=" + it.value)))
                .flatMap(lines -> lines)
                .map(line -> line + " &&");
        return Stream.of(
                        notes,
                        preparation,
                        Stream.of(program + " init", program + " plan" + arguments + " -out=emergency.tfplan"))
                .flatMap(lines -> lines)
                .toList();
    }

    private static String secret(String prefix, SecretValue value) {
        return Sentences.visible("# Export " + prefix + value.name + ". The cluster has it as the key " + value.key
                + " of the Secret " + value.secret + ".");
    }

    private static <T> Stream<T> each(List<T> optional) {
        return Stream.ofNullable(optional).flatMap(List::stream);
    }
}
