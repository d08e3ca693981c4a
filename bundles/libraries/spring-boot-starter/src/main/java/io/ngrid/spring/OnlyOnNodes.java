package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridNode;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import io.ngrid.spi.settings.ListenerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Refuses the properties and injections that a client cannot honour. */
final class OnlyOnNodes {
    private static final Map<Class<?>, Class<?>> SHARED_TYPES = Map.of(
            NGridNode.class,
            Grid.class,
            DistributedMap.class,
            SharedMap.class,
            DistributedTopic.class,
            SharedTopic.class);

    private static final String ENDPOINT = "management.endpoint.ngrid";
    private static final String EXPOSED = "management.endpoints.web.exposure.include";

    private OnlyOnNodes() {}

    /** Throws a {@link ConfigurationException} that lists all such properties, each with its reason. */
    static void refuseProperties(GridProperties properties, Environment environment) {
        List<String> problems = new ArrayList<>();
        Section node = properties.node();
        for (String key : node.keys()) {
            if (!key.equals(Group.ENABLED) && !key.equals(Group.TEST_NODE)) {
                String remedy = Group.CLIENT.keys().contains(key)
                        ? "set " + properties.client().property(key) + " instead"
                        : "remove it";
                problems.add(node.describe(key, "configures a node; " + remedy));
            }
        }
        properties
                .amqpSections()
                .forEach(section -> problems.add(first(section, "configures the AMQP server, which runs on a node")));
        for (Section schedule : properties.sections(Group.SCHEDULE)) {
            problems.add(first(
                    schedule, "declares a schedule, which needs a node; declare it there, and keep its worker here"));
        }
        for (Section worker : properties.sections(Group.WORKER)) {
            if (worker.has(ListenerSettings.TOPIC)
                    && !worker.has(ListenerSettings.SUBSCRIPTION)
                    && worker.flag(Group.ENABLED, true)) {
                problems.add(worker.describe(
                        ListenerSettings.TOPIC,
                        "asks for a temporary subscription, which needs a node; for a durable one, set "
                                + worker.property(ListenerSettings.SUBSCRIPTION)));
            }
        }
        endpointProperties(Binder.get(environment))
                .forEach(name -> problems.add(name + " asks for the Actuator endpoint ngrid, which only a node has"));
        if (!problems.isEmpty()) {
            throw new ConfigurationException(
                    "This instance is a client, which cannot honour these properties. " + String.join(". ", problems));
        }
    }

    private static String first(Section section, String problem) {
        return section.describe(section.keys().getFirst(), problem);
    }

    /** A client honours the properties that turn the endpoint off, and an exposure of all endpoints that exist. */
    private static List<String> endpointProperties(Binder binder) {
        Map<String, String> own = binder.bind(ENDPOINT, Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        if ("none".equalsIgnoreCase(own.get("access")) || "false".equalsIgnoreCase(own.get("enabled"))) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        own.keySet().forEach(key -> names.add(ENDPOINT + "." + key));
        if (binder.bind(EXPOSED, Bindable.setOf(String.class)).orElse(Set.of()).stream()
                .anyMatch("ngrid"::equalsIgnoreCase)) {
            names.add(EXPOSED);
        }
        return names;
    }

    /** Replaces Spring's report of a missing bean, which would advise the user to define one. */
    static void refuseInjection(DependencyDescriptor point, ConfigurableListableBeanFactory beans) {
        Class<?> wanted = point.getDependencyType();
        Class<?> shared = SHARED_TYPES.get(wanted);
        if (shared != null && point.isRequired() && Clients.names(beans, wanted).isEmpty()) {
            throw new ConfigurationException(
                    point.getMember().getDeclaringClass().getName() + " asks for the type "
                            + wanted.getSimpleName() + ", which only a node has, but this instance is a client; inject "
                            + shared.getName() + " instead");
        }
    }
}
