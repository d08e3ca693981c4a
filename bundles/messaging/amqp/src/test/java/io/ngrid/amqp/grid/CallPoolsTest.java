package io.ngrid.amqp.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

class CallPoolsTest {
    @Test
    void terminatedThreadDoesNotRetainTheBundle() throws Exception {
        ExecutorService pool = CallPools.pool("test", 1);
        Thread thread = pool.submit(Thread::currentThread).get();
        assertThat(thread.getContextClassLoader()).isSameAs(CallPools.class.getClassLoader());

        pool.shutdown();
        thread.join();

        assertThat(thread.getContextClassLoader()).isNull();
    }
}
