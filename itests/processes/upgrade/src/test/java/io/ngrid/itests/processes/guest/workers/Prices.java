package io.ngrid.itests.processes.guest.workers;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSubscription;
import io.ngrid.itests.processes.guest.Events;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Listens to an injected map, and fills it when the key {@code fill} is set to a number of MiB. */
@Component(name = "prices", immediate = true)
public final class Prices {
    private final MapSubscription subscription;

    @Activate
    public Prices(@Reference(target = "(ngrid.map=default)") DistributedMap<String, String> prices) {
        subscription = prices.addListener((key, value, index) -> {
            if (key.equals("fill") && value != null) {
                for (int i = 0; i < 8 * Integer.parseInt(value); i++) {
                    prices.put("item-" + i, "x".repeat(128 << 10));
                }
            }
            if (!key.startsWith("item-")) {
                Events.add("prices saw " + key);
            }
        });
        Events.add("prices activated");
    }

    @Deactivate
    void stop() {
        subscription.close();
    }
}
