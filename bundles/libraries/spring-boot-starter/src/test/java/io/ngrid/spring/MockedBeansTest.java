package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.QueueListener;
import io.ngrid.testing.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.stereotype.Component;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** The test of an application, as the manual describes it. */
@SpringBootTest(
        classes = {Applications.OnlyNGrid.class, MockedBeansTest.Shop.class},
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            Applications.TEST_NODE,
            "ngrid.queue.orders.delivery.rate=100/1s",
            "ngrid.queue.returns.codec=string",
            "ngrid.map.prices.value.codec=string",
            "ngrid.topic.news.codec=string",
            "ngrid.worker.shop.queue=orders"
        })
@DirtiesContext
class MockedBeansTest {
    @Component("shop")
    static class Shop implements QueueListener<String> {
        final List<String> handled = new CopyOnWriteArrayList<>();

        @Autowired
        DistributedQueue<String> orders;

        @Autowired
        DistributedQueue<String> returns;

        @Autowired
        DistributedMap<String, String> prices;

        @Autowired
        DistributedTopic<String> news;

        @Override
        public void onElement(String order) {
            handled.add(order);
        }
    }

    @MockitoBean
    DistributedQueue<String> orders;

    @MockitoSpyBean
    DistributedQueue<String> returns;

    @MockitoSpyBean
    DistributedMap<String, String> prices;

    @MockitoBean(name = "news")
    DistributedTopic<String> topic;

    @Autowired
    Shop shop;

    @Autowired
    TestNode grid;

    @Test
    void theApplicationGetsTheMocks() {
        when(orders.size()).thenReturn(7);

        assertThat(shop.orders.size()).isEqualTo(7);
        assertThat(shop.news).isSameAs(topic);
    }

    @Test
    void aSpyPassesItsCallsOn() {
        shop.returns.add("tea");
        shop.prices.put("tea", "3");

        verify(returns).add("tea");
        verify(prices).put("tea", "3");
        assertThat(grid.queue("returns", Codecs.string()).poll()).isEqualTo("tea");
    }

    @Test
    void aDeclaredWorkerConsumesTheRealQueueAtItsRate() {
        grid.queue("orders", Codecs.string()).addAll(List.of("1", "2", "3", "4"));

        grid.advance(Duration.ofMinutes(1));

        await().untilAsserted(() -> assertThat(shop.handled).containsExactly("1", "2", "3", "4"));
    }
}
