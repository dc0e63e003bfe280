package dev.inlay.spring.internal.serving;

import dev.inlay.internal.network.app.Loops;
import dev.inlay.time.TimeSource;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SendfileDataBase;
import org.apache.tomcat.util.net.SendfileState;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketProperties;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Schedulers;

/**
 * Tomcat's end of a connection in memory. Tomcat's own HTTP/1.1 processor reads and writes it, on Tomcat's threads. This class does what
 * Tomcat's poller does for a socket: it reports when the connection is ready, and when it has timed out.
 */
final class TomcatSocket extends NioEndpoint.NioSocketWrapper {

    /** Tomcat measures its timeouts in real time. */
    private static final TimeSource TIME = TimeSource.system();

    /**
     * For an application that writes its response on an event loop, which may be the one that has to read it. Linux lets the buffer of a
     * socket grow to this size.
     */
    private static final int EVENT_LOOP_CAPACITY = 4 << 20;

    private final NioEndpoint endpoint;
    private final MemoryPipe requests;
    private final MemoryPipe responses;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;
    private final Consumer<TomcatSocket> onClose;
    private final Interest reading;
    private final Interest writing;

    /** It ends with the connection, whose buffers it would keep. Tomcat closes one after each response with status 400 or 500. */
    private final Disposable.Swap timer = Disposables.swap();

    /** @param local the address of Tomcat */
    TomcatSocket(
            NioEndpoint endpoint,
            MemoryPipe requests,
            MemoryPipe responses,
            InetSocketAddress local,
            InetSocketAddress remote,
            Consumer<TomcatSocket> onClose) {
        super(new Pipes(endpoint.getSocketProperties(), requests, responses), endpoint);
        this.endpoint = endpoint;
        this.requests = requests;
        this.responses = responses;
        this.local = local;
        this.remote = remote;
        this.onClose = onClose;
        this.reading = new Interest(SocketEvent.OPEN_READ, requests::whenReadable);
        this.writing = new Interest(SocketEvent.OPEN_WRITE, responses::whenWritable);
        this.localAddr = local.getAddress().getHostAddress();
        this.localPort = local.getPort();
        this.remoteAddr = remote.getAddress().getHostAddress();
        this.remotePort = remote.getPort();
    }

    /** Waits for the first request. */
    void start() {
        setReadTimeout(endpoint.getConnectionTimeout());
        setWriteTimeout(endpoint.getConnectionTimeout());
        setKeepAliveLeft(endpoint.getMaxKeepAliveRequests());
        registerReadInterest();
        watch();
    }

    @Override
    public void registerReadInterest() {
        reading.register();
    }

    @Override
    public void registerWriteInterest() {
        writing.register();
    }

    /**
     * Tomcat may create a thread for the event, which inherits the thread-local values of the current one. So this is a task of a thread
     * that has none of any caller.
     */
    private void dispatch(SocketEvent event) {
        Runnable task = () -> {
            if (!isClosed() && !(endpoint.isRunning() && endpoint.processSocket(this, event, true))) {
                close();
            }
        };
        EventLoop loop = Loops.current();
        if (loop == null || !Loops.execute(loop, task)) {
            TIME.detachedScheduler().schedule(task);
        }
    }

    private void watch() {
        long interval = endpoint.getSocketProperties().getTimeoutInterval();
        timer.replace(TIME.detachedScheduler().schedule(this::checkTimeouts, interval, TimeUnit.MILLISECONDS));
    }

    private void checkTimeouts() {
        if (!endpoint.isRunning()) {
            close();
        } else if (!isClosed()) {
            if (reading.expire(getReadTimeout()) || writing.expire(getWriteTimeout())) {
                setError(new SocketTimeoutException());
                dispatch(SocketEvent.ERROR);
            }
            watch();
        }
    }

    @Override
    public int read(boolean block, ByteBuffer to) throws IOException {
        int count = super.read(false, to);
        while (block && count == 0 && to.hasRemaining()) {
            reading.await(getReadTimeout());
            count = super.read(false, to);
        }
        return count;
    }

    @Override
    public int read(boolean block, byte[] to, int offset, int length) throws IOException {
        return read(block, ByteBuffer.wrap(to, offset, length));
    }

    @Override
    protected void doWrite(boolean block, ByteBuffer from) throws IOException {
        if (block && previousIOException != null) {
            throw new IOException(previousIOException);
        }
        super.doWrite(false, from);
        if (block && from.hasRemaining() && Schedulers.isInNonBlockingThread()) {
            responses.write(from, EVENT_LOOP_CAPACITY);
        }
        while (block && from.hasRemaining()) {
            try {
                writing.await(getWriteTimeout());
            } catch (SocketTimeoutException e) {
                // The rest of the buffer must not be sent after a gap.
                previousIOException = e;
                throw e;
            }
            super.doWrite(false, from);
        }
    }

    /** Copies the file on the thread of the request. */
    @Override
    public SendfileState processSendfile(SendfileDataBase range) {
        ByteBuffer buffer = ByteBuffer.allocate(MemoryPipe.CAPACITY / 2);
        try (FileChannel file = FileChannel.open(Path.of(range.fileName))) {
            file.position(range.pos);
            for (long left = range.length; left > 0; left -= buffer.limit()) {
                if (file.read(buffer.clear().limit((int) Math.min(left, buffer.capacity()))) < 0) {
                    return SendfileState.ERROR;
                }
                doWrite(true, buffer.flip());
            }
            return SendfileState.DONE;
        } catch (IOException e) {
            return SendfileState.ERROR;
        }
    }

    /** Vectored I/O needs the poller. */
    @Override
    public boolean hasAsyncIO() {
        return false;
    }

    @Override
    protected void populateLocalName() {
        localName = local.getAddress().getHostName();
    }

    @Override
    protected void populateRemoteHost() {
        remoteHost = remote.getAddress().getHostName();
    }

    /** Unlike the inherited method, this does not count down the connections that Tomcat has accepted. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            try {
                endpoint.getHandler().release(this);
            } finally {
                timer.dispose();
                disconnect();
                onClose.accept(this);
            }
        }
    }

    /** Ends the connection for the client. A request in progress fails when it reads or writes. */
    void disconnect() {
        requests.closeReader();
        responses.closeWriter();
    }

    /** Tomcat's wait until it can read, or until it can write. */
    private final class Interest {

        private final SocketEvent event;
        private final Consumer<Runnable> whenReady;
        private final AtomicBoolean isRegistered = new AtomicBoolean();
        private volatile long since;

        Interest(SocketEvent event, Consumer<Runnable> whenReady) {
            this.event = event;
            this.whenReady = whenReady;
        }

        /** Waits without a thread. */
        void register() {
            since = TIME.nanoTime();
            isRegistered.set(true);
            whenReady.accept(() -> {
                if (isRegistered.getAndSet(false)) {
                    dispatch(event);
                }
            });
        }

        /** Ends such a wait if it has lasted too long, and returns whether it did. */
        boolean expire(long timeoutMillis) {
            return timeoutMillis > 0
                    && isRegistered.get()
                    && TIME.since(since).toMillis() > timeoutMillis
                    && isRegistered.getAndSet(false);
        }

        /** Waits on this thread. It may return early. */
        void await(long timeoutMillis) throws SocketTimeoutException {
            CountDownLatch ready = new CountDownLatch(1);
            isRegistered.set(false);
            whenReady.accept(ready::countDown);
            try {
                if (!ready.await(timeoutMillis > 0 ? timeoutMillis : Long.MAX_VALUE, TimeUnit.MILLISECONDS)) {
                    throw new SocketTimeoutException();
                }
            } catch (InterruptedException ignored) {
                // As with a socket, whose wait Tomcat continues after an interrupt.
            }
        }
    }

    /** What Tomcat takes for the socket. */
    private static final class Pipes extends NioChannel {

        private final MemoryPipe requests;
        private final MemoryPipe responses;

        Pipes(SocketProperties properties, MemoryPipe requests, MemoryPipe responses) {
            super(new SocketBufferHandler(properties.getAppReadBufSize(), properties.getAppWriteBufSize(), false));
            this.requests = requests;
            this.responses = responses;
        }

        @Override
        public int read(ByteBuffer to) {
            ByteBuffer bytes = requests.read(to.remaining());
            if (bytes == null) {
                return -1;
            }
            int count = bytes.remaining();
            to.put(bytes);
            return count;
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            checkInterruptStatus();
            return from.hasRemaining() ? responses.write(from, MemoryPipe.CAPACITY) : 0;
        }
    }
}
