package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.spring.DatabaseApplication.Sale;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.framework.Advised;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** No element is acknowledged if a transaction of its listener has failed unnoticed. Each element has one attempt. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenerTransactionTest {
    /** A bean whose method is a transaction. */
    static class Handler implements DeliveryListener<String> {
        private final Consumer<Delivery<String>> body;

        Handler(Consumer<Delivery<String>> body) {
            this.body = body;
        }

        @Override
        @Transactional
        public void onDelivery(Delivery<String> delivery) {
            body.accept(delivery);
        }
    }

    /** A bean whose method is one transaction for a batch. It rolls back without an exception if it meets the element "bad". */
    static class Batches implements BatchListener<String> {
        private final DistributedQueue<String> output;

        Batches(DistributedQueue<String> output) {
            this.output = output;
        }

        @Override
        @Transactional
        public void onBatch(List<Delivery<String>> batch) {
            for (Delivery<String> delivery : batch) {
                delivery.addToAck(output.offering(delivery.element()));
                if (delivery.element().equals("bad")) {
                    rollBackSilently();
                }
            }
        }
    }

    private final ConfigurableApplicationContext context = DatabaseApplication.run("");
    private final NGridNode node = context.getBean(NGridNode.class);
    private final TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
    private final List<Object> seen = new CopyOnWriteArrayList<>();
    private DistributedQueue<String> input;
    private DistributedQueue<String> output;

    @BeforeEach
    void createQueues() {
        createQueues(node);
        seen.clear();
    }

    private void createQueues(NGridNode target) {
        input = target.queue(
                QueueSettings.of("in-" + UUID.randomUUID(), "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                Codecs.string());
        output = target.queue("out-" + UUID.randomUUID(), Codecs.string());
    }

    @AfterAll
    void close() {
        context.close();
    }

    @SuppressWarnings("unchecked")
    static QueueListener<String> bean(ConfigurableApplicationContext owner, QueueListener<String> listener) {
        return (QueueListener<String>) owner.getAutowireCapableBeanFactory().initializeBean(listener, "listener");
    }

    /** Returns the reasons of the dead letters. */
    private List<String> run(QueueListener<String> listener, String... elements) {
        List<OfferResult> offers = input.offerAll(List.of(elements), element -> OfferOptions.NONE);
        try (QueueConsumer unused = input.consume(ConsumerSettings.DEFAULT, listener)) {
            await().until(() -> offers.stream().noneMatch(offer -> isStored(offer.sequence())));
        }
        return input.deadLetters(0, 10).stream().map(DeadLetter::reason).toList();
    }

    private boolean isStored(long sequence) {
        return input.admin()
                .get(sequence)
                .filter(each -> each.state() != ElementState.DEAD)
                .isPresent();
    }

    private List<String> inTransaction(Consumer<Delivery<String>> body) {
        return run(bean(context, new Handler(body)), "a");
    }

    private List<String> withoutTransaction(DeliveryListener<String> listener) {
        return run(listener, "a");
    }

    private static void rollBackSilently() {
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }

    private static void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }

    private void inner(int propagation, Consumer<TransactionStatus> body) {
        TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        template.setPropagationBehavior(propagation);
        template.executeWithoutResult(body);
    }

    @Test
    void anAcknowledgementTakesEffectAfterTheCommit() {
        assertThat(inTransaction(delivery -> {
                    delivery.ack();
                    seen.add(isStored(delivery.sequence()));
                    afterCommit(() -> seen.add(isStored(delivery.sequence())));
                }))
                .isEmpty();
        assertThat(seen).containsExactly(true, false);
    }

    @Test
    void aRollbackDiscardsEveryKindOfAcknowledgement() {
        List<Consumer<Delivery<String>>> kinds = List.of(
                delivery -> {},
                Delivery::ack,
                delivery -> delivery.ackAsync().join(),
                delivery -> CompletableFuture.runAsync(delivery::ack).join(),
                delivery -> delivery.addToAck(output.offering("lost")),
                delivery -> inner(PROPAGATION_REQUIRES_NEW, status -> delivery.ack()));
        for (Consumer<Delivery<String>> kind : kinds) {
            createQueues();
            assertThat(inTransaction(kind.andThen(delivery -> rollBackSilently())))
                    .singleElement()
                    .asString()
                    .contains("its transaction was rolled back");
            assertThat(output).isEmpty();
        }
    }

    @Test
    void aCommittedAcknowledgementSurvivesALaterException() {
        for (Consumer<Delivery<String>> kind : List.<Consumer<Delivery<String>>>of(
                Delivery::ack, each -> each.ackAsync().join())) {
            assertThat(withoutTransaction(delivery -> {
                        transactions.executeWithoutResult(status -> kind.accept(delivery));
                        throw new IllegalStateException("later");
                    }))
                    .isEmpty();
        }
    }

    @Test
    void aCommitThatHibernateFailsKeepsTheElement() {
        try (ConfigurableApplicationContext jpa = DatabaseApplication.run("", DatabaseApplication.Jpa.class)) {
            createQueues(jpa.getBean(NGridNode.class));
            EntityManager entities =
                    SharedEntityManagerCreator.createSharedEntityManager(jpa.getBean(EntityManagerFactory.class));
            Handler handler = new Handler(delivery -> {
                entities.persist(Sale.of(delivery.element()));
                if (delivery.element().endsWith("ack")) {
                    delivery.ack();
                } else {
                    delivery.addToAck(output.offering(delivery.element()));
                }
            });

            assertThat(run(bean(jpa, handler), "long ack", "long parts", "ack", "parts"))
                    .hasSize(2);
            assertThat(output).containsExactly("parts");
        }
    }

    @Test
    void stepsThatAcknowledgeAreRefused() {
        List<Consumer<Delivery<String>>> kinds = List.of(
                delivery -> delivery.ackWith(output.offering("a")),
                delivery -> node.atomically(delivery.acking(), output.offering("a")),
                delivery -> node.atomicallyAsync(List.of(delivery.acking())).join());
        for (Consumer<Delivery<String>> kind : kinds) {
            createQueues();
            assertThat(inTransaction(kind)).singleElement().asString().contains("addToAck");
            assertThat(output).isEmpty();
        }
    }

    @Test
    void callbacksAfterTheCommitAndReadOnlyTransactionsAreExempt() {
        assertThat(inTransaction(delivery -> afterCommit(() -> delivery.ackWith(output.offering("callback")))))
                .isEmpty();
        TransactionTemplate readOnly = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        readOnly.setReadOnly(true);
        assertThat(withoutTransaction(
                        delivery -> readOnly.executeWithoutResult(status -> delivery.ackWith(output.offering("read")))))
                .isEmpty();

        assertThat(output).containsExactly("callback", "read");
    }

    @Test
    void anInnerRollbackDiscardsOnlyItsOwnParts() {
        assertThat(inTransaction(delivery -> {
                    delivery.addToAck(output.offering("outer"));
                    for (int propagation : new int[] {PROPAGATION_NESTED, PROPAGATION_REQUIRES_NEW}) {
                        inner(propagation, status -> delivery.addToAck(output.offering("kept")));
                        inner(propagation, status -> {
                            delivery.addToAck(output.offering("discarded"));
                            status.setRollbackOnly();
                        });
                    }
                }))
                .isEmpty();
        assertThat(output).containsExactly("outer", "kept", "kept");
    }

    @Test
    void aListenerCanRepeatItsTransactionOrHandleItsFailure() {
        assertThat(withoutTransaction(delivery -> {
                    for (String attempt : List.of("first", "second")) {
                        transactions.executeWithoutResult(status -> {
                            delivery.addToAck(output.offering(attempt));
                            if (attempt.equals("first")) {
                                status.setRollbackOnly();
                            }
                        });
                    }
                }))
                .isEmpty();
        assertThat(output).containsExactly("second");

        assertThat(withoutTransaction(
                        delivery -> transactions.executeWithoutResult(TransactionStatus::setRollbackOnly)))
                .isEmpty();
    }

    @Test
    void aRollbackThatReachesTheApplicationAsAnExceptionIsItsDecision() {
        Runnable doomed = () -> transactions.executeWithoutResult(
                outer -> transactions.executeWithoutResult(TransactionStatus::setRollbackOnly));

        assertThat(withoutTransaction(delivery -> seen.add(catchThrowable(doomed::run))))
                .isEmpty();
        assertThat(seen).singleElement().isInstanceOf(UnexpectedRollbackException.class);
        assertThat(withoutTransaction(delivery -> doomed.run())).hasSize(1);
        createQueues();
        assertThat(inTransaction(delivery -> transactions.executeWithoutResult(TransactionStatus::setRollbackOnly)))
                .singleElement()
                .asString()
                .contains("rollback-only");
    }

    @Test
    void aTransactionOfAnotherClassDoesNotSpanTheListener() {
        TransactionTemplate named = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        named.setName("Shipper.onElement");

        assertThat(withoutTransaction(delivery -> named.executeWithoutResult(TransactionStatus::setRollbackOnly)))
                .isEmpty();
    }

    @Test
    void aBeanBehindALambdaKeepsItsRules() {
        QueueListener<String> bean = bean(context, new Handler(delivery -> rollBackSilently()));

        assertThat(withoutTransaction(bean::onDelivery)).hasSize(1);
    }

    private QueueListener<String> intercepted(MethodInterceptor outer, Consumer<Delivery<String>> body) {
        QueueListener<String> bean = bean(context, new Handler(body));
        ((Advised) bean).addAdvice(0, outer);
        return bean;
    }

    @Test
    void anInterceptorCanRepeatTheListenersTransactionOrHandleItsFailure() {
        Consumer<Delivery<String>> failingOnce = delivery -> {
            delivery.addToAck(output.offering("run " + seen.size()));
            seen.add("run");
            if (seen.size() == 1) {
                rollBackSilently();
                throw new IllegalStateException("busy");
            }
        };
        assertThat(run(intercepted(ListenerProxyTest.RETRY, failingOnce), "a")).isEmpty();

        Consumer<Delivery<String>> failing = delivery -> {
            delivery.ack();
            throw new IllegalStateException("busy");
        };
        assertThat(run(intercepted(ListenerProxyTest.fallback(output), failing), "b"))
                .isEmpty();
        assertThat(output).containsExactly("run 1", "fallback");
    }

    @Test
    void anInterceptorThatOnlyCatchesTheExceptionFailsTheAttempt() {
        MethodInterceptor swallowing = call -> {
            seen.add(catchThrowable(call::proceed));
            return null;
        };
        Consumer<Delivery<String>> failing = delivery -> {
            throw new IllegalStateException("busy");
        };

        assertThat(run(intercepted(swallowing, failing), "a"))
                .singleElement()
                .asString()
                .contains("rollback");
    }

    @Test
    void anInterceptorCanContinueTheCallOnAnotherThread() {
        MethodInterceptor timeLimit = call -> CompletableFuture.runAsync(
                        () -> assertThat(catchThrowable(call::proceed)).isNull())
                .join();

        assertThat(run(intercepted(timeLimit, delivery -> rollBackSilently()), "a"))
                .singleElement()
                .asString()
                .contains("rolled back");
    }

    /** Does what AspectJ weaves into a class. */
    @Test
    void aListenerWithoutAProxyCanHaveItsOwnTransaction() {
        QueueListener<String> woven = new QueueListener<>() {
            @Override
            public void onElement(String element) {
                TransactionTemplate own = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                own.setName(getClass().getName() + ".onElement");
                own.executeWithoutResult(TransactionStatus::setRollbackOnly);
            }
        };

        try (QueueConsumer _ = input.consume(ConsumerSettings.DEFAULT, woven)) {
            input.add("a");
            await().until(() -> !input.deadLetters(0, 1).isEmpty());
        }
    }

    @Test
    void aManagerThatIsNoBeanIsNoticed() {
        TransactionTemplate own =
                new TransactionTemplate(new DataSourceTransactionManager(context.getBean(DataSource.class)));
        assertThat(withoutTransaction(delivery -> own.executeWithoutResult(status -> {
                    delivery.ack();
                    status.setRollbackOnly();
                })))
                .singleElement()
                .asString()
                .contains("a rollback has discarded its acknowledgement");
    }

    @Test
    void aListenerThatSwallowsTheRefusalLosesNoPart() {
        long sequence = input.offer("a", OfferOptions.NONE).sequence();
        Handler handler =
                new Handler(delivery -> seen.add(catchThrowable(() -> delivery.ackWith(output.offering("a")))));
        try (QueueConsumer unused = input.consume(ConsumerSettings.DEFAULT, bean(context, handler))) {
            await().until(() -> !seen.isEmpty());
        }

        assertThat(isStored(sequence)).isTrue();
    }

    @Test
    void onlyTheElementThatRollsABatchBackFails() {
        assertThat(run(bean(context, new Batches(output)), "a", "bad", "c")).hasSize(1);
        assertThat(output).containsExactly("a", "c");
    }

    @Test
    void aTransactionForEachElementOfABatchRepeatsNoOther() {
        BatchListener<String> listener =
                batch -> batch.forEach(delivery -> transactions.executeWithoutResult(status -> {
                    seen.add(delivery.element());
                    delivery.addToAck(output.offering(delivery.element()));
                    if (delivery.element().equals("bad")) {
                        status.setRollbackOnly();
                    }
                }));

        assertThat(run(listener, "a", "bad", "c")).hasSize(1);
        assertThat(seen).containsExactly("a", "bad", "c");
        assertThat(output).containsExactly("a", "c");
    }
}
