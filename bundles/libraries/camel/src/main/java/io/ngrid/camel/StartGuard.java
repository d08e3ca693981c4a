package io.ngrid.camel;

import java.util.Collection;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets the views refuse the start of a consumer. A policy that has gained the leadership waits for as long as Camel stops
 * any other route, and does not check the leadership again. Unlike an event notifier, this callback can fail the start.
 */
final class StartGuard extends LifecycleStrategySupport {
    private final Collection<NamespaceView> views;

    StartGuard(Collection<NamespaceView> views) {
        this.views = views;
    }

    @Override
    public void onServiceAdd(CamelContext camel, Service service, @Nullable Route route) {
        if (service instanceof Consumer && route != null) {
            views.forEach(view -> view.checkStart(route));
        }
    }
}
