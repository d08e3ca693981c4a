package io.ngrid.services;

import io.ngrid.api.DistributedQueue;
import io.ngrid.runtime.ContainerProblem;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.service.component.runtime.dto.ReferenceDTO;

/**
 * Finds the components that have {@code @Reference} on a field or constructor parameter of the type {@link DistributedQueue}. The application's
 * build takes that for a collection of services, so the component never gets its queue.
 */
@Component(
        service = {},
        immediate = true)
public final class FieldInjections {
    private final BundleContext context;
    private final SetupProblems problems;

    @Activate
    public FieldInjections(BundleContext context, @Reference GridServices grid) {
        this.context = context;
        this.problems = grid.problems();
    }

    /** The runtime updates its service properties when its components change. */
    @Reference(updated = "check")
    void check(ServiceComponentRuntime runtime) {
        List<ContainerProblem> found = new ArrayList<>();
        for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs()) {
            for (ReferenceDTO reference : component.references) {
                if (reference.cardinality.endsWith("n") && isQueue(component, reference)) {
                    found.add(problem(component, reference));
                }
            }
        }
        problems.setInjections(found);
    }

    private boolean isQueue(ComponentDescriptionDTO component, ReferenceDTO reference) {
        Bundle bundle = context.getBundle(component.bundle.id);
        Integer parameter = reference.parameter;
        try {
            // Loading a class can activate its bundle, so only those of NGrid's applications are loaded.
            if (bundle == null
                    || (reference.field == null && parameter == null)
                    || !Objects.toString(bundle.getHeaders("").get(Constants.IMPORT_PACKAGE))
                            .contains(DistributedQueue.class.getPackageName())) {
                return false;
            }
            Class<?> type = bundle.loadClass(component.implementationClass);
            return parameter == null
                    ? fieldType(type, reference.field) == DistributedQueue.class
                    : Stream.of(type.getConstructors())
                            .anyMatch(each -> each.getParameterCount() == component.init
                                    && each.getParameterTypes()[parameter] == DistributedQueue.class);
        } catch (ClassNotFoundException | LinkageError | IllegalStateException unusable) {
            return false; // the runtime reports such a component, or its bundle was uninstalled meanwhile
        }
    }

    private static @Nullable Class<?> fieldType(Class<?> owner, String name) {
        return Stream.<Class<?>>iterate(owner, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.getName().equals(name))
                .<Class<?>>map(Field::getType)
                .findFirst()
                .orElse(null);
    }

    private static ContainerProblem problem(ComponentDescriptionDTO component, ReferenceDTO reference) {
        String variable = Objects.requireNonNullElse(reference.field, "queue");
        String element = reference.interfaceName.replaceFirst(".*[.$]", "").replace("DistributedQueue", "E");
        return new ContainerProblem(
                ContainerProblem.Kind.QUEUE_NOT_INJECTED,
                "",
                component.name + " " + reference.name,
                "component " + component.name + " of bundle " + component.bundle.symbolicName + " gets no queue in its "
                        + (reference.field == null ? "constructor" : "field " + reference.field)
                        + ". Use a method instead: @Reference(target = \""
                        + Objects.requireNonNullElse(reference.target, "(ngrid.queue=" + variable + ")")
                        + "\") void set"
                        + variable.substring(0, 1).toUpperCase(Locale.ROOT) + variable.substring(1)
                        + "(DistributedQueue<" + element + "> "
                        + variable + ") { this." + variable + " = " + variable + "; }");
    }

    @Deactivate
    void deactivate() {
        problems.setInjections(List.of());
    }
}
