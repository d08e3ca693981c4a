package io.ngrid.jms;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows a configuration that is not in effect in the status, the checks and the metrics, as a gateway that has a problem. */
final class Problem implements ClientGateway {
    private static final Logger LOG = LoggerFactory.getLogger(Problem.class);

    private final BundleContext context;
    private volatile @Nullable String text;
    private @Nullable ServiceRegistration<ClientGateway> registration;

    Problem(BundleContext context) {
        this.context = context;
    }

    /** Takes {@code null} if all is well. Only one thread may call it. */
    void show(@Nullable String problem) {
        if (Objects.equals(text, problem)) {
            return;
        }
        text = problem;
        if (problem != null) {
            LOG.error("{}", problem);
            Dictionary<String, String> properties = FrameworkUtil.asDictionary(Map.of(RefusedFiles.EDIT, problem));
            if (registration == null) {
                registration = context.registerService(ClientGateway.class, this, properties);
            } else {
                registration.setProperties(properties);
            }
        } else if (registration != null) {
            registration.unregister();
            registration = null;
        }
    }

    @Override
    public String protocol() {
        return JmsSettings.JAKARTA ? "jakarta" : "jms";
    }

    @Override
    public String endpoint() {
        return "";
    }

    @Override
    public boolean isTls() {
        return false;
    }

    @Override
    public Optional<String> problem() {
        return Optional.ofNullable(text);
    }

    @Override
    public long count(Counter counter) {
        return 0;
    }

    @Override
    public List<ClientConnection> connections() {
        return List.of();
    }
}
