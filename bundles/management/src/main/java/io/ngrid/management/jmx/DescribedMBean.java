package io.ngrid.management.jmx;

import io.ngrid.api.NGridException;
import io.ngrid.management.Description;
import io.ngrid.spi.storage.StorageException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.StandardMBean;

/**
 * An MXBean whose metadata comes from the {@link Description}s on its interface. It extends StandardMBean so that the
 * JMX whiteboard recognizes it as an MXBean regardless of its class name.
 */
abstract class DescribedMBean extends StandardMBean {
    protected DescribedMBean(Class<?> type) {
        super(type, true);
    }

    /** Runs an operation and converts NGrid's exceptions, because remote clients can deserialize only the JDK's. */
    static <T> T operation(Supplier<T> body) {
        try {
            return body.get();
        } catch (NGridException | StorageException e) {
            throw new IllegalStateException(e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    @Override
    protected String getDescription(MBeanInfo info) {
        Description description = getMBeanInterface().getAnnotation(Description.class);
        return description == null ? super.getDescription(info) : description.value();
    }

    @Override
    protected String getDescription(MBeanAttributeInfo info) {
        return describe((info.isIs() ? "is" : "get") + info.getName(), 0)
                .map(Description::value)
                .orElseGet(() -> super.getDescription(info));
    }

    @Override
    protected String getDescription(MBeanOperationInfo info) {
        return describe(info.getName(), info.getSignature().length)
                .map(Description::value)
                .orElseGet(() -> super.getDescription(info));
    }

    @Override
    protected int getImpact(MBeanOperationInfo info) {
        boolean reads = describe(info.getName(), info.getSignature().length)
                .map(Description::reads)
                .orElse(false);
        return reads ? MBeanOperationInfo.INFO : MBeanOperationInfo.ACTION;
    }

    @Override
    protected String getParameterName(MBeanOperationInfo operation, MBeanParameterInfo parameter, int sequence) {
        return method(operation.getName(), operation.getSignature().length)
                .map(method -> method.getParameters()[sequence].getName())
                .orElse(parameter.getName());
    }

    private Optional<Description> describe(String method, int parameters) {
        return method(method, parameters).map(m -> m.getAnnotation(Description.class));
    }

    private Optional<Method> method(String name, int parameters) {
        return Arrays.stream(getMBeanInterface().getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters)
                .findFirst();
    }
}
