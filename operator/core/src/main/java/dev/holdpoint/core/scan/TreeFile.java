package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A path in the configuration that cannot lead out of the tree: a literal, after {@code path.module}, {@code path.root}
 * or nothing. The engine takes a relative path from its working directory, which is the root module's folder.
 */
final class TreeFile {
    private TreeFile() {}

    /**
     * The path in the tree.
     *
     * @param root folder of the root module
     * @param module folder of the module in which the path stands; empty where {@code path} has no known meaning
     */
    static Optional<String> of(Expr written, String root, Optional<String> module) {
        return switch (written) {
            case Expr.Reference reference -> base(reference, root, module);
            case Expr.Text text ->
                text.literal().map(literal -> below(root, literal)).orElseGet(() -> afterBase(text, root, module));
            case Expr.Call call -> Optional.empty();
            case Expr.ListOf list -> Optional.empty();
            case Expr.ObjectOf object -> Optional.empty();
            case Expr.For loop -> Optional.empty();
            case Expr.Scalar scalar -> Optional.empty();
            case Expr.Compound compound -> Optional.empty();
        };
    }

    private static Optional<String> afterBase(Expr.Text text, String root, Optional<String> module) {
        if (!(text.parts().getFirst() instanceof Expr.Part.Hole(Expr.Reference reference))) {
            return Optional.empty();
        }
        StringBuilder rest = new StringBuilder();
        for (Expr.Part part : text.parts().subList(1, text.parts().size())) {
            if (!(part instanceof Expr.Part.Chars(String chars))) {
                return Optional.empty();
            }
            rest.append(chars);
        }
        Optional<String> base = base(reference, root, module);
        if (rest.isEmpty()) {
            return base;
        }
        return rest.charAt(0) == '/' ? base.flatMap(b -> below(b, rest.substring(1))) : Optional.empty();
    }

    private static Optional<String> base(Expr.Reference reference, String root, Optional<String> module) {
        if (module.isEmpty()
                || reference.names().size() != 2
                || !reference.names().getFirst().equals("path")) {
            return Optional.empty();
        }
        return switch (reference.names().getLast()) {
            case "module" -> module;
            case "root", "cwd" -> Optional.of(root);
            default -> Optional.empty();
        };
    }

    /** A literal path from a folder; empty when it leaves the repository. A leading {@code ~} is a home folder to the engines. */
    static Optional<String> below(String folder, String literal) {
        if (literal.startsWith("/")
                || literal.startsWith("~")
                || literal.indexOf('\\') >= 0
                || literal.indexOf('\0') >= 0) {
            return Optional.empty();
        }
        // A module of another repository has no neighbours in this one.
        boolean leaves = SharedModules.isShared(folder) && !SharedModules.staysInPackage(folder, literal);
        return leaves ? Optional.empty() : ModuleSources.resolve(folder, literal);
    }

    /** Whether the literal start of a path already leads out of the repository. The rest may be computed. */
    static boolean leaves(Expr written, String root, Optional<String> module) {
        return written instanceof Expr.Text text
                && start(text)
                        .filter(it -> module.isPresent() || it.literal().isPresent())
                        .filter(it -> of(it, root, module).isEmpty())
                        .isPresent();
    }

    /** The folder that the literal start of a computed path names. The computed rest may still leave it. */
    static Optional<String> folder(Expr written, String root, Optional<String> module) {
        return written instanceof Expr.Text text ? start(text).flatMap(it -> of(it, root, module)) : Optional.empty();
    }

    /** The literal text after the last computed part, within the file's name. */
    static String suffix(Expr written) {
        String end = written instanceof Expr.Text text
                        && !text.parts().isEmpty()
                        && text.parts().getLast() instanceof Expr.Part.Chars(String chars)
                ? chars.substring(chars.lastIndexOf('/') + 1)
                : "";
        // The engines normalize other characters, and a path that ends in dots names a folder.
        return end.matches("[A-Za-z0-9_.-]*[A-Za-z0-9]") ? end : "";
    }

    /** A path up to the last slash before its first computed part; all of it if it has none. */
    private static Optional<Expr.Text> start(Expr.Text text) {
        List<Expr.Part> parts = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        for (Expr.Part part : text.parts()) {
            if (part instanceof Expr.Part.Chars(String chars)) {
                literal.append(chars);
            } else if (parts.isEmpty()
                    && literal.isEmpty()
                    && part instanceof Expr.Part.Hole(Expr.Reference name)
                    && base(name, "", Optional.of("")).isPresent()) {
                parts.add(part);
            } else {
                int slash = literal.lastIndexOf("/");
                parts.add(new Expr.Part.Chars(literal.substring(0, slash + 1)));
                return slash < 0 ? Optional.empty() : Optional.of(new Expr.Text(text.line(), parts));
            }
        }
        return Optional.of(text);
    }
}
