package io.ngrid.spring;

import io.ngrid.api.Grid;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/** Registers a bean for each declared queue, topic and map. */
final class DeclaredBeans implements BeanDefinitionRegistryPostProcessor {
    private final GridProperties properties;
    private final Environment environment;
    private final Map<Declaration<?>, Object> handles = new ConcurrentHashMap<>();
    private List<Declaration<?>> declarations = List.of();
    private boolean onClient;

    DeclaredBeans(GridProperties properties, Environment environment) {
        this.properties = properties;
        this.environment = environment;
    }

    GridProperties properties() {
        return properties;
    }

    List<Declaration<?>> declarations() {
        return declarations;
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
        onClient = Clients.isClient(beans);
        if (onClient) {
            OnlyOnNodes.refuseProperties(properties, environment);
        } else if (properties.wantsClient()) {
            Section client = properties.client();
            throw client.error(
                    client.keys().getFirst(),
                    "configures a client, but the application has a node, as its own bean or from its ahead-of-time build");
        }
        declarations = Declaration.all(properties, beans, onClient);
        for (Declaration<?> declared : declarations) {
            ResolvableType type = declared.type();
            RootBeanDefinition definition = new RootBeanDefinition(Handle.class);
            definition.setInstanceSupplier(() -> new Handle(handle(declared), type.toClass()));
            definition.setTargetType(ResolvableType.forClassWithGenerics(FactoryBean.class, type));
            definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, type);
            // This class also runs after an ahead-of-time build, and then sees the properties of that start.
            definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
            definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, declared.name()));
            // Spring's mocks find no alias, so the plain name is preferred. Another bean, or a map, may have it.
            String name = registry.isBeanNameInUse(declared.name()) ? declared.beanName() : declared.name();
            registry.registerBeanDefinition(name, definition);
            registry.registerAlias(name, declared.beanName());
        }
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if ((onClient || !declarations.isEmpty()) && beans instanceof DefaultListableBeanFactory factory) {
            factory.setAutowireCandidateResolver(new SelectionByName(factory, declarations, onClient));
        }
    }

    /** Opens the object once, and returns it even if a test has replaced its bean with a mock. */
    Object handle(Declaration<?> declared) {
        Object handle = handles.get(declared);
        if (handle == null) { // not computeIfAbsent, because the bean of a codec may inject another handle
            handle = declared.open(declared.beans().getBean(Grid.class));
            handles.put(declared, handle);
        }
        return handle;
    }

    /**
     * Spring manages no life cycle for the product of a factory. Otherwise, JPA's post-processor would call {@code hashCode}, which reads a
     * whole map and needs a quorum.
     */
    static final class Handle implements FactoryBean<Object> {
        private final Object handle;
        private final Class<?> type;

        Handle(Object handle, Class<?> type) {
            this.handle = handle;
            this.type = type;
        }

        @Override
        public Object getObject() {
            return handle;
        }

        @Override
        public Class<?> getObjectType() {
            return type;
        }
    }
}
