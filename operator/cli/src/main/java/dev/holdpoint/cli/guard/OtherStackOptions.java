package dev.holdpoint.cli.guard;

import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.review.derive.Lift;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of a lift for the plans of a stack other than the guard's. */
final class OtherStackOptions {
    @Option(
            names = "--from-stack",
            required = true,
            paramLabel = "STACK",
            description = "lift the guard for the plans of this other stack, as their refusal says")
    private String stack;

    @Option(
            names = "--effect",
            required = true,
            paramLabel = "EFFECT",
            description = "with --from-stack: Destroy, Import, Unprotect or DeleteData; repeatable")
    private List<LiftEffectName> effects;

    @Option(
            names = "--attribute",
            paramLabel = "TEXT",
            description = "with --from-stack: an attribute that Unprotect or DeleteData applies to; repeatable")
    private List<String> attributes;

    LiftStatus lift(AppliedGuard applied, String address) {
        if (stack.equals(applied.guard().getSpec().stack)) {
            throw UserError.badInput(
                    "--from-stack names the guard's own stack; use the command that the refusal prints");
        }
        TypeFacts facts = applied.covered(address);
        LiftStatus lift = new LiftStatus();
        lift.address = address;
        lift.resource = OutwardHarm.reachedFrom(stack);
        lift.effects = effects.stream().distinct().toList();
        lift.attributes = attributes;
        lift.needsBackup =
                OutwardHarm.needsBackup(effects.stream().map(Lift::kind).collect(Collectors.toSet()), facts);
        lift.waits = !DataWaiver.isTransient(facts.type());
        return lift;
    }

    String flags() {
        return " --from-stack " + ShellWord.of(stack)
                + effects.stream().map(it -> " --effect " + it).collect(Collectors.joining())
                + Stream.ofNullable(attributes)
                        .flatMap(List::stream)
                        .map(it -> " --attribute " + ShellWord.of(it))
                        .collect(Collectors.joining());
    }
}
