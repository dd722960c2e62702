package dev.holdpoint.e2e.suites;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** A test method and the class that runs it, which may have inherited the method. */
record TestMethod(Class<?> type, Method method) {
    static Optional<TestMethod> of(TestSource source) {
        return source instanceof MethodSource found
                ? Optional.of(new TestMethod(found.getJavaClass(), found.getJavaMethod()))
                : Optional.empty();
    }

    /** {@code package/Class#method}. A nested class counts as its top-level class. */
    String name() {
        return type.getNestHost().getName().replace("dev.holdpoint.e2e.", "").replace('.', '/') + "#"
                + method.getName();
    }

    <A extends Annotation> Stream<A> annotations(Class<A> repeatable) {
        return Stream.of(method, type, type.getNestHost())
                .flatMap(element -> AnnotationSupport.findRepeatableAnnotations(element, repeatable).stream());
    }
}
