package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.Optional;

/** Checks that the variable files and plain variables of a stack fit its root module. */
final class VariableSettings implements Rule {
    private static final String FILE = "scan-var-file";
    private static final String VALUE = "scan-variable";

    @Override
    public void judge(Configuration all, Notes notes) {
        StackVariables variables = all.law().variables();
        variables.files().forEach(file -> file(all, file, notes));
        variables.values().forEach((name, value) -> value(all, name, value, notes));
    }

    private static void file(Configuration all, String file, Notes notes) {
        Optional<RepoPath> path = StackVariables.path(all.law().root(), file);
        if (path.isEmpty()) {
            notes.refuse(
                    FILE,
                    new Place("spec.varFiles", 0, 0),
                    "the variable file " + Place.quoted(file) + " is not a path inside the repository.",
                    "Ask a platform engineer to write it relative to the stack's path, such as envs/prod.tfvars.");
        } else if (!all.files().containsKey(path.get())) {
            notes.refuse(
                    FILE,
                    Place.of(path.get()),
                    "the stack lists the variable file " + Place.quoted(file) + ", which does not exist.",
                    "Add the file, or ask a platform engineer to correct spec.varFiles (relative to the stack's path).");
        }
    }

    /** The engine reports a variable that is not declared. */
    private static void value(Configuration all, String name, String value, Notes notes) {
        for (Source source : all.sources()) {
            for (Block variable : source.body().blocks("variable")) {
                boolean meant = source.folder().equals(all.law().root())
                        && variable.label(0).equals(name);
                if (meant
                        && StackVariables.parse(
                                        value, variable.body().attribute("type").map(Attribute::value))
                                .isEmpty()) {
                    notes.refuse(
                            VALUE,
                            source.at(variable.line()),
                            "the variable " + Place.quoted(name)
                                    + " has a complex type, but its value in the stack is not an HCL expression.",
                            "Ask a platform engineer to correct it in spec.variables, such as [\"a\", \"b\"].");
                }
            }
        }
    }
}
