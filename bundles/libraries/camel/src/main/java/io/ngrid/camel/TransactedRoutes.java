package io.ngrid.camel;

import io.ngrid.api.ConfigurationException;
import java.util.Collection;
import java.util.List;
import org.apache.camel.DelegateEndpoint;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a repository in transacted routes. Camel confirms an ID before the source commits, and reports no rollback afterwards, so the
 * redelivered message would be dropped.
 */
final class TransactedRoutes extends LifecycleStrategySupport {
    private final IdempotentRepository repository;
    private final String name;

    TransactedRoutes(IdempotentRepository repository, String name) {
        this.repository = repository;
        this.name = name;
    }

    /** Fails the start of a route, so that its messages use up no delivery attempts. */
    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        for (Route route : routes) {
            if (isTransacted(route.getEndpoint()) && usesRepository(route.navigate())) {
                throw refusal(route.getRouteId());
            }
        }
    }

    /** Covers the exchanges that reach the repository through another route, or with a transaction policy. */
    void check(Exchange exchange) {
        // A JMS consumer without a transaction manager does not mark its exchanges as transacted.
        if (exchange.isTransacted() || isTransacted(exchange.getFromEndpoint())) {
            throw refusal(exchange.getFromRouteId());
        }
    }

    private ConfigurationException refusal(@Nullable String route) {
        return new ConfigurationException(
                "the idempotent repository " + name + " is not allowed in the transacted route "
                        + route
                        + ", because it would drop the message that is redelivered after a rollback. Replace transacted=true"
                        + " with acknowledgementModeName=CLIENT_ACKNOWLEDGE, or keep the transaction and give the route's sends the"
                        + " header NGRID_DEDUP_KEY instead of using the repository");
    }

    private static boolean isTransacted(@Nullable Endpoint endpoint) {
        if (endpoint instanceof DelegateEndpoint wrapper) {
            return isTransacted(wrapper.getEndpoint());
        }
        return Boolean.TRUE.equals(property(endpoint, "isTransacted"));
    }

    private boolean usesRepository(@Nullable Object processor) {
        if (repository.equals(property(processor, "getIdempotentRepository"))) {
            return true;
        }
        List<?> children = processor instanceof Navigate<?> parent && parent.hasNext() ? parent.next() : null;
        return children != null && children.stream().anyMatch(this::usesRepository);
    }

    /** Uses reflection, because components and processors are in modules on which this one does not depend. Null if there is no such getter. */
    static @Nullable Object property(@Nullable Object bean, String getter) {
        try {
            return bean == null ? null : bean.getClass().getMethod(getter).invoke(bean);
        } catch (ReflectiveOperationException | LinkageError absent) {
            return null;
        }
    }
}
