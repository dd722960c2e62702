package dev.holdpoint.e2e.suites;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * An extension that passes one cluster to many test classes. The cluster starts for the first of them and stops after the last, because even
 * an idle one slows the tests that follow. {@link ClusterOrder} runs those classes in a row.
 */
public abstract class SharedCluster<T extends AutoCloseable> implements ParameterResolver, AfterAllCallback {
    private final Class<T> type;

    protected SharedCluster(Class<T> type) {
        this.type = type;
    }

    protected abstract T start(ExtensionContext context) throws IOException;

    /** The extension of this kind that a test class uses. */
    static Optional<Class<?>> of(Class<?> tests) {
        return AnnotationSupport.findRepeatableAnnotations(tests, ExtendWith.class).stream()
                .<Class<?>>flatMap(with -> Stream.of(with.value()))
                .filter(SharedCluster.class::isAssignableFrom)
                .findFirst();
    }

    /** The classes of this run that use this cluster and have not finished. */
    protected Stream<Class<?>> unfinishedUsers() {
        return UnfinishedClasses.all().filter(tests -> of(tests).equals(Optional.<Class<?>>of(getClass())));
    }

    protected Optional<T> running(ExtensionContext context) {
        return Optional.ofNullable(store(context).get(type, type));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == type;
    }

    /** A failed start is not repeated, since each test would wait minutes for the same failure. */
    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext.Store store = store(context);
        if (store.get("failure") instanceof Exception failure) {
            throw new IllegalStateException("the cluster did not start for an earlier test", failure);
        }
        if (running(context).isEmpty()) {
            try {
                store.put(type, start(context));
            } catch (TestAbortedException skip) {
                throw skip;
            } catch (IOException | RuntimeException e) {
                store.put("failure", e);
                throw new IllegalStateException("the cluster did not start: " + e.getMessage(), e);
            }
        }
        return running(context).orElseThrow();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        boolean needed = unfinishedUsers().anyMatch(tests -> tests != context.getRequiredTestClass());
        if (!needed && running(context).isPresent()) {
            store(context).remove(type, type).close();
        }
    }

    private ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(getClass()));
    }
}
