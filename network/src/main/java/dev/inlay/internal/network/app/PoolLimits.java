package dev.inlay.internal.network.app;

import java.time.Duration;

/** The limits that all pools of HTTP connections share. */
final class PoolLimits {

    static final int MAX_CONNECTIONS = 1024;

    /**
     * For HTTP/1.1 connections to the application. Shorter than the keep-alive timeout of common servers, so that a connection is not used
     * while its server closes it: gunicorn has 2 s, Node and uvicorn have 5 s.
     */
    static final Duration MAX_IDLE = Duration.ofMillis(1500);

    /** For HTTP/2 and for other hosts, where a new connection costs more. Still shorter than the timeout of Node and uvicorn. */
    static final Duration MAX_IDLE_COSTLY = Duration.ofSeconds(4);

    /** For the headers of a response. Netty's default of 8 KiB is too little for cookies and security policies. */
    static final int MAX_HEADER_BYTES = 64 << 10;

    private PoolLimits() {}
}
