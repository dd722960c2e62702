package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Follows replacements through {@code Ref} and {@code Fn::GetAtt}: a reference whose result may change becomes unknown. */
final class References {
    /** Attributes that an update in place keeps, unless it changes the property of that name. */
    private static final Pattern STABLE = Pattern.compile(
            "(?!.*(Version|Revision|Latest)).*(Arn|ARN|Id|ID|Identifier|Name|Url|URL|Uri|Endpoint|Address|Port|CidrBlocks?|AvailabilityZone)|Default.*(Acl|Group)");

    private final Map<String, TemplateResource> before;
    private final Map<String, ResourceEdit> edits = new HashMap<>();
    private final Set<String> recreated = new HashSet<>();

    private References(Map<String, TemplateResource> before) {
        this.before = before;
    }

    /** @param attribute empty for {@code Ref} */
    private record Reference(String id, Optional<String> attribute) {
        static Optional<Reference> in(Value node) {
            List<Value> parts = Nodes.items(Nodes.get(node, "Fn::GetAtt").bare());
            return parts.isEmpty()
                    ? Nodes.get(node, "Ref").plain().map(id -> new Reference(id, Optional.empty()))
                    : parts.getFirst()
                            .plain()
                            .map(id -> new Reference(
                                    id, Optional.of(parts.getLast().plain().orElse(""))));
        }
    }

    /** The new resources, with unknown values in place of such references. */
    static Map<String, TemplateResource> resolve(
            Map<String, TemplateResource> before, Map<String, TemplateResource> after) {
        return new References(before).propagate(new TreeMap<>(after));
    }

    private Map<String, TemplateResource> propagate(Map<String, TemplateResource> after) {
        Map<String, Set<Reference>> open = new TreeMap<>();
        after.forEach((id, now) -> {
            TemplateResource old = before.get(id);
            if (old == null || !old.mayExist()) {
                return;
            }
            if (!old.type().equals(now.type()) || !Nodes.same(old.condition(), now.condition())) {
                recreated.add(id);
            }
            edits.put(id, ResourceEdit.between(old, now));
            open.put(
                    id,
                    Nodes.all(now.properties()).stream()
                            .flatMap(node -> Reference.in(node).stream())
                            .collect(Collectors.toCollection(HashSet::new)));
        });
        boolean progress = true;
        while (progress) {
            progress = false;
            for (Map.Entry<String, Set<Reference>> user : open.entrySet()) {
                if (user.getValue().removeIf(this::mayChange)) {
                    TemplateResource now = after.compute(
                            user.getKey(), (id, it) -> it.withProperties(Nodes.map(it.properties(), this::unknown)));
                    edits.put(now.id(), ResourceEdit.between(before.get(now.id()), now));
                    progress = true;
                }
            }
        }
        return after;
    }

    private Value unknown(Value node) {
        return Reference.in(node).filter(this::mayChange).isPresent()
                ? Value.unknown()
                : Nodes.map(node, this::unknown);
    }

    private boolean mayChange(Reference reference) {
        ResourceEdit edit = edits.get(reference.id());
        if (recreated.contains(reference.id())) {
            return true;
        }
        if (edit == null || TemplateResource.BOOKKEEPING.containsAll(edit.changed())) {
            return false;
        }
        TemplateResource target = before.get(reference.id());
        return !edit.causes().isEmpty()
                || target.isCustom()
                || reference
                        .attribute()
                        .filter(name -> target.isNested()
                                || edit.changed().contains(name)
                                || !STABLE.matcher(name).matches()
                                || (name.equals("StreamArn") && edit.changed().contains("StreamSpecification")))
                        .isPresent();
    }
}
