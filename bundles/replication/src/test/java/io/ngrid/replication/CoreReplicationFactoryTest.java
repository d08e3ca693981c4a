package io.ngrid.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.replication.ReplicationFactory;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class CoreReplicationFactoryTest {
    @Test
    void serviceLoaderFindsFactory() {
        assertThat(ServiceLoader.load(ReplicationFactory.class))
                .hasOnlyElementsOfType(CoreReplicationFactory.class)
                .hasSize(1);
    }
}
