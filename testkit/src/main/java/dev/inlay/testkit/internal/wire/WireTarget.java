package dev.inlay.testkit.internal.wire;

import java.net.InetSocketAddress;
import java.util.Map;

/** The runtime that a test sends its requests to. */
public interface WireTarget extends AutoCloseable {

    /** The address of its HTTP API. */
    InetSocketAddress api();

    /** The address of its public port. Called only if the settings require one. */
    InetSocketAddress publicPort();

    /** Values for the variables of the cases, as {@code $(appPort)}. */
    Map<String, String> variables();

    @Override
    void close();
}
