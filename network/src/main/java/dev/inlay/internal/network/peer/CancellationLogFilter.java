package dev.inlay.internal.network.peer;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Drops the warning with a stack trace that gRPC's server logs when a caller cancels a call whose response is still queued. Such a
 * cancellation is usual: a timeout, or a caller that needs only the status.
 */
final class CancellationLogFilter implements Filter {

    /** A field, because the logging framework does not keep a logger, and its filter, that nobody refers to. */
    private static final Logger SERVER_LOG = Logger.getLogger("io.grpc.netty.NettyServerHandler");

    private CancellationLogFilter() {}

    /** Leaves a filter of the application in place. */
    static void install() {
        if (SERVER_LOG.getFilter() == null) {
            SERVER_LOG.setFilter(new CancellationLogFilter());
        }
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        return !(record.getThrown() instanceof Http2Exception.StreamException failure
                && failure.error() == Http2Error.STREAM_CLOSED);
    }
}
