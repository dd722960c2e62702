package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.WrittenThing.Named;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.Optional;

/**
 * The name of the record that proves a domain to a certificate, in the two ways in which the AWS provider's documentation of
 * {@code aws_acm_certificate_validation} writes it.
 */
final class ProofNames {
    private ProofNames() {}

    /** Empty where the value may be any other name. */
    static Optional<Named> of(Expr value, Block resource, ModuleCall in) {
        return byLoop(value, resource)
                .or(() -> byIndex(value))
                .filter(Expr.Reference.class::isInstance)
                .map(options -> ((Expr.Reference) options).names())
                .filter(names -> names.size() == 3
                        && names.getFirst().equals("aws_acm_certificate")
                        && names.getLast().equals("domain_validation_options"))
                .map(names -> new Named(in.path() + names.get(0) + "." + names.get(1), Named.PROOF, false));
    }

    /** <code>each.value.KEY</code> of <code>{for o in OPTIONS : … => {KEY = o.resource_record_name}}</code>. */
    private static Optional<Expr> byLoop(Expr value, Block resource) {
        if (value instanceof Expr.Reference(int line, List<String> names)
                && names.size() == 3
                && names.subList(0, 2).equals(List.of("each", "value"))
                && resource.body().attribute("for_each").map(Attribute::value).orElse(value) instanceof Expr.For loop
                && loop.inside().size() >= 3
                && loop.inside().get(2) instanceof Expr.ObjectOf item
                && item.isPlain()
                && item.value(names.getLast()).orElse(item) instanceof Expr.Reference name
                && name.names().equals(List.of(loop.names().getLast(), Named.PROOF))) {
            return Optional.of(loop.inside().getFirst());
        }
        return Optional.empty();
    }

    /** {@code tolist(OPTIONS)[…].resource_record_name}. */
    private static Optional<Expr> byIndex(Expr value) {
        if (value instanceof Expr.Compound name
                && name.how().equals("." + Named.PROOF)
                && name.inside().getFirst() instanceof Expr.Compound item
                && item.how().equals("[]")
                && item.inside().getFirst() instanceof Expr.Call list
                && list.name().equals("tolist")
                && !list.spread()) {
            return list.arguments().stream().findFirst();
        }
        return Optional.empty();
    }
}
