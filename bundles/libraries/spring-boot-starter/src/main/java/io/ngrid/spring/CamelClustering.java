package io.ngrid.spring;

import io.ngrid.api.Grid;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.camel.NGridClusterService;
import org.apache.camel.CamelContext;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.spring.boot.CamelContextConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Gives Camel the cluster service of the node or client. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
        name = {"org.apache.camel.spring.boot.CamelContextConfiguration", "io.ngrid.camel.NGridClusterService"})
class CamelClustering {
    /** Without such a bean, Camel ignores {@code camel.clustered.controller.enabled}, and runs the routes on every node. */
    @Bean(destroyMethod = "") // Camel stops it, if it has started it
    @ConditionalOnMissingBean(CamelClusterService.class)
    NGridClusterService ngridClusterService(Grid grid) {
        return grid instanceof NGridNode node
                ? new NGridClusterService(node)
                : new NGridClusterService((NGridClient) grid);
    }

    /** Camel's clustered routes look for the service before Camel has added the bean. */
    @Bean
    CamelContextConfiguration ngridCamelConfiguration(ObjectProvider<NGridClusterService> services) {
        return new CamelContextConfiguration() {
            @Override
            public void beforeApplicationStart(CamelContext camel) {
                for (NGridClusterService service : services) {
                    try {
                        camel.addService(service);
                    } catch (Exception e) {
                        throw RuntimeCamelException.wrapRuntimeException(e);
                    }
                }
            }

            @Override
            public void afterApplicationStart(CamelContext camel) {}
        };
    }
}
