package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.client.ClientConfig;
import io.ngrid.client.Login;
import io.ngrid.client.NGridClients;
import io.ngrid.spring.keys.ClientKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Starts the client of an application, and finds out whether the application has one in place of a node. */
final class Clients {
    private Clients() {}

    static NGridClient start(Section section) {
        return NGridClients.start(config(section));
    }

    private static ClientConfig config(Section section) {
        String addresses = section.required(ClientKeys.ADDRESSES);
        String user = section.required(ClientKeys.USER);
        String password = section.required(ClientKeys.PASSWORD);
        ClientConfig.Builder builder = ClientConfig.builder().connectTimeout(ClientKeys.CONNECT_TIMEOUT);
        var _ = section.readFile(file -> {
            ClientKeys.ALL.forEach(key -> key.reader().accept(file, builder));
            return builder;
        });
        try {
            return builder.addresses(addresses).login(Login.of(user, password)).build();
        } catch (ConfigurationException e) {
            throw new ConfigurationException(section + ": " + e.getMessage(), e);
        }
    }

    /** Whether the bean that the starter uses as its {@link Grid} is a client. It creates no bean. */
    static boolean isClient(ConfigurableListableBeanFactory beans) {
        List<String> nodes = names(beans, NGridNode.class);
        List<String> clients = new ArrayList<>(names(beans, Grid.class));
        clients.removeAll(nodes);
        return clients.stream()
                .anyMatch(name -> nodes.isEmpty()
                        || (beans.containsBeanDefinition(name)
                                && beans.getBeanDefinition(name).isPrimary()));
    }

    static List<String> names(ConfigurableListableBeanFactory beans, Class<?> type) {
        return List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false));
    }

    static final class OnNode implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !isClient(Objects.requireNonNull(context.getBeanFactory()));
        }
    }
}
