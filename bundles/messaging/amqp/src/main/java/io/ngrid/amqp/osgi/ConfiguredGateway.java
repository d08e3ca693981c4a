package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.PolicyHolder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What operators see: the running server, if there is one, and why the configuration file is not in effect. */
final class ConfiguredGateway implements ClientGateway, GatewayHealth, PolicyHolder {
    private volatile Optional<AmqpServer> server = Optional.empty();
    private volatile Optional<AmqpConfig> config = Optional.empty();
    private volatile Optional<String> refusal = Optional.empty();
    private volatile Optional<String> noPermissions = Optional.empty();

    private final UndeliveredEdits edits;

    ConfiguredGateway(UndeliveredEdits edits) {
        this.edits = edits;
    }

    void show(@Nullable AmqpServer running, @Nullable AmqpFile applied, @Nullable String problem) {
        config = Optional.ofNullable(applied).map(AmqpFile::config);
        noPermissions = Optional.ofNullable(applied).flatMap(AmqpFile::problem);
        server = Optional.ofNullable(running);
        refusal = Optional.ofNullable(problem);
    }

    @Override
    public String protocol() {
        return "amqp";
    }

    @Override
    public String endpoint() {
        boolean off = config.filter(applied -> applied.get(AmqpSettings.PORT) == AmqpConfig.OFF)
                .isPresent();
        return off ? "" : server.map(AmqpServer::endpoint).orElse("");
    }

    @Override
    public boolean isTls() {
        return server.map(AmqpServer::isTls).orElse(false);
    }

    @Override
    public Optional<String> problem() {
        return refusal.or(edits::problem)
                .or(() -> server.flatMap(AmqpServer::problem))
                .or(() -> noPermissions)
                .or(this::realmProblem);
    }

    private Optional<String> realmProblem() {
        return config.map(AmqpConfig::authenticator).orElse(null) instanceof JaasAuthenticator jaas
                ? jaas.problem()
                : Optional.empty();
    }

    @Override
    public Report health() {
        return server.orElse(null) instanceof GatewayHealth source ? source.health() : Report.NONE;
    }

    @Override
    public Policies policies() {
        return server.orElse(null) instanceof PolicyHolder holder ? holder.policies() : Policies.NONE;
    }

    @Override
    public long count(Counter counter) {
        return server.map(running -> running.count(counter)).orElse(0L);
    }

    @Override
    public List<ClientConnection> connections() {
        return server.map(AmqpServer::connections).orElse(List.of());
    }
}
