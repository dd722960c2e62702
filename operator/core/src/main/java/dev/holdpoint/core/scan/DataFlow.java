package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What flows into the blocks of one configuration. A resource's attributes depend on all its arguments. */
final class DataFlow {

    private final Declarations declared;
    private final Declarations base;
    private final ContainedReads reads;
    private final SymbolicReferences references;
    private final Map<String, SymbolicValue> repetitions = new HashMap<>();
    private final IdentityHashMap<Block, RepoPath> files = new IdentityHashMap<>();
    private Optional<SymbolicValue> archives = Optional.empty();

    /** @param base the configuration before the change */
    DataFlow(Declarations declared, Declarations base, SymbolicReferences.Precision precision) {
        this.declared = declared;
        this.base = base;
        this.reads = new ContainedReads(declared);
        this.references = new SymbolicReferences(declared, base, precision);
    }

    /** Whether the configuration before the change lacks this module call. */
    boolean isNew(ModuleCall module) {
        return base.same(module).isEmpty();
    }

    Declarations declared() {
        return declared;
    }

    ContainedReads reads() {
        return reads;
    }

    LoadedTree tree() {
        return declared.tree();
    }

    SymbolicEvaluator evaluator() {
        return references.evaluator();
    }

    /** A block's arguments and nested blocks, and what decides whether it is evaluated. */
    SymbolicValue whole(Block block, ModuleCall module) {
        return opaque(
                Declarations.address(block),
                evaluator().block(block.type(), evaluator().body(block, module), scope(block, module)),
                repetition(module));
    }

    SymbolicEvaluator.Scope scope(Block block, ModuleCall module) {
        return new SymbolicEvaluator.Scope(
                module, evaluator().inside(block, module).iterators(), Optional.of(block));
    }

    /** What decides how many instances a block has, in the module calls around it too. */
    SymbolicValue repetition(Block block, ModuleCall module) {
        return opaque("repetition", references.repetition(block, module), repetition(module));
    }

    private SymbolicValue repetition(ModuleCall module) {
        if (!repetitions.containsKey(module.path())) {
            repetitions.put(
                    module.path(),
                    module.caller()
                            .map(caller -> repetition(module.call().orElseThrow(), caller))
                            .orElseGet(() -> opaque("root")));
        }
        return repetitions.get(module.path());
    }

    /** The files that a program started by this block may run or read. The plan of an archive may overwrite one. */
    SymbolicValue files(SymbolicValue program) {
        if (archives.isEmpty()) {
            List<SymbolicValue> all = new ArrayList<>();
            for (ModuleCall module : tree().calls()) {
                module.body().blocks("data").stream()
                        .filter(data -> data.label(0).equals("archive_file"))
                        .forEach(archive -> all.add(references.configured(archive, module)));
            }
            archives = Optional.of(opaque(ProgramFiles.digest(tree()).hex(), all));
        }
        return opaque("program", program, archives.get());
    }

    Capability capability(String rule, String kind, Block block, ModuleCall module, int line, SymbolicValue value) {
        String address = module.path() + Declarations.address(block).replaceFirst("^resource\\.", "");
        return new Capability(
                rule,
                kind + " " + address,
                value.digest(),
                Place.of(files.computeIfAbsent(block, tree()::fileOf), line),
                kind + " " + Place.quoted(address));
    }
}
