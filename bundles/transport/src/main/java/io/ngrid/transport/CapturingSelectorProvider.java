package io.ngrid.transport;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to the platform's provider and remembers the last selector opened, because Netty hides its selector and may
 * replace it.
 */
final class CapturingSelectorProvider extends SelectorProvider {
    private final SelectorProvider platform = SelectorProvider.provider();
    private volatile @Nullable Selector current;

    /** Wakes up the current or next select. Thread-safe. */
    void wake() {
        Selector selector = current;
        if (selector != null) {
            selector.wakeup();
        }
    }

    /** Closes the selector and all channels that are registered with it. May be repeated. */
    void closeAll() throws IOException {
        Selector selector = current;
        if (selector != null && selector.isOpen()) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
        }
    }

    @Override
    public AbstractSelector openSelector() throws IOException {
        AbstractSelector opened = platform.openSelector();
        current = opened;
        return opened;
    }

    @Override
    public DatagramChannel openDatagramChannel() throws IOException {
        return platform.openDatagramChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
        return platform.openDatagramChannel(family);
    }

    @Override
    public Pipe openPipe() throws IOException {
        return platform.openPipe();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() throws IOException {
        return platform.openServerSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel() throws IOException {
        return platform.openSocketChannel();
    }
}
