package dev.inlay.component.postgres.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** A Unix domain socket as the {@code Socket} that the JDBC driver needs. The JDK has only a channel, whose reads have no timeout. */
final class UnixSocket extends Socket {

    private static final int BUFFER_BYTES = 64 << 10;

    private final SocketChannel channel;
    /** One is enough, since the driver never reads and writes at the same time. */
    private final Selector selector;

    private final OutputStream output;
    private volatile int timeoutMillis;

    private UnixSocket(SocketChannel channel, UnaryOperator<OutputStream> filter) throws IOException {
        this.channel = channel;
        channel.configureBlocking(false);
        this.selector = Selector.open();
        this.output = filter.apply(new Output());
    }

    static UnixSocket connect(Path file, UnaryOperator<OutputStream> filter) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(file));
        try {
            return new UnixSocket(channel, filter);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Whether the channel has become ready in time. */
    private boolean select(int operation, int millis) throws IOException {
        try {
            channel.register(selector, operation);
            return selector.select(key -> {}, millis) > 0 || millis == 0;
        } catch (ClosedSelectorException e) {
            throw new IOException("the socket is closed", e);
        }
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, Math.min(length, BUFFER_BYTES));
                int count = channel.read(buffer);
                while (count == 0 && length > 0) {
                    if (!select(SelectionKey.OP_READ, timeoutMillis)) {
                        throw new SocketTimeoutException("Read timed out");
                    }
                    count = channel.read(buffer);
                }
                return count;
            }
        };
    }

    private final class Output extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int written = 0;
            while (written < length) {
                // The JDK copies each buffer to a direct one of the same size, and keeps that.
                int count = channel.write(
                        ByteBuffer.wrap(bytes, offset + written, Math.min(length - written, BUFFER_BYTES)));
                if (count == 0) {
                    select(SelectionKey.OP_WRITE, 0);
                }
                written += count;
            }
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return output;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public synchronized void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public synchronized int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public synchronized int getSendBufferSize() {
        return BUFFER_BYTES;
    }

    /** Only TCP has it. */
    @Override
    public void setTcpNoDelay(boolean isOn) {}

    /** Only TCP has it. */
    @Override
    public void setKeepAlive(boolean isOn) {}

    @Override
    public synchronized void close() throws IOException {
        try (channel;
                selector) {
            super.close();
        }
    }
}
