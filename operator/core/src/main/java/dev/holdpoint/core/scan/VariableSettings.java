package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.List;
import java.util.Optional;

/** Checks that the variable files, plain variables and secret variables of a stack fit its root module. */
final class VariableSettings implements ScanRule {
    private static final String FILE = "scan-var-file";
    private static final String VALUE = "scan-variable";

    @Override
    public void judge(Configuration all, Notes notes) {
        VariableSources variables = all.policy().variables();
        variables.files().forEach(file -> file(all, file, notes));
        variables.values().forEach((name, value) -> value(all, name, value, notes));
        variables.secrets().forEach(name -> secret(all, name, notes));
    }

    /** The engine only warns about an undeclared variable in a file. */
    private static void secret(Configuration all, String name, Notes notes) {
        if (rootFiles(all).stream()
                .allMatch(source -> declarations(source, name).isEmpty())) {
            notes.refuse(
                    VALUE,
                    new Place("spec.secrets.variables", 0, 0),
                    "the stack passes a secret to the variable " + Place.quoted(name)
                            + ", which the root module does not declare.",
                    "Declare the variable, or ask a platform engineer to remove it from the stack.");
        }
    }

    private static List<ConfigurationFile> rootFiles(Configuration all) {
        return all.sources().stream()
                .filter(source -> source.folder().equals(all.policy().root()))
                .toList();
    }

    private static List<Block> declarations(ConfigurationFile source, String name) {
        return source.body().blocks("variable").stream()
                .filter(variable -> variable.label(0).equals(name))
                .toList();
    }

    private static void file(Configuration all, String file, Notes notes) {
        Optional<RepoPath> path = VariableSources.path(all.policy().root(), file);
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
        for (ConfigurationFile source : rootFiles(all)) {
            for (Block variable : declarations(source, name)) {
                if (VariableSources.parse(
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
