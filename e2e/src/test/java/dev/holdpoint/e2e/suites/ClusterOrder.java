package dev.holdpoint.e2e.suites;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Order;

/** Groups the classes by their {@link SharedCluster}, so that one cluster runs at a time. Within a group, {@link Order} decides. */
public final class ClusterOrder extends ClassOrderer.OrderAnnotation {
    @Override
    public void orderClasses(ClassOrdererContext context) {
        super.orderClasses(context);
        context.getClassDescriptors().sort(Comparator.comparing(ClusterOrder::cluster));
    }

    private static String cluster(ClassDescriptor tests) {
        return SharedCluster.of(tests.getTestClass()).map(Class::getName).orElse("");
    }
}
