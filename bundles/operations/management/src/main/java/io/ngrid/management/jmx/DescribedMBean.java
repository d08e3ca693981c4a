package io.ngrid.management.jmx;

import io.ngrid.management.Description;
import io.ngrid.management.installer.AccessLists;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.NotificationEmitter;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import javax.management.StandardMBean;
import org.jspecify.annotations.Nullable;

/**
 * An MXBean whose metadata comes from the {@link Description}s on its interface. It extends StandardMBean so that the
 * MBean server recognizes it as an MXBean regardless of its class name. Every call through an MBean server must pass the
 * {@link AccessLists}; no attribute is writable.
 */
abstract class DescribedMBean extends StandardMBean {
    /** The methods of an interface by name and arity. */
    private static final Map<Class<?>, Map<String, Method>> METHODS = new ConcurrentHashMap<>();

    /** The metadata by class. It is immutable, and takes more memory than the rest of a bean. */
    private static final Map<Class<?>, MBeanInfo> INFOS = new ConcurrentHashMap<>();

    private volatile ObjectName objectName = ObjectName.WILDCARD;

    protected DescribedMBean(Class<?> type) {
        super(type, true);
    }

    /** Runs an operation and converts its exceptions, because remote clients can deserialize only the JDK's. */
    static <T extends @Nullable Object> T operation(Supplier<T> body) {
        try {
            return body.get();
        } catch (RuntimeException e) {
            throw RemoteErrors.portable(e);
        }
    }

    static void voidOperation(Runnable body) {
        operation(() -> {
            body.run();
            return true;
        });
    }

    @Override
    public ObjectName preRegister(MBeanServer server, ObjectName name) throws Exception {
        objectName = name;
        return super.preRegister(server, name);
    }

    @Override
    public @Nullable Object getAttribute(String attribute)
            throws AttributeNotFoundException, MBeanException, ReflectionException {
        AccessLists.checkRead(objectName, getMBeanInfo(), attribute);
        return super.getAttribute(attribute);
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
        for (String attribute : attributes) {
            AccessLists.checkRead(objectName, getMBeanInfo(), attribute);
        }
        return super.getAttributes(attributes);
    }

    /** Rejects null arguments, which no operation accepts, by name. */
    @Override
    public @Nullable Object invoke(String name, @Nullable Object @Nullable [] arguments, String @Nullable [] signature)
            throws MBeanException, ReflectionException {
        AccessLists.check(objectName, name, arguments, signature);
        int missing = arguments == null ? -1 : Arrays.asList(arguments).indexOf(null);
        if (arguments != null && missing >= 0) {
            method(name, arguments.length).ifPresent(method -> {
                throw new IllegalArgumentException(method.getParameters()[missing].getName() + " must not be null");
            });
        }
        return super.invoke(name, arguments, signature);
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return INFOS.computeIfAbsent(getClass(), type -> buildInfo());
    }

    /**
     * Adds the notifications, which StandardMBean omits, and sorts the operations. JConsole shows them in this order,
     * and would otherwise mix harmless buttons with destructive ones, differently after each restart.
     */
    private MBeanInfo buildInfo() {
        MBeanInfo info = super.getMBeanInfo();
        MBeanOperationInfo[] operations = info.getOperations();
        Arrays.sort(
                operations,
                Comparator.comparing((MBeanOperationInfo operation) -> operation.getImpact() != MBeanOperationInfo.INFO)
                        .thenComparing(MBeanOperationInfo::getName));
        return new MBeanInfo(
                info.getClassName(),
                info.getDescription(),
                info.getAttributes(),
                info.getConstructors(),
                operations,
                this instanceof NotificationEmitter emitter ? emitter.getNotificationInfo() : info.getNotifications(),
                info.getDescriptor());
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

    @Override
    protected String getDescription(MBeanOperationInfo operation, MBeanParameterInfo parameter, int sequence) {
        return method(operation.getName(), operation.getSignature().length)
                .map(method -> method.getParameters()[sequence].getAnnotation(Description.class))
                .map(Description::value)
                .orElse(parameter.getDescription());
    }

    private Optional<Description> describe(String method, int parameters) {
        return method(method, parameters).map(m -> m.getAnnotation(Description.class));
    }

    private Optional<Method> method(String name, int parameters) {
        Map<String, Method> methods = METHODS.computeIfAbsent(
                getMBeanInterface(),
                type -> Arrays.stream(type.getMethods())
                        .collect(Collectors.toMap(
                                method -> method.getName() + "/" + method.getParameterCount(), method -> method)));
        return Optional.ofNullable(methods.get(name + "/" + parameters));
    }
}
