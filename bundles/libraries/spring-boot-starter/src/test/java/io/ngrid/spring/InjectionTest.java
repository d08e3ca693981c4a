package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static io.ngrid.spring.Applications.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecFactory;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.NGridNode;
import io.ngrid.testing.TestNode;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.ResolvableType;
import org.springframework.orm.jpa.support.PersistenceAnnotationBeanPostProcessor;

class InjectionTest {
    public record Order(long id) {}

    record Shop(
            DistributedQueue<Order> orders,
            DistributedQueue<Order> returns,
            @Qualifier("orders") DistributedMap<String, Long> totals,
            @Qualifier("shipped") DistributedTopic<Order> topic,
            @Qualifier("shipped.mail") DistributedQueue<Order> mail) {
        /** Like an ordinary bean, it does not include its map. */
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }
    }

    private static final String SHOP = """
            ngrid.queue.orders.codec=json
            ngrid.queue.orders.classes=io.ngrid.spring.InjectionTest.Order
            ngrid.queue.returns.codec=kryo
            ngrid.queue.returns.classes=com.acme.OldOrder = io.ngrid.spring.InjectionTest$Order
            ngrid.map.orders.value.codec=json
            ngrid.map.orders.value.classes=java.lang.Long
            ngrid.topic.shipped.codec=json
            ngrid.topic.shipped.classes=io.ngrid.spring.InjectionTest$Order
            ngrid.queue[shipped.mail].topic=shipped
            """;

    @Test
    void aParameterOrAQualifierSelectsTheObject() {
        try (var context = run(beans -> beans.registerBean(Shop.class), TEST_NODE, SHOP)) {
            Shop shop = context.getBean(Shop.class);
            shop.orders().add(new Order(1));
            shop.returns().add(new Order(2));
            shop.topic().publish(new Order(3));
            shop.totals().put("tea", 4L);

            assertThat(List.of(
                            shop.orders().remove(),
                            shop.returns().remove(),
                            shop.mail().remove()))
                    .containsExactly(new Order(1), new Order(2), new Order(3));
            assertThat(shop.totals()).isEqualTo(Map.of("tea", 4L)).hasSameHashCodeAs(Map.of("tea", 4L));
            assertThat(context.getBean(NGridNode.class)
                            .queueSettings("returns")
                            .orElseThrow()
                            .classes())
                    .containsExactly("com.acme.OldOrder");
        }
    }

    @Test
    void theApplicationMayHaveItsOwnNodeAndABeanWithTheNameOfAQueue() {
        try (TestNode own = TestNode.start();
                var context = run(
                        beans -> {
                            beans.registerBean(NGridNode.class, own::node, bean -> bean.setDestroyMethodName(""));
                            beans.registerBean("shipped", String.class, () -> "another bean");
                            beans.registerBean(Shop.class);
                        },
                        SHOP)) {
            context.getBean(Shop.class).orders().add(new Order(1));

            assertThat(context.getBean("shipped")).isEqualTo("another bean");
            assertThat(own.node().queueSettings("orders")).isPresent();
        }
    }

    record Misspelt(DistributedQueue<Order> ordres) {}

    record Mistyped(DistributedQueue<String> orders) {}

    @ParameterizedTest
    @ValueSource(classes = {Misspelt.class, Mistyped.class})
    void aParameterWithAWrongNameOrTypeGetsNoOtherQueue(Class<?> bean) {
        assertThatThrownBy(
                        () -> run(beans -> beans.registerBean(bean), TEST_NODE, SHOP, "ngrid.queue.names.codec=string"))
                .rootCause()
                .hasMessageContaining(
                        bean == Misspelt.class
                                ? "expected single matching bean"
                                : "Order>, so it cannot be injected as io.ngrid.api.DistributedQueue<java.lang.String>");
    }

    static class OwnBeans {
        @Bean
        @Primary
        DistributedQueue<String> audit(NGridNode node) {
            return node.queue("audit", Codecs.string());
        }

        @Bean
        DistributedMap<String, String> cache(NGridNode node) {
            return node.map("cache", Codecs.string(), Codecs.string());
        }

        @Bean
        String events() {
            return "a bean with the name of a topic";
        }

        @Bean
        List<String> selected(
                DistributedQueue<String> orders,
                DistributedQueue<String> newOrders,
                DistributedQueue<String> kryo,
                DistributedQueue<String> label,
                DistributedQueue<String> audit,
                @Qualifier("orders/eu") DistributedQueue<String> address,
                @Qualifier("orders") ObjectProvider<DistributedQueue<String>> provider,
                @Qualifier("orders") DistributedMap<String, String> map,
                DistributedMap<String, String> byType,
                DistributedTopic<String> events) {
            return List.of(
                    orders.name(),
                    newOrders.name(),
                    kryo.name(),
                    label.name(),
                    audit.name(),
                    address.name(),
                    provider.getObject().name(),
                    map.name(),
                    byType.name(),
                    events.name());
        }
    }

    @Test
    void aNameSelectsTheObjectWhateverOtherBeansExist() {
        try (var context = run(beans -> beans.registerBean(OwnBeans.class), TEST_NODE, """
                ngrid.queue.orders.codec=string
                ngrid.queue.new-orders.codec=string
                ngrid.queue.kryo.codec=kryo
                ngrid.queue.label.name=renamed
                ngrid.queue[orders/eu].codec=string
                ngrid.map.orders.value.codec=string
                ngrid.topic.events.codec=string
                """)) {
            assertThat(context.getBean("selected"))
                    .hasToString(
                            "[orders, new-orders, kryo, renamed, audit, orders_x2F_eu, orders, orders, cache, events]");
        }
    }

    record ByType(
            DistributedTopic<Order> topic, List<DistributedQueue<Order>> orders, Optional<Map<String, Long>> anyMap) {}

    @Test
    void theBeansHaveTheirTypeArguments() {
        try (var context =
                run(beans -> beans.registerBean(ByType.class), TEST_NODE, SHOP, "ngrid.topic.news.codec=string")) {
            ByType bean = context.getBean(ByType.class);

            assertThat(bean.anyMap()).isEmpty();
            assertThat(bean.topic().name()).isEqualTo("shipped");
            assertThat(bean.orders().stream().map(DistributedQueue::name))
                    .containsExactlyInAnyOrder("orders", "returns", "shipped.mail");
            assertThat(context.getBeanNamesForType(
                            ResolvableType.forClassWithGenerics(DistributedMap.class, String.class, Long.class)))
                    .hasSize(1);
        }
    }

    static class OwnCodec {
        @Bean
        Codec<String> text() {
            return new Codec<>() {
                @Override
                public String name() {
                    return "text";
                }

                @Override
                public byte[] encode(String value) {
                    return Codecs.string().encode(value);
                }

                @Override
                public String decode(byte[] bytes) {
                    return Codecs.string().decode(bytes);
                }
            };
        }

        @Bean
        String selected(DistributedQueue<String> byType) {
            return byType.name();
        }
    }

    @Test
    void aCodecBeanDeterminesTheTypeArgument() {
        try (var context =
                run(beans -> beans.registerBean(OwnCodec.class), TEST_NODE, SHOP, "ngrid.queue.names.codec=text")) {
            assertThat(context.getBean("selected")).isEqualTo("names");
        }
    }

    @Test
    void aBeanProvidesACodec() {
        CodecFactory factory = classes -> new Codec<String>() {
            @Override
            public String name() {
                return "letter";
            }

            @Override
            public byte[] encode(String value) {
                return new byte[] {(byte) value.charAt(0)};
            }

            @Override
            public String decode(byte[] bytes) {
                return Character.toString(bytes[0]);
            }
        };
        try (var context = run(
                beans -> beans.registerBean("letter", CodecFactory.class, () -> factory),
                TEST_NODE,
                "ngrid.queue.names.codec=letter")) {
            @SuppressWarnings("unchecked")
            DistributedQueue<String> names = context.getBean("names", DistributedQueue.class);
            names.add("Ada");

            assertThat(names.poll()).isEqualTo("A");
        }
    }

    @Test
    void theFirstInstanceStartsBesideJpaWithoutAQuorum(@TempDir Path directory) throws Exception {
        List<String> nodes = Applications.cluster(directory, 2);
        ObjectName queues = new ObjectName("io.ngrid:type=Queue,name=orders,*");
        try (var first = run(
                beans -> {
                    beans.registerBean(PersistenceAnnotationBeanPostProcessor.class);
                    beans.registerBean(Shop.class);
                },
                nodes.get(0),
                SHOP)) {
            GridLifecycle lifecycle = first.getBean(GridLifecycle.class);
            assertThat(first.getBean(NGridNode.class).canServe()).isFalse();
            assertThat(lifecycle.check().ok()).isFalse();

            try (var second = run(beans -> {}, nodes.get(1))) {
                await().until(() -> lifecycle.check().ok());
                await().until(() -> second.getBean(NGridNode.class)
                        .queueSettings("shipped.mail")
                        .isPresent());
                await().until(() -> ManagementFactory.getPlatformMBeanServer()
                                .queryNames(queues, null)
                                .size()
                        == 2);
            }
        }
        assertThat(ManagementFactory.getPlatformMBeanServer().queryNames(queues, null))
                .isEmpty();
    }
}
