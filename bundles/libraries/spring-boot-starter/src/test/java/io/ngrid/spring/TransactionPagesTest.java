package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs the manual's examples of the outbox and of a transactional worker as one application. */
class TransactionPagesTest {
    @TempDir
    Path directory;

    private String source(String page, String name) throws IOException {
        List<String> blocks = new ManualPage("../java/" + page).blocks("java");
        return Files.writeString(directory.resolve(name + ".java"), blocks.get(blocks.size() - 1))
                .toString();
    }

    @Test
    void anOrderIsShippedAndInvoiced() throws Exception {
        String[] javac = {
            "-proc:none",
            "-parameters",
            "-d",
            directory.toString(),
            source("outbox.md", "Checkout"),
            source("transactions.md", "Shipper")
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac))
                .isZero();

        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            Class<?> checkout = loader.loadClass("com.example.shop.Checkout");
            try (ConfigurableApplicationContext context =
                    DatabaseApplication.run("""
                    ngrid.queue.shipments.codec=string
                    ngrid.queue.invoices.codec=string
                    ngrid.worker.shipper.queue=shipments
                    """, checkout, loader.loadClass("com.example.shop.Shipper"))) {
                JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
                jdbc.execute("CREATE TABLE orders (id VARCHAR(9), shipped BOOLEAN)");
                checkout.getMethod("place", String.class).invoke(context.getBean(checkout), "tea");

                DistributedQueue<String> invoices =
                        context.getBean(NGridNode.class).queue("invoices", Codecs.string());
                await().untilAsserted(() -> assertThat(invoices).containsExactly("tea"));
                assertThat(jdbc.queryForList("SELECT id FROM orders WHERE shipped", String.class))
                        .containsExactly("tea");
            }
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
