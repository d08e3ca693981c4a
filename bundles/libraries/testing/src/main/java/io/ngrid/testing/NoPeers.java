package io.ngrid.testing;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.transport.Transport;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The transport of a node that is alone. It opens no port, so parallel tests cannot conflict. */
final class NoPeers implements Transport {
    @Override
    public void start() {}

    @Override
    public IoLoop startOnCurrentThread() {
        Thread loop = Thread.currentThread();
        return new IoLoop() {
            @Override
            public void run(long nanos) {
                LockSupport.parkNanos(nanos);
            }

            @Override
            public void wake() {
                LockSupport.unpark(loop);
            }
        };
    }

    @Override
    public int port() {
        return NGridConfig.DEFAULT_PORT; // only displayed
    }

    @Override
    public boolean send(NodeId to, Message message) {
        return false;
    }

    @Override
    public List<PeerStatus> peers() {
        return List.of();
    }

    @Override
    public void reconnect() {}

    @Override
    public void close() {}
}
