package dev.holdpoint.core.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Applies {@link Seeds} and {@link FuzzBudget} to every jqwik property. Registered in META-INF/services. */
public final class PropertyDefaults implements AroundPropertyHook {
    private static final int JQWIK_DEFAULT_TRIES = 1000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (attributes.seed().isEmpty()) {
            attributes.setSeed(Long.toString(Seeds.ofCommit()));
        }
        attributes.setTries(FuzzBudget.tries(attributes.tries().orElse(JQWIK_DEFAULT_TRIES)));
        return property.execute();
    }
}
