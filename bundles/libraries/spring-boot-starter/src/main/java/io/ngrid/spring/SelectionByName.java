package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.Escapes;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;

/**
 * Makes a declared object the only candidate for a parameter or field that names it. Spring alone would prefer a primary bean, or one with
 * better type arguments, and it knows the name only if no other bean has it. The elements would then go to the wrong queue.
 */
final class SelectionByName extends ContextAnnotationAutowireCandidateResolver {
    private final DefaultListableBeanFactory beans;
    private final AutowireCandidateResolver previous;
    private final List<Declaration<?>> declarations;
    private final boolean onClient;

    SelectionByName(DefaultListableBeanFactory beans, List<Declaration<?>> declarations, boolean onClient) {
        this.onClient = onClient;
        this.beans = beans;
        this.previous = beans.getAutowireCandidateResolver();
        this.declarations = declarations;
    }

    @Override
    public boolean isAutowireCandidate(BeanDefinitionHolder bean, DependencyDescriptor point) {
        Class<?> wanted = point.getDependencyType();
        List<Declaration<?>> possible = declarations.stream()
                .filter(each -> wanted != Object.class && wanted.isAssignableFrom(each.kind()))
                .toList();
        if (possible.isEmpty() || !takesOneBean(point)) {
            return super.isAutowireCandidate(bean, point);
        }
        Optional<Declaration<?>> named = named(possible, point);
        if (named.isPresent() && named.get().fits(point.getResolvableType())) {
            return bean.matchesName(named.get().beanName());
        }
        if (named.isPresent()
                && (wanted == named.get().kind() || wanted == named.get().sharedKind())) {
            // Another queue with the requested type arguments is not the one that was meant.
            if (point.isRequired() && written(point).toClass() == wanted) {
                throw new ConfigurationException(
                        named.get().section() + " is a " + named.get().type()
                                + ", so it cannot be injected as " + point.getResolvableType()
                                + "; correct the type arguments, or its codec and classes");
            }
            return false;
        }
        return super.isAutowireCandidate(bean, point) && !(isDeclared(bean.getBeanName()) && givesWay(point));
    }

    private Optional<Declaration<?>> named(List<Declaration<?>> possible, DependencyDescriptor point) {
        String name = isQualified(point) ? getSuggestedName(point) : point.getDependencyName();
        if (name == null
                || (beans.containsBean(name)
                        && !isDeclared(name)
                        && beans.isTypeMatch(name, point.getDependencyType()))) {
            return Optional.empty();
        }
        return Stream.<Predicate<Declaration<?>>>of(
                        each -> each.name().equals(name) || each.name().equals(Escapes.ofInput(name)),
                        each -> each.section().label().equals(name),
                        each -> !isQualified(point)
                                && Group.relaxed(each.section().label()).equals(Group.relaxed(name)))
                .map(spelling -> possible.stream().filter(spelling).toList())
                .filter(matches -> matches.size() == 1)
                .<Declaration<?>>map(matches -> matches.getFirst())
                .findFirst();
    }

    /** The qualifier of a setter applies to its parameter, but that of a bean method does not. */
    private boolean isQualified(DependencyDescriptor point) {
        MethodParameter parameter = point.getMethodParameter();
        Method method = parameter == null ? null : parameter.getMethod();
        return hasQualifier(point)
                || (method != null
                        && method.getReturnType() == void.class
                        && method.isAnnotationPresent(Qualifier.class));
    }

    /**
     * If only the type selects, a declared bean gives way to the application's own, as an auto-configured one does. A request for any map or
     * collection, which a library may make, does not mean one in the cluster.
     */
    private boolean givesWay(DependencyDescriptor point) {
        Class<?> wanted = point.getDependencyType();
        if (isQualified(point)) {
            return false;
        }
        return Set.of(Map.class, Collection.class, Iterable.class).contains(wanted)
                || (written(point).toClass() == wanted
                        && Stream.of(beans.getBeanNamesForType(point.getResolvableType(), true, false))
                                .anyMatch(name -> !isDeclared(name)));
    }

    private boolean isDeclared(String name) {
        List<String> aliases = List.of(beans.getAliases(name));
        return declarations.stream()
                .map(Declaration::beanName)
                .anyMatch(own -> own.equals(name) || aliases.contains(own));
    }

    /** True for the type itself, and for an {@code Optional} or a provider of it, but not for a list of such beans. */
    private static boolean takesOneBean(DependencyDescriptor point) {
        ResolvableType written = written(point);
        return written.toClass() == point.getDependencyType()
                || (!Collection.class.isAssignableFrom(written.toClass())
                        && written.getGeneric(0).toClass() == point.getDependencyType());
    }

    private static ResolvableType written(DependencyDescriptor point) {
        Field field = point.getField();
        return ResolvableType.forType(
                field != null
                        ? field.getGenericType()
                        : Objects.requireNonNull(point.getMethodParameter()).getGenericParameterType());
    }

    /** Spring Data's deferred repositories depend on the resolver that it has installed. */
    @Override
    public @Nullable Object getLazyResolutionProxyIfNecessary(DependencyDescriptor point, @Nullable String beanName) {
        return previous.getLazyResolutionProxyIfNecessary(point, beanName);
    }

    /** Spring calls this method for every injection, even if no bean is a candidate. */
    @Override
    public @Nullable Object getSuggestedValue(DependencyDescriptor point) {
        if (onClient) {
            OnlyOnNodes.refuseInjection(point, beans);
        }
        return previous.getSuggestedValue(point);
    }

    /** Spring copies a resolver by reflection for another bean factory, which does not have the declared beans. */
    @Override
    public AutowireCandidateResolver cloneIfNecessary() {
        return previous.cloneIfNecessary();
    }
}
