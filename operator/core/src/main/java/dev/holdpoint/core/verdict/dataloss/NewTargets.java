package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.UnknownNames;
import java.util.Optional;

/** Decides whether a name that is known only after apply belongs to a resource that the plan creates. */
final class NewTargets {
    private NewTargets() {}

    static boolean isNew(CheckInput seen, ClassifiedChange setting, String link) {
        if (seen.source().isEmpty()
                && seen.plan().refersTo(setting.action(), link).isEmpty()) {
            // A plan alone does not follow variables and locals. The operator always has the files.
            return seen.arriving().stream()
                    .anyMatch(it -> it.action().effect() != Effect.UPDATE
                            && CloudTarget.mayName(
                                    setting.action().type(), link, it.action().type()));
        }
        return UnknownNames.only(
                seen, setting, link, name -> isNew(seen, setting, link, name) || isSettingOfNew(seen, link, name));
    }

    /** The name of an existing instance would be known, unless an unknown value chooses the instance. */
    private static boolean isNew(CheckInput seen, ClassifiedChange setting, String link, DeclaredResource.Named name) {
        String type = Address.type(name.resource());
        String address = setting.action().address();
        return CloudTarget.mayName(setting.action().type(), link, type)
                && ReferenceTarget.names(seen.terms().catalog().facts(type, name.resource()))
                        .anyMatch(name.attribute()::equals)
                && (name.picked()
                        || seen.made().before(name.resource()).stream()
                                .allMatch(old -> Address.module(old).equals(Address.module(address))
                                        && !Address.moduleInstance(old).equals(Address.moduleInstance(address))));
    }

    /** A lifecycle configuration often takes the name from the bucket's versioning, to be applied after it. */
    private static boolean isSettingOfNew(CheckInput seen, String link, DeclaredResource.Named name) {
        return (name.attribute().equals(link) || name.attribute().equals("id"))
                && seen.made()
                        .newAt(name.resource())
                        .filter(other -> other.facts().link().equals(Optional.of(link))
                                && ReferenceTarget.isNew(seen, other, link))
                        .isPresent();
    }
}
