package io.ngrid.spring;

import static io.ngrid.spring.ListenerProxyTest.proxy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.testing.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SimpleBeanTargetSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** A worker knows the transactions of each manager that is a bean. These managers have no synchronization, so only their events reveal them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionManagersTest {
    static class Manager extends DataSourceTransactionManager {
        private static final long serialVersionUID = 1;

        volatile boolean refusesCommits;

        Manager() {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:");
            setDataSource(database);
            setTransactionSynchronization(SYNCHRONIZATION_NEVER);
        }

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            if (refusesCommits) {
                throw new TransactionSystemException("refused");
            }
            super.doCommit(status);
        }
    }

    static class Factory implements FactoryBean<PlatformTransactionManager> {
        @Override
        public PlatformTransactionManager getObject() {
            return new Manager();
        }

        @Override
        public Class<?> getObjectType() {
            return PlatformTransactionManager.class;
        }
    }

    record Unobservable(PlatformTransactionManager delegate) implements PlatformTransactionManager {
        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            return delegate.getTransaction(definition);
        }

        @Override
        public void commit(TransactionStatus status) {
            delegate.commit(status);
        }

        @Override
        public void rollback(TransactionStatus status) {
            delegate.rollback(status);
        }
    }

    static class Qualified implements QueueListener<String> {
        @Override
        @Transactional("other")
        public void onElement(String element) {}
    }

    static class PartlyTransactional implements QueueListener<String> {
        @Override
        public void onElement(String element) {}

        @Transactional("other")
        public void report() {}
    }

    private final TestNode grid = TestNode.start();
    private final DistributedQueue<String> output = grid.queue("out", Codecs.string());
    private final List<GenericApplicationContext> contexts = new ArrayList<>();

    @AfterAll
    void close() {
        contexts.reversed().forEach(GenericApplicationContext::close);
        grid.close();
    }

    private GenericApplicationContext withoutStarter(Consumer<GenericApplicationContext> beans) {
        GenericApplicationContext context = new GenericApplicationContext();
        contexts.add(context);
        beans.accept(context);
        context.refresh();
        return context;
    }

    private GenericApplicationContext start(Consumer<GenericApplicationContext> beans) {
        return withoutStarter(beans.andThen(context -> {
            context.registerBean(TransactionManagers.class, TransactionManagers::new);
            context.registerBean(ListenerAdvice.class, ListenerAdvice::new);
        }));
    }

    private GenericApplicationContext start(String name, Supplier<PlatformTransactionManager> manager) {
        return start(beans -> beans.registerBean(name, PlatformTransactionManager.class, manager));
    }

    /** Returns the reasons of the dead letters, after the only attempt of one element. */
    private List<String> run(QueueListener<String> listener) {
        DistributedQueue<String> input = grid.queue(
                QueueSettings.of("in-" + UUID.randomUUID(), "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                Codecs.string());
        input.add("a");
        grid.runUntilEmpty(input, listener);
        return input.deadLetters(0, 1).stream().map(DeadLetter::reason).toList();
    }

    private static TransactionTemplate template(GenericApplicationContext context) {
        return new TransactionTemplate(context.getBean("manager", PlatformTransactionManager.class));
    }

    /** The listener looks the manager up, and so creates a lazy one. */
    private void assertObserved(GenericApplicationContext context) {
        DeliveryListener<String> listener = delivery -> template(context).executeWithoutResult(status -> {
            delivery.ack();
            status.setRollbackOnly();
        });
        assertThat(run(listener)).singleElement().asString().contains("a rollback has discarded its acknowledgement");
    }

    private static QueueListener<String> transactional(
            GenericApplicationContext context, QueueListener<String> target) {
        TransactionInterceptor advice = new TransactionInterceptor();
        advice.setTransactionAttributeSource(new AnnotationTransactionAttributeSource());
        advice.setBeanFactory(context.getBeanFactory());
        ProxyFactory factory = new ProxyFactory(target);
        factory.addAdvice(advice);
        return proxy(factory);
    }

    private static PlatformTransactionManager behindProxy(PlatformTransactionManager manager) {
        ProxyFactory factory = new ProxyFactory(manager);
        factory.setInterfaces(PlatformTransactionManager.class);
        return (PlatformTransactionManager) factory.getProxy();
    }

    @Test
    void aManagerIsObservedWheneverItIsCreated() {
        for (Class<?> type : List.of(Manager.class, Factory.class)) {
            Consumer<GenericApplicationContext> eager = beans -> beans.registerBean("manager", type);
            Consumer<GenericApplicationContext> lazy =
                    beans -> beans.registerBean("manager", type, definition -> definition.setLazyInit(true));
            assertObserved(start(eager));
            assertObserved(start(lazy));
            assertObserved(start(eager.andThen(beans -> beans.registerBean(BeanPostProcessor.class, () -> {
                var _ = beans.getBean("manager");
                return new BeanPostProcessor() {};
            }))));
            assertObserved(start(
                    eager.andThen(beans -> beans.addBeanFactoryPostProcessor(factory -> factory.getBean("manager")))));
            for (Consumer<GenericApplicationContext> inParent : List.of(eager, lazy)) {
                assertObserved(start(beans -> beans.setParent(withoutStarter(inParent))));
            }
        }
        assertObserved(start(
                beans -> beans.registerBean("manager", Manager.class, definition -> definition.setScope("prototype"))));
    }

    @Test
    void aRegisteredSingletonIsObserved() {
        assertObserved(start(beans -> beans.getBeanFactory().registerSingleton("manager", new Manager())));

        GenericApplicationContext running = start(beans -> {});
        running.getBeanFactory().registerSingleton("manager", new Manager());
        assertObserved(running);
    }

    @Test
    void aManagerBehindAProxyIsObserved() {
        assertObserved(start("manager", () -> behindProxy(behindProxy(new Manager()))));

        GenericApplicationContext scoped = start(beans -> {
            beans.registerBean(
                    "target",
                    PlatformTransactionManager.class,
                    Manager::new,
                    definition -> definition.setLazyInit(true));
            SimpleBeanTargetSource target = new SimpleBeanTargetSource();
            target.setTargetBeanName("target");
            target.setBeanFactory(beans.getBeanFactory());
            beans.registerBean(
                    "manager",
                    PlatformTransactionManager.class,
                    () -> ProxyFactory.getProxy(PlatformTransactionManager.class, target));
            beans.registerAlias("manager", "other");
        });
        assertThat(run(transactional(scoped, new Qualified()))).isEmpty();
        assertObserved(scoped);
    }

    @Test
    void theApplicationCanReplaceTheListenersOfAManager() {
        GenericApplicationContext context = start("manager", Manager::new);
        assertObserved(context);

        context.getBean(Manager.class).setTransactionExecutionListeners(List.of());

        assertObserved(context);
    }

    @Test
    void aPostProcessorCanReplaceThemDuringACall() {
        assertObserved(start(beans -> {
            beans.registerBean("manager", Manager.class, definition -> definition.setLazyInit(true));
            beans.registerBean(BeanPostProcessor.class, () -> new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof Manager manager) {
                        manager.setTransactionExecutionListeners(List.of());
                    }
                    return bean;
                }
            });
        }));
    }

    @Test
    void theListenersOwnTransactionNeedsNoSynchronization() {
        GenericApplicationContext context = start("manager", Manager::new);
        assertThat(run(transactional(context, new ListenerTransactionTest.Handler(delivery -> {
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                }))))
                .singleElement()
                .asString()
                .contains("its transaction was rolled back");

        QueueListener<String> acknowledging =
                transactional(context, new ListenerTransactionTest.Handler(Delivery::ack));
        assertThat(run(acknowledging)).isEmpty();
        context.getBean(Manager.class).refusesCommits = true;
        assertThat(run(acknowledging)).singleElement().asString().contains("refused");

        assertThat(run(element -> assertThat(
                                catchThrowable(() -> template(context).executeWithoutResult(status -> {})))
                        .hasMessage("refused")))
                .isEmpty();
    }

    @Test
    void anInnerRollbackNeedsNoSynchronization() {
        GenericApplicationContext context = start("manager", Manager::new);
        DeliveryListener<String> listener = delivery -> template(context).executeWithoutResult(outer -> {
            for (int propagation :
                    new int[] {TransactionDefinition.PROPAGATION_NESTED, TransactionDefinition.PROPAGATION_REQUIRES_NEW
                    }) {
                TransactionTemplate inner = template(context);
                inner.setPropagationBehavior(propagation);
                inner.executeWithoutResult(status -> delivery.addToAck(output.offering("kept")));
                inner.executeWithoutResult(status -> {
                    delivery.addToAck(output.offering("discarded"));
                    status.setRollbackOnly();
                });
            }
        });

        assertThat(run(listener)).isEmpty();
        assertThat(output).containsExactly("kept", "kept");
    }

    @Test
    void onlyAListenerThatAnUnobservableManagerAdvisesIsRefused() {
        GenericApplicationContext context = start(beans -> {
            beans.registerBean("manager", Manager.class, definition -> definition.setPrimary(true));
            beans.registerBean(
                    "other", PlatformTransactionManager.class, () -> behindProxy(new Unobservable(new Manager())));
        });

        assertThat(run(transactional(context, new ListenerTransactionTest.Handler(delivery -> {}))))
                .isEmpty();
        assertThat(run(transactional(context, new PartlyTransactional()))).isEmpty();
        assertThatThrownBy(() -> run(transactional(context, new Qualified())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(Unobservable.class.getName() + " does not report its commits");
        assertThatThrownBy(() -> Applications.run(
                        beans -> beans.registerBean(
                                "w", QueueListener.class, () -> transactional(context, new Qualified())),
                        Applications.TEST_NODE,
                        "ngrid.queue.in.codec=string\nngrid.worker.w.queue=in"))
                .hasMessageContaining("ngrid.worker.w has a listener whose transaction manager");
    }
}
