package io.ngrid.camel;

import java.util.Collection;
import java.util.List;
import org.apache.camel.Channel;
import org.apache.camel.Exchange;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.spi.InternalProcessor;
import org.apache.camel.support.ExchangeHelper;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Observes how each pass of an exchange through an idempotent consumer ends. Camel tells a repository only how the whole unit of work has ended,
 * and a failure that was caught leaves no reliable trace, so a retry would otherwise look like a duplicate.
 */
final class Passes extends LifecycleStrategySupport {
    private static final String PROPERTY = "NGridIdempotentPass";

    enum State {
        RUNNING,
        SUCCEEDED,
        /** The pass has failed, or its consumer is not observed, as with a repository that wraps this one. */
        UNPROVEN
    }

    static final class Pass {
        final String exchangeId;
        final boolean keepsFailedId;
        volatile State state;

        private Pass(Exchange exchange, boolean keepsFailedId, State state) {
            this.exchangeId = exchange.getExchangeId();
            this.keepsFailedId = keepsFailedId;
            this.state = state;
        }
    }

    private final IdempotentRepository repository;

    Passes(IdempotentRepository repository) {
        this.repository = repository;
    }

    /** Returns the pass that an exchange has just begun. Only the first call gets it. */
    static Pass take(Exchange exchange) {
        return exchange.removeProperty(PROPERTY) instanceof Pass pass
                ? pass
                : new Pass(exchange, false, State.UNPROVEN);
    }

    /** Camel reports such an exchange as completed, although its source delivers the message again. */
    static boolean isRolledBack(Exchange exchange) {
        return !exchange.isFailed() && (exchange.isRollbackOnly() || exchange.isRollbackOnlyLast());
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        routes.forEach(route -> observe(route.navigate()));
    }

    private void observe(@Nullable Object processor) {
        if (processor instanceof Channel channel
                && processor instanceof InternalProcessor advised
                && repository.equals(TransactedRoutes.property(channel.getNextProcessor(), "getIdempotentRepository"))
                && advised.getAdvice(Observer.class) == null) {
            Object removes = TransactedRoutes.property(channel.getNextProcessor(), "isRemoveOnFailure");
            advised.addAdvice(new Observer(Boolean.FALSE.equals(removes)));
        }
        List<?> children = processor instanceof Navigate<?> parent && parent.hasNext() ? parent.next() : null;
        if (children != null) {
            children.forEach(this::observe);
        }
    }

    private record Observer(boolean keepsFailedId) implements CamelInternalProcessorAdvice<Pass> {
        @Override
        public Pass before(Exchange exchange) {
            Pass pass = new Pass(exchange, keepsFailedId, State.RUNNING);
            exchange.setProperty(PROPERTY, pass);
            return pass;
        }

        @Override
        public void after(Exchange exchange, Pass pass) {
            exchange.removeProperty(PROPERTY);
            boolean failed = exchange.isFailed() || isRolledBack(exchange) || ExchangeHelper.isFailureHandled(exchange);
            pass.state = failed ? State.UNPROVEN : State.SUCCEEDED;
        }
    }
}
