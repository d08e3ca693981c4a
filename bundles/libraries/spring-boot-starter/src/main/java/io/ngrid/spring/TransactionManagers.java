package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.runtime.worker.ListenerTransactions;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.DefaultAdvisorChainFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the transaction managers, and keeps {@link TransactionEvents} among their listeners. Spring Boot would add a listener only to the managers
 * that it creates itself. A worker does not know its context, so the managers of all contexts are kept together, and weakly.
 */
final class TransactionManagers implements BeanFactoryPostProcessor, SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionManagers.class);
    private static final Set<ConfigurableTransactionManager> MANAGERS =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** The number of singletons that each factory had when it was last searched. */
    private static final Map<ConfigurableListableBeanFactory, Integer> FACTORIES =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** A bean that is created during a listener's call can be a manager, or can replace the listeners of one. */
    private static final BeanPostProcessor CREATIONS = new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            var _ = observe(bean);
            if (ListenerTransactions.current() != null) {
                listenToAll();
            }
            return bean;
        }
    };

    private final List<ConfigurableListableBeanFactory> hierarchy = new ArrayList<>();

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory own) {
        for (BeanFactory each = own;
                each instanceof ConfigurableListableBeanFactory factory;
                each = factory.getParentBeanFactory()) {
            factory.addBeanPostProcessor(CREATIONS);
            hierarchy.add(factory);
            FACTORIES.put(factory, -1);
        }
        // The transaction of a manager that is no bean is noticed when the listener uses its delivery.
        ListenerTransactions.setFramework(TransactionManagers::refresh, () -> {
            var _ = TransactionWatch.current();
        });
    }

    @Override
    public void afterSingletonsInstantiated() {
        // This moves it behind the application's post-processors, which can replace a manager's listeners too.
        hierarchy.forEach(factory -> factory.addBeanPostProcessor(CREATIONS));
        refresh();
    }

    /** No event reports that the application has registered a singleton, or has replaced a manager's listeners. */
    private static void refresh() {
        for (ConfigurableListableBeanFactory factory :
                FACTORIES.keySet().toArray(new ConfigurableListableBeanFactory[0])) {
            int singletons = factory.getSingletonCount();
            if (FACTORIES.getOrDefault(factory, -1) != singletons) {
                search(factory);
                FACTORIES.put(factory, singletons);
            }
        }
        listenToAll();
    }

    private static void listenToAll() {
        for (ConfigurableTransactionManager manager : MANAGERS.toArray(new ConfigurableTransactionManager[0])) {
            listenTo(manager);
        }
    }

    private static void search(ConfigurableListableBeanFactory factory) {
        for (String name : factory.getSingletonNames()) {
            try {
                // The names include those of beans in creation. For a FactoryBean, these calls refer to its product.
                if (factory.containsSingleton(name)
                        && factory.isTypeMatch(name, TransactionManager.class)
                        && factory.isSingleton(name)) {
                    var _ = observe(factory.getBean(name));
                }
            } catch (BeansException e) {
                LOG.debug("the bean {} is unavailable, so it cannot begin a transaction", name, e);
            }
        }
    }

    /** Returns false unless the bean is a manager that reports its transactions. A lazy or scoped target is observed when it is created. */
    private static boolean observe(@Nullable Object bean) {
        if (!(bean instanceof PlatformTransactionManager)) {
            return false;
        } else if (bean instanceof Advised) {
            return observe(AopProxyUtils.getSingletonTarget(bean));
        } else if (bean instanceof ConfigurableTransactionManager manager) {
            MANAGERS.add(manager);
            listenTo(manager);
            return true;
        }
        return false;
    }

    /** Replaces the collection, because other threads may be iterating over it. */
    private static void listenTo(ConfigurableTransactionManager manager) {
        if (!manager.getTransactionExecutionListeners().contains(TransactionEvents.INSTANCE)) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.addFirst(TransactionEvents.INSTANCE);
            manager.setTransactionExecutionListeners(listeners);
        }
    }

    /** Observes the managers that advise a listener's method, and throws a {@link ConfigurationException} if that is impossible. */
    static void requireObserved(Object listener, Method handler, String source) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(listener);
        for (Object each = listener; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
            for (Object interceptor : DefaultAdvisorChainFactory.INSTANCE.getInterceptorsAndDynamicInterceptionAdvice(
                    proxy, handler, type)) {
                Object manager = interceptor instanceof TransactionAspectSupport advice
                        ? managerOf(advice, handler, type)
                        : null;
                if (manager != null && !observeTarget(manager)) {
                    throw new ConfigurationException(source + " has a listener whose transaction manager "
                            + AopProxyUtils.ultimateTargetClass(manager).getName()
                            + " does not report its commits, so a rollback could lose elements; use a manager that extends"
                            + " AbstractPlatformTransactionManager, such as the one to which it delegates");
                }
            }
        }
    }

    /** Creates a lazy or scoped manager, because its declared type may be only an interface. */
    private static boolean observeTarget(@Nullable Object manager) {
        if (!(manager instanceof Advised proxy)) {
            return observe(manager);
        }
        try {
            TargetSource source = proxy.getTargetSource();
            Object target = source.getTarget();
            boolean observed = observeTarget(target);
            if (target != null) {
                source.releaseTarget(target);
            }
            return observed;
        } catch (Exception e) {
            LOG.debug("a transaction manager is unavailable outside a listener, and is observed when it is created", e);
            return true;
        }
    }

    /** Asks the advice itself, because a copy of its rules for qualifiers and defaults could select another manager. */
    private static @Nullable Object managerOf(TransactionAspectSupport advice, Method handler, Class<?> type) {
        TransactionAttributeSource attributes = advice.getTransactionAttributeSource();
        TransactionAttribute attribute = attributes == null ? null : attributes.getTransactionAttribute(handler, type);
        if (attribute == null) {
            return null;
        }
        Method determine = Objects.requireNonNull(ReflectionUtils.findMethod(
                TransactionAspectSupport.class,
                "determineTransactionManager",
                TransactionAttribute.class,
                Class.class));
        ReflectionUtils.makeAccessible(determine);
        try {
            return ReflectionUtils.invokeMethod(determine, advice, attribute, type);
        } catch (NoSuchBeanDefinitionException e) {
            return null; // each call of the listener fails with this exception, until the manager is registered
        }
    }
}
