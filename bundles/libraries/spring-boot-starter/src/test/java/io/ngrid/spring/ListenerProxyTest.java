package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.testing.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.aspectj.annotation.AspectJProxyFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Async;

/** A worker calls its listener through the advice of a proxy, and keeps only the parts of the last run. Each element has one attempt. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenerProxyTest {
    /** It proceeds with clones, as Spring's own interceptors do. */
    static final MethodInterceptor RETRY =
            retry(call -> ((ProxyMethodInvocation) call).invocableClone().proceed());

    static class Elements implements QueueListener<String> {
        private final Consumer<Delivery<?>> body;

        Elements(Consumer<Delivery<?>> body) {
            this.body = body;
        }

        @Override
        public void onElement(String element) {
            body.accept(Delivery.current().orElseThrow());
        }
    }

    static class Deliveries implements DeliveryListener<String> {
        private final Consumer<Delivery<?>> body;

        Deliveries(Consumer<Delivery<?>> body) {
            this.body = body;
        }

        @Override
        public void onDelivery(Delivery<String> delivery) {
            body.accept(delivery);
        }
    }

    static class Batches implements BatchListener<String> {
        private final Consumer<Delivery<?>> body;

        Batches(Consumer<Delivery<?>> body) {
            this.body = body;
        }

        @Override
        public void onBatch(List<Delivery<String>> batch) {
            batch.forEach(body);
        }
    }

    static class FinalHandler implements QueueListener<String> {
        @Override
        public final void onElement(String element) {}
    }

    static class FinalNotification implements QueueListener<String> {
        @Override
        public void onElement(String element) {}

        @Override
        public final void onMissed() {}
    }

    static class Asynchronous implements QueueListener<String> {
        @Async
        @Override
        public void onElement(String element) {}
    }

    @Aspect
    public static class Twice {
        @Around("execution(* onElement(..)) && args(element)")
        public Object repeat(ProceedingJoinPoint call, String element) throws Throwable {
            call.proceed();
            return call.proceed(new Object[] {element + " again"});
        }
    }

    private final AtomicInteger runs = new AtomicInteger();
    private final ConfigurableApplicationContext context = Applications.run(
            beans -> beans.registerBean(
                    "declared", QueueListener.class, () -> proxy(new Elements(this::failTwice), true, RETRY)),
            TEST_NODE,
            "ngrid.queue.declared.codec=string\nngrid.worker.declared.queue=declared");
    private final TestNode grid = context.getBean(TestNode.class);
    private final DistributedQueue<String> input = grid.queue(
            QueueSettings.of("in", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)), Codecs.string());
    private final DistributedQueue<String> output = grid.queue("out", Codecs.string());

    @AfterAll
    void close() {
        context.close();
    }

    private static MethodInterceptor retry(MethodInterceptor attempt) {
        return call -> {
            for (int failures = 0; ; failures++) {
                try {
                    return attempt.invoke(call);
                } catch (IllegalStateException e) {
                    if (failures == 2) {
                        throw e;
                    }
                }
            }
        };
    }

    static MethodInterceptor fallback(DistributedQueue<String> output) {
        return call -> {
            try {
                return call.proceed();
            } catch (IllegalStateException e) {
                Delivery<?> delivery = call.getArguments()[0] instanceof List<?> batch
                        ? (Delivery<?>) batch.getFirst()
                        : Delivery.current().orElseThrow();
                delivery.addToAck(output.offering("fallback"));
                return null;
            }
        };
    }

    /** Only the application's own method has the advice, as with an annotation. */
    private static ProxyFactory factory(QueueListener<String> target, boolean ofClass, MethodInterceptor advice) {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
        advisor.setMappedName(
                switch (target) {
                    case BatchListener<String> _ -> "onBatch";
                    case DeliveryListener<String> _ -> "onDelivery";
                    default -> "onElement";
                });
        ProxyFactory factory = new ProxyFactory(target);
        factory.setProxyTargetClass(ofClass);
        factory.addAdvisor(advisor);
        return factory;
    }

    @SuppressWarnings("unchecked")
    static QueueListener<String> proxy(ProxyFactory factory) {
        return (QueueListener<String>) factory.getProxy();
    }

    static QueueListener<String> proxy(QueueListener<String> target, boolean ofClass, MethodInterceptor advice) {
        return proxy(factory(target, ofClass, advice));
    }

    private List<QueueListener<String>> proxies(MethodInterceptor advice) {
        List<QueueListener<String>> all = new ArrayList<>();
        for (QueueListener<String> target :
                List.of(new Elements(this::failTwice), new Deliveries(this::failTwice), new Batches(this::failTwice))) {
            all.add(proxy(target, true, advice));
            all.add(proxy(target, false, advice));
        }
        return all;
    }

    private void failTwice(Delivery<?> delivery) {
        delivery.addToAck(output.offering("run " + runs.incrementAndGet()));
        if (runs.get() < 3) {
            throw new IllegalStateException("busy");
        }
    }

    /** Returns what the acknowledgement of one element has offered. */
    private List<String> run(QueueListener<String> listener) {
        runs.set(0);
        input.add("a");
        grid.runUntilEmpty(input, listener);
        assertThat(input.deadLetters(0, 1)).isEmpty();
        return offered();
    }

    private List<String> offered() {
        List<String> offered = new ArrayList<>();
        output.drainTo(offered);
        return offered;
    }

    @Test
    void aRepeatedCallKeepsThePartsOfItsLastRun() {
        for (MethodInterceptor retry : List.of(RETRY, retry(MethodInvocation::proceed))) {
            assertThat(proxies(retry))
                    .allSatisfy(proxy -> assertThat(run(proxy)).containsExactly("run 3"));
        }
    }

    @Test
    void aFallbackKeepsOnlyItsOwnParts() {
        assertThat(proxies(fallback(output)))
                .allSatisfy(proxy -> assertThat(run(proxy)).containsExactly("fallback"));
    }

    @Test
    void consumeAndDeclaredWorkersFollowTheSameRules() {
        for (QueueListener<String> proxy : proxies(RETRY)) {
            runs.set(0);
            input.add("a");
            try (QueueConsumer _ = input.consume(ConsumerSettings.DEFAULT, proxy)) {
                await().until(() -> !output.isEmpty());
            }
            assertThat(offered()).containsExactly("run 3");
        }

        runs.set(0);
        context.getBean(NGridNode.class).queue("declared", Codecs.string()).add("a");
        await().until(() -> !output.isEmpty());
        assertThat(offered()).containsExactly("run 3");
    }

    @Test
    void anAspectCanRepeatASuccessfulRun() {
        AspectJProxyFactory factory = new AspectJProxyFactory((QueueListener<String>)
                element -> Delivery.current().orElseThrow().addToAck(output.offering(element)));
        factory.addAspect(new Twice());

        assertThat(run(factory.<QueueListener<String>>getProxy())).containsExactly("a again");
    }

    @Test
    void aProxyCanBeFrozenNestedOrLazy() {
        for (boolean ofClass : new boolean[] {true, false}) {
            ProxyFactory frozen = factory(new Elements(this::failTwice), ofClass, RETRY);
            frozen.setFrozen(true);
            assertThat(run(proxy(frozen))).containsExactly("run 3");
        }
        for (QueueListener<String> inner : proxies(RETRY)) {
            assertThat(run(proxy(inner, false, MethodInvocation::proceed))).containsExactly("run 3");
        }
        for (QueueListener<String> inner : proxies(RETRY)) {
            ProxyFactory lazy = new ProxyFactory(QueueListener.class, new HotSwappableTargetSource(inner) {
                @Override
                public Class<?> getTargetClass() {
                    return QueueListener.class;
                }
            });
            assertThat(run(proxy(lazy))).containsExactly("run 3");
        }
    }

    @Test
    void aListenerKeepsItsOwnPartsAndThoseOfEachBeanThatItCalls() {
        QueueListener<String> bean =
                ListenerTransactionTest.bean(context, proxy(new Elements(this::failTwice), true, RETRY));
        DeliveryListener<String> composite = delivery -> {
            delivery.addToAck(output.offering("own"));
            bean.onElement("a");
            bean.onElement("a");
        };

        assertThat(run(composite)).containsExactly("own", "run 3", "run 4");
    }

    @Test
    void anAcknowledgementOfAFailedRunStaysAndAdmitsNoParts() {
        Consumer<Delivery<?>> body = delivery -> {
            if (runs.incrementAndGet() == 1) {
                delivery.ack();
                throw new IllegalStateException("busy");
            }
            delivery.addToAck(output.offering("late"));
        };

        assertThat(run(proxy(new Deliveries(body), true, RETRY))).isEmpty();
    }

    private void assertRefused(QueueListener<String> proxy, String reason) {
        assertThatThrownBy(() -> input.consume(ConsumerSettings.DEFAULT, proxy).close())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> grid.runUntilEmpty(input, proxy)).hasMessageContaining(reason);
    }

    private static QueueListener<String> hiding(QueueListener<String> target) {
        ProxyFactory factory = new ProxyFactory(target);
        factory.setInterfaces(QueueListener.class);
        return proxy(factory);
    }

    @Test
    void aProxyThatHidesTheHandlerOrReturnsEarlyIsRefused() {
        assertRefused(hiding(new Batches(this::failTwice)), "hides the interface io.ngrid.api.BatchListener");
        assertRefused(hiding(new Deliveries(this::failTwice)), "hides the interface io.ngrid.api.DeliveryListener");
        assertRefused(proxy(new FinalHandler(), true, RETRY), "hides the method onElement");
        assertRefused(proxy(new Asynchronous(), true, RETRY), "@Async");
    }

    @Test
    void aDeclaredWorkerWithSuchAProxyFailsTheStart() {
        assertThatThrownBy(() -> Applications.run(
                        beans -> beans.registerBean(
                                "w", QueueListener.class, () -> hiding(new Batches(this::failTwice))),
                        TEST_NODE,
                        "ngrid.queue.in.codec=string\nngrid.worker.w.queue=in"))
                .hasMessageContaining("ngrid.worker.w has a proxy that hides the interface");
        assertThatThrownBy(() -> Applications.run(
                        beans -> beans.registerBean(
                                "w", QueueListener.class, () -> proxy(new FinalNotification(), true, RETRY)),
                        TEST_NODE,
                        "ngrid.topic.news.codec=string\nngrid.worker.w.topic=news"))
                .hasMessageContaining("ngrid.worker.w has a proxy that hides the method onMissed");
    }
}
