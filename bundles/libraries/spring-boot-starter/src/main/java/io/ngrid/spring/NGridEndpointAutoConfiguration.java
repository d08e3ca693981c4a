package io.ngrid.spring;

import io.ngrid.jmx.NGridManagement;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Adds the endpoint {@code ngrid} to Actuator, if the application exposes it.
 *
 * @since 1.12
 */
@AutoConfiguration(after = NGridAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration")
@ConditionalOnSingleCandidate(NGridManagement.class)
public final class NGridEndpointAutoConfiguration {
    NGridEndpointAutoConfiguration() {}

    /** Nested, because an application without Actuator cannot load its condition. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnAvailableEndpoint(endpoint = GridEndpoint.class)
    @ConditionalOnMissingBean(GridEndpoint.class)
    static class Exposed {
        @Bean
        GridEndpoint ngridEndpoint(
                NGridManagement management, ObjectProvider<EndpointAccessResolver> access, Environment environment) {
            return new GridEndpoint(management, EndpointPermissions.of(environment, access.getIfUnique()));
        }

        @Bean
        OperationInvokerAdvisor ngridEndpointArguments() {
            return (endpoint, type, parameters, invoker) ->
                    endpoint.equals(GridEndpoint.ID) ? EndpointArguments.suppliedTo(invoker) : invoker;
        }
    }
}
